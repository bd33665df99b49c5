import { writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { ServiceOrder, ServiceReport } from './messages.ts';
import { StatementTimes } from './statement-times.ts';

/* The built service, which reports its measurements on request over IPC. */
const delay = monitorEventLoopDelay({ resolution: 10 });
const profiler = new Session();
const statements = new StatementTimes();
if (process.env['UMPIRE_BENCH_STATEMENTS']) statements.listen();
let usedBefore = process.cpuUsage();

const ms = (nanoseconds: number): number => Number((nanoseconds / 1e6).toFixed(1));
const mb = (bytes: number): number => Math.round(bytes / 1e6);

const sample = (): ServiceReport => {
  const { rss, heapUsed, external } = process.memoryUsage();
  const { user, system } = process.cpuUsage(usedBefore);
  const lag = { p50: ms(delay.percentile(50)), p99: ms(delay.percentile(99)), max: ms(delay.max) };
  return {
    kind: 'sample',
    rssMb: mb(rss),
    heapMb: mb(heapUsed),
    externalMb: mb(external),
    cpuMs: Math.round((user + system) / 1000),
    lag,
    statements: statements.longest(25),
    statementCounts: statements.counts(),
  };
};

const beginProfile = async (): Promise<void> => {
  profiler.connect();
  await profiler.post('Profiler.enable');
  await profiler.post('Profiler.start');
};

const endProfile = async (file: string): Promise<void> => {
  const { profile } = await profiler.post('Profiler.stop');
  profiler.disconnect();
  writeFileSync(file, JSON.stringify(profile));
};

const obey = async (order: ServiceOrder): Promise<void> => {
  if (order.kind === 'measure') {
    if (order.profile) await beginProfile();
    usedBefore = process.cpuUsage();
    statements.clear();
    delay.enable();
    delay.reset();
  }
  const told = sample();
  if (order.kind === 'end' && order.profileFile !== null) await endProfile(order.profileFile);
  process.send?.(told);
};

process.on('message', (order: ServiceOrder) => void obey(order));
await import(new URL('../../../dist/src/main.js', import.meta.url).href);

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { GeneratorProcess } from './fleet-load/generator-process.ts';
import { Lists } from './fleet-load/lists.ts';
import type { Generated, ServiceReport } from './fleet-load/messages.ts';
import { MachineSpeed } from './fleet-load/machine-speed.ts';
import { requireBuild, startMeasured } from './fleet-load/measured-service.ts';
import { onRecord } from './fleet-load/record.ts';
import { grantTokens, seed } from './fleet-load/seed.ts';
import { layoutOf } from './fleet-load/world.ts';

/*
 * The service under the reports and probes of a whole fleet, for some minutes: `npm run build && npm run bench -- fleet-load
 * [--clusters 3000] [--minutes 10] [--profile]`. The built service in a process of its own on SQLite, the fleet in
 * another: two nodes a cluster that report every 60 s over HTTP, qnetds of 200 clusters each that are probed every 10 s over SSH.
 * See docs/explanation/sizing.md.
 */
const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '3000' },
    minutes: { type: 'string', default: '10' },
    profile: { type: 'boolean', default: false },
  },
});
const CLUSTERS = Number(values.clusters);
const MINUTES = Number(values.minutes);
const MINUTE_MS = 60_000;
/** By then each arbiter has been probed, so no cluster is mistaken for unhealthy. */
const FIRST_LOOKS_MS = 12_000;
/** By then each node has reported twice and each cluster has been evaluated. A first report costs more than later ones. */
const SETTLE_MS = 120_000;
const GOALS = { listMedianMs: 100, cores: 1, rssMb: 1_000 };
const RESULT = 'bench-results/fleet-load.json';
const PROFILE = 'bench-results/fleet-load.cpuprofile';

requireBuild();

const measure = async (dataDirectory: string, generator: GeneratorProcess) => {
  await seed(dataDirectory, layoutOf(CLUSTERS), await generator.hosts());
  const agents = grantTokens(dataDirectory);
  const agentsFile = join(dataDirectory, 'agents.json');
  writeFileSync(agentsFile, JSON.stringify(agents));
  const { service, ask, startMs } = await startMeasured(dataDirectory, {
    UMPIRE_ARBITER_EVERY_SECONDS: '10',
    UMPIRE_NODES_EVERY_SECONDS: '3600',
    ...(values.profile ? { UMPIRE_BENCH_STATEMENTS: 'yes' } : {}),
  });
  try {
    console.log(`${CLUSTERS} clusters, ${agents.length} agents; the service was ready after ${startMs.toFixed(0)} ms`);
    await wait(FIRST_LOOKS_MS);
    generator.begin(service.client.url, agentsFile);
    const lists = new Lists(service.client);
    const speed = new MachineSpeed();
    await wait(SETTLE_MS);
    await generator.measure();
    await ask({ kind: 'measure', profile: values.profile });
    lists.begin();
    speed.begin();
    const minutes: Omit<ServiceReport, 'kind' | 'statements' | 'statementCounts'>[] = [];
    for (let minute = 1; minute <= MINUTES; minute += 1) {
      await wait(MINUTE_MS);
      const { rssMb, heapMb, externalMb, cpuMs, lag } = await ask({ kind: 'sample' });
      minutes.push({ rssMb, heapMb, externalMb, cpuMs, lag });
      console.log(`minute ${minute}`, JSON.stringify(minutes.at(-1)));
    }
    const listMs = lists.end();
    const fixedWorkMs = await speed.end();
    const stolenShare = speed.stolenShare();
    const last = await ask({ kind: 'end', profileFile: values.profile ? PROFILE : null });
    const generated = await generator.end();
    await service.stop();
    const errors = service.log.split('\n').filter((line) => line.includes('"level":50'));
    return {
      startMs,
      fixedWorkMs,
      stolenShare,
      minutes,
      last,
      listMs,
      mostUnknown: lists.mostUnknown,
      listFailures: lists.failures,
      generated,
      errors: errors.slice(0, 5).map((line) => line.slice(0, 500)),
    };
  } catch (thrown) {
    await service.kill();
    throw thrown;
  }
};

type Measured = Awaited<ReturnType<typeof measure>>;

/** Without the twenty thousand numbers. */
const saidOf = ({ sent, acknowledged, failures, pushMs, measured, looks }: Generated) => ({
  sent,
  acknowledged,
  failures,
  pushMs,
  measured,
  looks,
});

const figuresOf = (measured: Measured, directory: string) => {
  const { startMs, fixedWorkMs, stolenShare, minutes, last, listMs, listFailures, generated, errors } = measured;
  const record = onRecord(directory, generated);
  const share = (cpuMs: number): number => Number((cpuMs / (MINUTES * MINUTE_MS)).toFixed(3));
  return {
    clusters: CLUSTERS,
    minutes: MINUTES,
    goals: GOALS,
    startMs: Math.round(startMs),
    fixedWorkMs,
    stolenShare,
    lagMs: last.lag,
    listMs,
    listFailures,
    reports: saidOf(generated),
    perSecond: generated.measured / (MINUTES * 60),
    record: { ...record, lost: Math.max(0, generated.acknowledged - record.looks) + record.behind },
    mostUnknown: measured.mostUnknown,
    rssByMinute: minutes.map(({ rssMb }) => rssMb),
    heapByMinute: minutes.map(({ heapMb }) => heapMb),
    cores: { service: share(last.cpuMs), generator: share(generated.cpuMs) },
    errorLines: errors.length,
    errors,
    statements: last.statements,
  };
};

const missedGoals = (figures: ReturnType<typeof figuresOf>): string[] => {
  const { record, reports, mostUnknown, listMs, listFailures, cores, rssByMinute } = figures;
  return [
    record.lost > 0 && 'reports were lost',
    reports.acknowledged < reports.sent && 'reports were refused',
    // Every simulated host answers, so no vote has a reason to be unknown.
    (mostUnknown > 0 || record.turnedUnknown > 0) && 'votes were unknown',
    listFailures > 0 && 'lists failed',
    ...Object.entries(listMs).map(
      ([path, { p50 }]) => path.startsWith('/v1') && p50 > GOALS.listMedianMs && `${path} is slow`,
    ),
    cores.service > GOALS.cores && 'one core is not enough',
    Math.max(...rssByMinute) > GOALS.rssMb && 'it needs too much memory',
  ].filter((missed) => missed !== false);
};

const dataDirectory = mkdtempSync(join(tmpdir(), 'umpire-fleet-load-'));
const generator = new GeneratorProcess(CLUSTERS);
try {
  mkdirSync('bench-results', { recursive: true });
  const figures = figuresOf(await measure(dataDirectory, generator), dataDirectory);
  console.log(JSON.stringify(figures, null, 2));
  writeFileSync(RESULT, `${JSON.stringify(figures, null, 2)}\n`);
  const missed = missedGoals(figures);
  if (missed.length > 0) {
    console.error(`missed: ${missed.join(', ')}`);
    process.exitCode = 1;
  }
} finally {
  generator.kill();
  rmSync(dataDirectory, { recursive: true, force: true });
}

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Browsers } from './fleet-load/browsers.ts';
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
 * [--clusters 10000] [--minutes 10] [--browsers 0] [--profile]`. The built service in a process of its own on SQLite, the fleet in
 * another: two nodes a cluster that report every 60 s over HTTP, qnetds of 200 clusters each that are probed every 10 s over SSH.
 * See docs/metrics.md.
 */
const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '10000' },
    minutes: { type: 'string', default: '10' },
    browsers: { type: 'string', default: '0' },
    profile: { type: 'boolean', default: false },
  },
});
const [CLUSTERS, MINUTES] = [Number(values.clusters), Number(values.minutes)];
const MINUTE_MS = 60_000;
/** By then each arbiter has been probed, so no cluster is mistaken for unhealthy. */
const FIRST_LOOKS_MS = 12_000;
/** By then each node has reported twice and each cluster has been evaluated. A first report costs more than later ones. */
const SETTLE_MS = 120_000;
const GOALS = { lagP99Ms: 50, listP99Ms: 100, rssGrowth: 1.1, firstPageMs: 1_000 };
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
  using browsers = new Browsers();
  try {
    console.log(`${CLUSTERS} clusters, ${agents.length} agents; the service was ready after ${startMs.toFixed(0)} ms`);
    await wait(FIRST_LOOKS_MS);
    generator.begin(service.client.url, agentsFile);
    const lists = new Lists(service.client);
    const speed = new MachineSpeed();
    await wait(SETTLE_MS);
    await browsers.open(service.client.url, Number(values.browsers));
    await generator.measure();
    await ask({ kind: 'measure', profile: values.profile });
    lists.begin();
    speed.begin();
    const minutes: Omit<ServiceReport, 'kind' | 'statements' | 'statementCounts'>[] = [];
    for (let minute = 1; minute <= MINUTES; minute += 1) {
      await wait(MINUTE_MS);
      const { rssMb, heapMb, externalMb, cpuMs, lag, ownLag, collections } = await ask({ kind: 'sample' });
      minutes.push({ rssMb, heapMb, externalMb, cpuMs, lag, ownLag, collections });
      console.log(`minute ${minute}`, JSON.stringify(minutes.at(-1)));
    }
    const listMs = lists.end();
    const fixedWorkMs = await speed.end();
    const stolenShare = speed.stolenShare();
    const last = await ask({ kind: 'end', profileFile: values.profile ? PROFILE : null });
    const pages = await browsers.end();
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
      pages,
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

const figuresOf = (
  { startMs, fixedWorkMs, stolenShare, minutes, last, listMs, pages, listFailures, generated, errors }: Measured,
  directory: string,
) => {
  const record = onRecord(directory, generated);
  const rssAt = (minute: number): number => minutes[Math.max(0, Math.ceil(minute) - 1)]?.rssMb ?? NaN;
  const rss = { first: rssAt(1), half: rssAt(MINUTES / 2), last: rssAt(MINUTES) };
  const share = (cpuMs: number): number => Number((cpuMs / (MINUTES * MINUTE_MS)).toFixed(3));
  return {
    clusters: CLUSTERS,
    minutes: MINUTES,
    goals: GOALS,
    startMs: Math.round(startMs),
    fixedWorkMs,
    stolenShare,
    lagMs: last.lag,
    collections: last.collections,
    listMs,
    browsers: pages,
    listFailures,
    reports: saidOf(generated),
    perSecond: generated.measured / (MINUTES * 60),
    record: { ...record, lost: Math.max(0, generated.acknowledged - record.looks) + record.behind },
    rssMb: rss,
    rssByMinute: minutes.map(({ rssMb }) => rssMb),
    heapByMinute: minutes.map(({ heapMb }) => heapMb),
    cores: { service: share(last.cpuMs), generator: share(generated.cpuMs) },
    errorLines: errors.length,
    errors,
    statements: last.statements,
  };
};

const dataDirectory = mkdtempSync(join(tmpdir(), 'umpire-fleet-load-'));
const generator = new GeneratorProcess(CLUSTERS);
try {
  mkdirSync('bench-results', { recursive: true });
  const figures = figuresOf(await measure(dataDirectory, generator), dataDirectory);
  console.log(JSON.stringify(figures, null, 2));
  writeFileSync(RESULT, `${JSON.stringify(figures, null, 2)}\n`);
  const { lagMs, listMs, rssMb, record, browsers } = figures;
  const missed = [
    record.lost > 0 ? 'reports were lost' : '',
    lagMs.p99 > GOALS.lagP99Ms ? 'the event loop lags' : '',
    ...Object.entries(listMs).map(([path, { p99 }]) =>
      path.startsWith('/v1') && p99 > GOALS.listP99Ms ? `${path} is slow` : '',
    ),
    browsers && browsers.live < browsers.open ? 'pages went stale' : '',
    browsers && browsers.firstPageMs.p50 > GOALS.firstPageMs ? 'the first page is slow' : '',
    rssMb.last > GOALS.rssGrowth * rssMb.half ? 'memory grows' : '',
  ].filter((text) => text !== '');
  if (missed.length > 0) {
    console.error(`missed: ${missed.join(', ')}`);
    process.exitCode = 1;
  }
} finally {
  generator.kill();
  rmSync(dataDirectory, { recursive: true, force: true });
}

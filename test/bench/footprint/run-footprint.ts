import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import type { Client } from '../../e2e/client.ts';
import { until } from '../../lab/waiting.ts';
import { SimulatedHosts } from '../fleet-load/hosts.ts';
import { openStored } from '../fleet-load/seed.ts';
import { seedOneArbiter } from '../outage/seed.ts';
import { layoutOf, OutageWorld } from '../outage/world.ts';
import { NODES_OF_ONE } from '../readings/fleet.ts';
import { ageDatabase } from './age-database.ts';
import { timesPerDay, type History } from './calendar.ts';
import { sum, type Figures } from './figures.ts';
import { openPages } from './pages.ts';
import { Processes } from './processes.ts';
import type { Sample, Subject } from './sample.ts';
import { SharedDatabase } from './shared-database.ts';
import { storedSizeOf } from './stored-size.ts';
import { subjectsIn } from './subjects.ts';

export interface Footprint extends History {
  readonly clusters: number;
  /** More than one run on PostgreSQL. */
  readonly processes: number;
  readonly idleMs: number;
  /** Where to leave a copy of the aged data directory. */
  readonly copyTo: string | undefined;
}

const MB = 1e6;

const subjectsAt = (dataDirectory: string): Subject[] => {
  using file = openStored(dataDirectory);
  return subjectsIn(file);
};

const countsOf = (names: readonly string[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(names, (name) => name)].map(([name, { length }]) => [name, length]));

const unhealthyClusters = async (client: Client): Promise<number> =>
  (await client.get<{ total: number }>('/v1/clusters?state=not-ok&limit=1')).total;

/** The service needs one check of every node for its connections, and three more minutes for the first figures of the lines. */
const warmUp = async (client: Client, hosts: SimulatedHosts, nodes: number): Promise<void> => {
  const isWarm = async (): Promise<boolean> => hosts.logins.node >= nodes && (await unhealthyClusters(client)) === 0;
  await until('all clusters are ok', isWarm, { withinMs: 10 * MINUTE_MS, everyMs: 2 * SECOND_MS });
  await wait(3 * MINUTE_MS);
};

/** Ages a fleet, lets the service watch it while nothing happens, and then opens its pages. */
export const runFootprint = async (footprint: Footprint, sample: Sample): Promise<Figures> => {
  const { clusters, years, idleMs, copyTo } = footprint;
  const layout = layoutOf(clusters);
  const nodes = clusters * NODES_OF_ONE;
  using directory = mkdtempDisposableSync(join(tmpdir(), 'umpire-footprint-'));
  using hosts = new SimulatedHosts(new OutageWorld(layout));
  await seedOneArbiter(directory.path, layout, await hosts.listen());
  ageDatabase(directory.path, sample, footprint);
  if (copyTo !== undefined) cpSync(directory.path, copyTo, { recursive: true });
  const fleet = subjectsAt(directory.path);
  const stored = storedSizeOf(directory.path);

  await using shared = footprint.processes > 1 ? await SharedDatabase.copyOf(directory.path) : null;
  await using processes = new Processes(directory.path, shared);
  const { client } = await processes.add();
  for (let count = 1; count < footprint.processes; count += 1) await processes.add();
  await warmUp(client, hosts, nodes);

  const before = { logins: hosts.logins.node, checks: hosts.looks.node };
  const idle = await processes.measure(() => wait(idleMs));
  const logins = hosts.logins.node - before.logins;
  const checks = hosts.looks.node - before.checks;
  const { memoryBytes, openFiles } = processes;
  const browsing = await processes.measure(() => openPages(client, fleet[0] as Subject, sample));
  const longest = idle.longest.ms > browsing.longest.ms ? idle.longest : browsing.longest;
  // Simulated hosts cannot answer jobs, proofs and scans, so their cost in a day is that of the real cluster, times the fleet.
  const day = timesPerDay(fleet, footprint).map(([name, times]) => ({
    name,
    mb: (times * sample.episodes[name].writtenBytes) / MB,
    logins: times * sample.episodes[name].nodeLogins,
  }));
  const dailyLogins = sum(day.map((work) => work.logins));
  return {
    clusters,
    years,
    measures: {
      databaseMb: (shared ?? stored).bytes / MB,
      storedRows: stored.rows,
      watchingMbPerDay: (idle.writtenBytes * (DAY_MS / idleMs)) / MB,
      dailyWorkMbPerDay: sum(day.map(({ mb }) => mb)),
      changedRowsPerMinute: idle.rows * (MINUTE_MS / idleMs),
      statementsPerMinute: idle.statements * (MINUTE_MS / idleMs),
      loginsPerNodeAndHour: ((logins / idleMs + dailyLogins / DAY_MS) * HOUR_MS) / nodes,
      percentOfCore: (100 * idle.cpuMs) / idleMs,
      memoryMb: memoryBytes / MB,
      openFiles,
      longestStatementMs: longest.ms,
    },
    checksPerNodeAndMinute: (checks * (MINUTE_MS / idleMs)) / nodes,
    longestStatement: longest.sql,
    dailyMbByWork: Object.fromEntries(day.map(({ name, mb }) => [name, mb])),
    changesByTable: countsOf(idle.changedTables),
    bytesByTable: stored.bytesByTable,
    unhealthyClusters: await unhealthyClusters(client),
    problems: processes.problems,
  };
};

import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { MINUTE_MS, SECOND_MS } from '../../src/kernel/time.ts';
import { Agents } from './fleet-load/agents.ts';
import type { ListsOrder, ListTimes } from './fleet-load/lists.ts';
import { optionsOf, record, shown, temporaryDirectory } from './harness/bench.ts';
import { MeasuredService, stayOnLastCore } from './harness/measured-service.ts';
import { seedFleet } from './harness/seed.ts';

/*
 * The service under the reports and readings of a whole fleet, while people and Prometheus ask for lists. Each node reports every 60 s over
 * HTTP. Each qnetd has 200 clusters, and is read every 10 s over SSH.
 */
const { clusters, minutes } = optionsOf({ clusters: 3_000, minutes: 3 });
const CADENCE = { UMPIRE_ARBITER_EVERY_SECONDS: '10', UMPIRE_NODES_EVERY_SECONDS: '3600' };
/** By then each arbiter has been read, so no cluster is mistaken for unhealthy. */
const FIRST_READINGS_MS = 12 * SECOND_MS;
/** By then each node has reported twice and each cluster has been evaluated. A first report costs more than later ones. */
const SETTLE_MS = 2 * MINUTE_MS;
const GOALS = { listMedianMs: 100, shareOfCore: 1, memoryMb: 1_000 };

using directory = temporaryDirectory();
using fleet = await seedFleet(directory.path, clusters, { clustersOfCustomer: 20, clustersOfArbiter: 200 });
const agents = new Agents(directory.path, fleet);
await using service = await MeasuredService.start({ dataDirectory: directory.path, env: CADENCE });
// In a thread of their own, so that the fleet's work does not delay them.
await using lists = new Worker(new URL('./fleet-load/lists.ts', import.meta.url));
stayOnLastCore();

/** Each minute, another cluster in fifty is cut off from its arbiter. They do not all fail at once: 37 is coprime to 60. */
const cutSomeOff = (): void => {
  for (const [at, { nodes }] of fleet.clusters.entries()) {
    const minute = Math.floor((Date.now() + ((at * 37) % 60) * SECOND_MS) / MINUTE_MS);
    for (const node of nodes) node.isCutOff = at % 50 === minute % 50;
  }
};

await wait(FIRST_READINGS_MS);
using _faults = setInterval(cutSomeOff, SECOND_MS);
agents.begin(service.client.url);
await wait(SETTLE_MS);
const { url, token } = service.client;
lists.postMessage({ url, token, forMs: minutes * MINUTE_MS } satisfies ListsOrder);
const listed = once(lists, 'message') as Promise<[ListTimes]>;
const { shareOfCore } = await service.spentOn(() => listed);
const { memoryMb } = service;
const [{ medianMs, scrapeMs, mostUnknown }] = await listed;
await agents.end();

const turnedUnknown = service.count("vote_transitions WHERE to_state = 'unknown' AND from_state <> 'unknown'");
// The service counts the reports that say nothing new in memory, and stores that when it stops.
await service.stop();
const stored = service.file.prepare("SELECT total(looks) FROM readings WHERE source = 'push'").pluck().get() as number;
record({ clusters, minutes, shareOfCore: shown(shareOfCore), memoryMb, medianMs, scrapeMs }, [
  ...[...agents.failures].map((failure) => `a report failed with ${failure}`),
  stored < agents.sent && 'reports were lost',
  // Every simulated host answers, so no vote has a reason to be unknown.
  mostUnknown + turnedUnknown > 0 && 'votes were unknown',
  ...Object.entries(medianMs).map(([path, ms]) => ms > GOALS.listMedianMs && `${path} is slow`),
  shareOfCore > GOALS.shareOfCore && 'one core is not enough',
  memoryMb > GOALS.memoryMb && 'it needs too much memory',
  ...service.logged('error'),
]);

import type { Client, JobView } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { withDistance } from '../lab/bad-line.ts';
import type { Lab } from '../lab/lab.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { eachOf } from '../lab/waiting.ts';
import { done, inLab, median, optionsOf, record, secondsOf, shown } from './harness/bench.ts';
import { MeasuredService } from './harness/measured-service.ts';

/*
 * Onboarding against the stock flow over multiplexed ssh, on the same hosts in the same run: one two-node cluster, some rounds of each,
 * and then many clusters. Umpire's time runs from the request until the job is done, with every check and the confirmation of the vote.
 * The stock flow's runs from its first connection until every node has the vote, which it does not confirm at qnetd.
 * Both log in anew, and have the same round trip to each host and between nodes and arbiter. The nodes of a cluster have none between them.
 */
const { rounds, clusters, roundTrips } = optionsOf({ rounds: 5, clusters: 10, roundTrips: [0, 30] });
const MANY = Array.from({ length: clusters }, (_, index) => `m${index + 1}`);
/** As an administrator's shell script would. */
const STOCK_AT_ONCE = 4;

/** @returns the milliseconds that it takes for these clusters */
type Flow = (lab: Lab, names: readonly string[]) => Promise<number>;

const timed = async (work: () => Promise<unknown>): Promise<number> => {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
};

const stockFlow: Flow = async (lab, names) => {
  await prepareStockArbiter(lab);
  return timed(() => eachOf(names, STOCK_AT_ONCE, async (name) => void (await setUpByStockFlow(lab, name))));
};

/** The dry run that precedes every onboarding. */
const plan = async (client: Client, clusterId: string): Promise<void> => {
  const { allowed } = await client.post<{ allowed: boolean }>('/v1/jobs', { kind: 'onboard', clusterId, dryRun: true });
  if (!allowed) throw new Error('the onboarding is not allowed');
};

const onboard = async (client: Client, clusterId: string): Promise<void> => {
  const { id } = await client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId });
  done(await client.jobEndStreamed(id));
};

const ourFlow: Flow = async (lab, names) => {
  await using service = await MeasuredService.start();
  const { client } = service;
  const inventory = await Inventory.begin(client, lab);
  done(await inventory.prepareArbiter());
  const ids = await Promise.all(names.map((name) => inventory.register(name)));
  for (const id of ids) await plan(client, id);
  return await timed(() => Promise.all(ids.map((id) => onboard(client, id))));
};

const measure = async (lab: Lab, flow: Flow, names: readonly string[], roundTripMs: number): Promise<number> => {
  // An arbiter that still knows a cluster makes it wait for its heartbeat to time out.
  for (const name of [...names, 'arbiter']) await lab.reset(name);
  const nodes = names.flatMap((name) => lab.cluster(name).nodes);
  return withDistance(lab, nodes, roundTripMs, () => flow(lab, names));
};

/** The flows take turns, so that other work on the machine slows both. */
const compare = async (lab: Lab, names: readonly string[], count: number, roundTripMs: number): Promise<void> => {
  const stockMs: number[] = [];
  const ourMs: number[] = [];
  while (ourMs.length < count) {
    stockMs.push(await measure(lab, stockFlow, names, roundTripMs));
    ourMs.push(await measure(lab, ourFlow, names, roundTripMs));
  }
  const [stock, ours] = [median(stockMs), median(ourMs)];
  const seconds = { stock: secondsOf(stock), ours: secondsOf(ours) };
  record({ clusters: names.length, roundTripMs, seconds, timesAsFast: shown(stock / ours) });
};

await inLab({ clusters: ['one', ...MANY], arbiter: 'stock' }, async (lab) => {
  for (const roundTripMs of roundTrips) await compare(lab, ['one'], rounds, roundTripMs);
  await lab.reset('one');
  for (const roundTripMs of roundTrips) await compare(lab, MANY, 1, roundTripMs);
});

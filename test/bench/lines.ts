import { setTimeout as pause } from 'node:timers/promises';
import { withBadLine, type LineQuality } from '../lab/bad-line.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab, LabCluster } from '../lab/lab.ts';
import type { Interval } from '../lab/record.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { until } from '../lab/waiting.ts';
import { inLab, optionsOf, record, secondsOf, secondsSince, sum } from './harness/bench.ts';

/*
 * Which delay and loss the vote of a two-node cluster endures on its line to the arbiter. With corosync's default timers, it measures
 * whether the vote stays, whether the survivor of a node failure keeps its quorum, and how long a device needs to connect.
 * It takes a quarter of an hour, most of it waiting.
 */
const LINES: readonly LineQuality[] = [
  { roundTripMs: 100, lossPercent: 5 },
  { roundTripMs: 500, lossPercent: 5 },
  { roundTripMs: 500, lossPercent: 20 },
  { roundTripMs: 1000, lossPercent: 5 },
  { roundTripMs: 1000, lossPercent: 20 },
  { roundTripMs: 2000, lossPercent: 5 },
];
const { trials: TRIALS } = optionsOf({ trials: 3 });
const CLUSTERS = ['a', 'b', 'c', 'd'];

const HOLD_MS = 60_000;
/** Corosync waits up to 30 s for the device's vote, after it has noticed the failure. */
const AFTER_FAILURE_MS = 45_000;
const CONNECT_SECONDS = 30;

/** The times are in seconds. */
interface Trial extends LineQuality {
  /** Summed over both nodes, while nothing else failed. */
  readonly withoutVote: number;
  /** Of the survivor, after the other node was cut off. */
  readonly inquorate: number;
  /** From the start of a device to its vote; null if it got none. */
  readonly connecting: number | null;
}

const secondsIn = (intervals: readonly Interval[]): number =>
  secondsOf(sum(intervals.map(({ start, end }) => end - start)));

const getsVote = async (node: LabHost, seconds: number): Promise<boolean> => {
  const loop = "until corosync-qdevice-tool -sv 2>&1 | grep -q 'Yes (cast vote)'; do sleep 0.25; done";
  return (await node.run(['timeout', String(seconds), 'sh', '-c', loop], { allowFailure: true })).exitCode === 0;
};

const untilHealthy = async ({ name, nodes }: LabCluster): Promise<void> => {
  const hasAllVotes = async (node: LabHost): Promise<boolean> =>
    /Total votes:\s+3\n/.test((await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout);
  const isHealthy = async (): Promise<boolean> => (await Promise.all(nodes.map(hasAllVotes))).every(Boolean);
  await until(`${name} has all its votes`, isHealthy, { withinMs: 180_000, everyMs: 1_000 });
};

const holdAndFail = async (lab: Lab, { name }: LabCluster): Promise<Pick<Trial, 'withoutVote' | 'inquorate'>> => {
  const failing = lab.host(`${name}-1`);
  const sampler = lab.sampler([name]);
  await sampler.start();
  await pause(HOLD_MS);
  const held = await sampler.record();
  await failing.cut();
  await pause(AFTER_FAILURE_MS);
  const failed = await sampler.stop();
  await failing.plug();
  return { withoutVote: secondsIn(held.withoutDeviceVote()), inquorate: secondsIn(failed.inquorate(`${name}-2`)) };
};

const connect = async (node: LabHost): Promise<number | null> => {
  await node.run('systemctl restart corosync-qdevice');
  const begun = Date.now();
  return (await getsVote(node, CONNECT_SECONDS)) ? secondsSince(begun) : null;
};

const runTrial = async (lab: Lab, cluster: LabCluster, line: LineQuality): Promise<Trial> => {
  await untilHealthy(cluster);
  const connecting = await withBadLine(lab, cluster.nodes, line, () => connect(lab.host(`${cluster.name}-2`)));
  await untilHealthy(cluster);
  const endured = await withBadLine(lab, cluster.nodes, line, () => holdAndFail(lab, cluster));
  return { ...line, ...endured, connecting };
};

const measure = async (lab: Lab): Promise<void> => {
  await prepareStockArbiter(lab);
  for (const name of CLUSTERS) await setUpByStockFlow(lab, name);
  const waiting = Array.from({ length: TRIALS }, () => LINES).flat();
  const trials: Trial[] = [];
  const work = async (cluster: LabCluster): Promise<void> => {
    for (let line = waiting.shift(); line; line = waiting.shift()) trials.push(await runTrial(lab, cluster, line));
  };
  await Promise.all(lab.clusters.map(work));
  record(trials.toSorted((a, b) => a.roundTripMs - b.roundTripMs || a.lossPercent - b.lossPercent));
};

await inLab({ clusters: CLUSTERS, arbiter: 'stock' }, measure);

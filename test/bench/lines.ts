import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { withBadLine, type LineQuality } from '../lab/bad-line.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, type LabCluster } from '../lab/lab.ts';
import type { Interval } from '../lab/record.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { until } from '../lab/waiting.ts';
import { inLab } from './lab/in-lab.ts';

/*
 * Which delay and loss the vote of a two-node cluster endures on its line to the arbiter. With corosync's default timers, it measures
 * whether the vote stays, whether the survivor of a node failure keeps its quorum, and how long a device needs to connect.
 * It takes a quarter of an hour, most of it waiting.
 */
const LINES: readonly LineQuality[] = [
  { roundTripMs: 0, lossPercent: 0 },
  { roundTripMs: 100, lossPercent: 5 },
  { roundTripMs: 500, lossPercent: 5 },
  { roundTripMs: 500, lossPercent: 20 },
  { roundTripMs: 1000, lossPercent: 5 },
  { roundTripMs: 1000, lossPercent: 20 },
  { roundTripMs: 2000, lossPercent: 5 },
  { roundTripMs: 2000, lossPercent: 20 },
];
const TRIALS = 3;
const CLUSTERS = ['a', 'b', 'c', 'd'];
const RESULT = 'bench-results/lines.json';

const HOLD_MS = 60_000;
/** Corosync waits up to 30 s for the device's vote, after it has noticed the failure. */
const AFTER_FAILURE_MS = 45_000;
const CONNECT_SECONDS = 30;

interface Trial extends LineQuality {
  /** Summed over both nodes, while nothing else failed. */
  readonly withoutVoteMs: number;
  /** Of the survivor, after the other node was cut off. */
  readonly inquorateMs: number;
  /** From the start of a device to its vote; null if it got none. */
  readonly connectMs: number | null;
}

const totalMs = (intervals: readonly Interval[]): number =>
  intervals.reduce((sum, { start, end }) => sum + end - start, 0);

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

const holdAndFail = async (lab: Lab, { name }: LabCluster): Promise<Pick<Trial, 'withoutVoteMs' | 'inquorateMs'>> => {
  const failing = lab.host(`${name}-1`);
  const sampler = lab.sampler([name]);
  await sampler.start();
  await pause(HOLD_MS);
  const held = await sampler.record();
  await failing.cut();
  await pause(AFTER_FAILURE_MS);
  const failed = await sampler.stop();
  await failing.plug();
  return { withoutVoteMs: totalMs(held.withoutDeviceVote()), inquorateMs: totalMs(failed.inquorate(`${name}-2`)) };
};

const connect = async (node: LabHost): Promise<number | null> => {
  await node.run('systemctl restart corosync-qdevice');
  const begun = performance.now();
  return (await getsVote(node, CONNECT_SECONDS)) ? Math.round(performance.now() - begun) : null;
};

const runTrial = async (lab: Lab, cluster: LabCluster, line: LineQuality): Promise<Trial> => {
  await untilHealthy(cluster);
  const connectMs = await withBadLine(lab, cluster.nodes, line, () => connect(lab.host(`${cluster.name}-2`)));
  await untilHealthy(cluster);
  const endured = await withBadLine(lab, cluster.nodes, line, () => holdAndFail(lab, cluster));
  return { ...line, ...endured, connectMs };
};

const seconds = (ms: number | null): string => (ms === null ? 'never' : (ms / 1000).toFixed(1));

const summary = (title: LineQuality, trials: readonly Trial[]): string =>
  [
    `${title.roundTripMs} ms, ${title.lossPercent} % lost`.padEnd(20),
    `without the vote ${trials.map(({ withoutVoteMs }) => seconds(withoutVoteMs)).join('/')} s,`,
    `survivor without quorum ${trials.map(({ inquorateMs }) => seconds(inquorateMs)).join('/')} s,`,
    `connected after ${trials.map(({ connectMs }) => seconds(connectMs)).join('/')} s\n`,
  ].join(' ');

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  await prepareStockArbiter(lab);
  for (const name of CLUSTERS) await setUpByStockFlow(lab, name);
  const waiting = Array.from({ length: TRIALS }, () => LINES).flat();
  const trials: Trial[] = [];
  const work = async (cluster: LabCluster): Promise<void> => {
    for (let line = waiting.shift(); line !== undefined; line = waiting.shift()) {
      const trial = await runTrial(lab, cluster, line);
      trials.push(trial);
      process.stderr.write(summary(line, [trial]));
    }
  };
  await Promise.all(lab.clusters.map(work));
  for (const line of LINES) {
    const own = trials.filter((one) => one.roundTripMs === line.roundTripMs && one.lossPercent === line.lossPercent);
    process.stdout.write(summary(line, own));
  }
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, `${JSON.stringify({ trials }, null, 2)}\n`);
};

await inLab(
  CLUSTERS.map((name) => `${name}:2`),
  import.meta.filename,
  measure,
);

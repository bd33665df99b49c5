import { spawnSync } from 'node:child_process';
import type { JobView } from '../../e2e/client.ts';
import { quantile, voteGaps, type VoteGaps } from '../../e2e/vote-gaps.ts';
import { Lab, labObstacle, type LabOptions } from '../../lab/lab.ts';
import { spokenProgress } from '../../lab/progress.ts';

/*
 * Shared by the lab benchmarks that measure how long nodes are without the device's vote. Each node is sampled twenty times a second;
 * a gap lasts from the first sample without the vote to the first with it.
 */

/** The sampler must see the vote return before its record ends. */
const SETTLES_MS = 1_000;

export interface Measured {
  readonly wallMs: readonly number[];
  /** The time without the vote, per node and round. */
  readonly perNodeMs: readonly number[];
  /** How often, across clusters and rounds, two nodes lacked the vote at once. */
  readonly overlapping: number;
  readonly inquorateMs: number;
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Runs an action for several rounds, watching every node of these clusters throughout each. */
export const watchedRounds = async (
  lab: Lab,
  clusters: readonly string[],
  rounds: number,
  work: () => Promise<unknown>,
): Promise<Measured> => {
  const gaps: VoteGaps[] = [];
  const wallMs: number[] = [];
  let inquorateMs = 0;
  for (let round = 0; round < rounds; round += 1) {
    const sampler = lab.sampler([...clusters]);
    await sampler.start();
    await pause(SETTLES_MS);
    const begun = performance.now();
    await work();
    wallMs.push(Math.round(performance.now() - begun));
    await pause(SETTLES_MS);
    const record = await sampler.stop();
    for (const cluster of clusters)
      gaps.push(
        voteGaps(
          record,
          lab.cluster(cluster).nodes.map(({ name }) => name),
        ),
      );
    inquorateMs += record.inquorate().reduce((sum, { start, end }) => sum + end - start, 0);
  }
  return {
    wallMs,
    perNodeMs: gaps.flatMap(({ perNodeMs }) => perNodeMs),
    overlapping: gaps.filter(({ overlapping }) => overlapping).length,
    inquorateMs,
  };
};

export const done = (job: JobView): JobView => {
  if (job.state !== 'done') throw new Error(`${job.kind} ended ${job.state}: ${job.finding?.message}`);
  return job;
};

export const line = (title: string, { perNodeMs, wallMs, overlapping, inquorateMs }: Measured): string =>
  [
    title.padEnd(34),
    `without the vote ${[0, 0.5, 0.9, 1].map((part) => quantile(perNodeMs, part)).join('/')} ms (min/median/p90/max of ${perNodeMs.length})`,
    `two nodes of a cluster at once ${overlapping} times`,
    `${(quantile(wallMs, 0.5) / 1000).toFixed(1)} s in all`,
    `inquorate ${inquorateMs} ms`,
  ].join(', ');

/** Brings a lab up and runs the benchmark again inside it, with the argument `inside`. */
export const inLab = async (
  clusters: readonly string[],
  file: string,
  inside: () => Promise<void>,
  arbiters: Pick<LabOptions, 'arbiter' | 'spareArbiter' | 'otherHosts'> = { arbiter: 'stock' },
): Promise<void> => {
  if (process.argv[2] === 'inside') return inside();
  const obstacle = labObstacle();
  if (obstacle !== null) {
    process.stderr.write(`no benchmark here: ${obstacle}\n`);
    process.exit(69);
  }
  const name = `bench${process.pid}`;
  const lab = await Lab.up({ name, ...arbiters, clusters: [...clusters], progress: spokenProgress() });
  try {
    const cli = new URL('../../lab/cli.ts', import.meta.url).pathname;
    const argv = [cli, 'run', '--', process.execPath, file, 'inside'];
    process.exitCode =
      spawnSync(process.execPath, argv, { stdio: 'inherit', env: { ...process.env, UMPIRE_LAB: name } }).status ?? 1;
  } finally {
    await lab.down();
  }
};

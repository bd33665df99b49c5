import { spawnSync } from 'node:child_process';
import type { JobView } from '../../e2e/client.ts';
import { Lab, labObstacle, type LabOptions } from '../../lab/lab.ts';
import { spokenProgress } from '../../lab/progress.ts';

export const done = (job: JobView): JobView => {
  if (job.state !== 'done') throw new Error(`${job.kind} ended ${job.state}: ${job.finding?.message}`);
  return job;
};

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

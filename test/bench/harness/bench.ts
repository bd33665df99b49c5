import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { HOUR_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import type { JobView } from '../../e2e/client.ts';
import { Lab, labObstacle, type LabOptions } from '../../lab/lab.ts';
import { spokenProgress } from '../../lab/progress.ts';

/* What every benchmark needs: its options, a lab, and a record of its results. */

const EXIT_UNAVAILABLE = 69;
export const RESULTS = 'bench-results';
export const PATIENTLY = { withinMs: HOUR_MS, everyMs: SECOND_MS };

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
export const median = (numbers: readonly number[]): number =>
  numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? NaN;
export const secondsOf = (ms: number): number => Number((ms / SECOND_MS).toFixed(1));
export const secondsSince = (at: number): number => secondsOf(Date.now() - at);
export const shown = (value: number): number => Number(value.toPrecision(3));

export const temporaryDirectory = (): Disposable & { readonly path: string } =>
  mkdtempDisposableSync(join(tmpdir(), 'umpire-bench-'));

export const done = (job: JobView): JobView => {
  if (job.state !== 'done') throw new Error(`${job.kind} ended ${job.state}: ${job.finding?.message}`);
  return job;
};

/** Reads `--NAME VALUE` for each default. A list of numbers has commas between them. */
export const optionsOf = <Options extends Record<string, string | number | number[]>>(defaults: Options): Options => {
  const options = Object.fromEntries(Object.keys(defaults).map((name) => [name, { type: 'string' } as const]));
  const amount = z.coerce.number().nonnegative();
  const given = Object.entries(parseArgs({ options }).values).map(([name, text = '']) => {
    if (Array.isArray(defaults[name])) return [name, z.array(amount).parse(text.split(','))];
    return [name, typeof defaults[name] === 'number' ? amount.parse(text) : text];
  });
  return { ...defaults, ...Object.fromEntries(given) };
};

const runs: object[] = [];

/**
 * Prints the figures of one run, and adds them to the benchmark's file, with the machine's load.
 * @param goals the description of each goal that the run has missed, which fails the benchmark
 */
export const record = (figures: object, goals: readonly (string | false)[] = []): void => {
  const missed = goals.filter((goal) => goal !== false);
  runs.push({ figures, missed, load: loadavg()[1] });
  console.dir(runs.at(-1), { depth: null });
  mkdirSync(RESULTS, { recursive: true });
  writeFileSync(`${RESULTS}/${basename(process.argv[1] ?? '', '.ts')}.json`, `${JSON.stringify(runs, null, 2)}\n`);
  if (missed.length > 0) process.exitCode = 1;
};

/** Brings a lab up, and runs this program again inside it. A cluster has two nodes, unless its name says otherwise. */
export const inLab = async (
  hosts: Pick<LabOptions, 'arbiter' | 'spareArbiter' | 'otherHosts'> & { readonly clusters: readonly string[] },
  measure: (lab: Lab) => Promise<void>,
): Promise<void> => {
  if (process.env['UMPIRE_BENCH_IN_LAB']) return measure(await Lab.attach());
  const obstacle = labObstacle();
  if (obstacle !== null) {
    console.error(`no benchmark here: ${obstacle}`);
    process.exit(EXIT_UNAVAILABLE);
  }
  const name = `bench${process.pid}`;
  const clusters = hosts.clusters.map((cluster) => (cluster.includes(':') ? cluster : `${cluster}:2`));
  const lab = await Lab.up({ ...hosts, name, clusters, progress: spokenProgress() });
  try {
    const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
    const argv = [new URL('../../lab/cli.ts', import.meta.url).pathname, 'run', '--', ...program];
    const env = { ...process.env, UMPIRE_LAB: name, UMPIRE_BENCH_IN_LAB: 'yes' };
    process.exitCode = spawnSync(process.execPath, argv, { stdio: 'inherit', env }).status ?? 1;
  } finally {
    await lab.down();
  }
};

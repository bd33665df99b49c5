import { Command } from 'commander';
import { Lab, labObstacle } from '../lab/lab.ts';
import { runInPlace } from '../lab/passthrough.ts';
import { spokenProgress } from '../lab/progress.ts';
import { requestedSlice, SLICES } from '../runner/slice.ts';
import { idOf, sliceOf, type Cell } from './cell.ts';
import { clustersFor, runMatrix } from './matrix.ts';
import { surviveKills } from './durability.ts';
import { RESULTS } from './results.ts';

/*
 * `npm run faults -- …`: brings a lab up, runs itself again inside the lab's network (there UMPIRE_FAULTS_INSIDE is set), and takes
 * the lab down. After Ctrl-C the running cells finish first, but not after SIGTERM or SIGHUP; `--continue` resumes from there.
 */
const INSIDE = 'UMPIRE_FAULTS_INSIDE';
const say = (line: string): void => void process.stdout.write(`${line}\n`);
const stop = new AbortController();
for (const signal of process.env[INSIDE] ? ['SIGINT'] : ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.on(signal, () => stop.abort());
if (process.env[INSIDE]) stop.signal.addEventListener('abort', () => say('stopping when the running cells have ended'));

/** @returns the exit code of the same command, run inside a new lab */
const inLab = async (clusters: readonly string[]): Promise<number> => {
  const obstacle = labObstacle();
  if (obstacle !== null) {
    say(`fault matrix skipped: ${obstacle}`);
    // In CI a skipped suite counts as failed.
    return process.env['CI'] ? 1 : 0;
  }
  const name = process.env['UMPIRE_LAB'] ?? `faults${process.pid}`;
  const lab = await Lab.up({ name, clusters, arbiter: 'fresh', spareArbiter: true, progress: spokenProgress() });
  try {
    if (stop.signal.aborted) return 130;
    const env = { ...process.env, UMPIRE_LAB: name, [INSIDE]: '1' };
    // A session of its own: a terminal's Ctrl-C would reach the services and the Redis of the cells that are running as well.
    const argv = ['setsid', process.execPath, ...process.argv.slice(1)];
    return await runInPlace(lab.inside(argv), env);
  } finally {
    await lab.down();
  }
};

interface MatrixFlags {
  readonly only?: string;
  readonly kinds?: string;
  readonly continue?: string;
  readonly lanes: string;
  readonly repeats?: boolean;
  readonly singly?: boolean;
}

const matrix = async (flags: MatrixFlags): Promise<number> => {
  if (!process.env[INSIDE]) return inLab(clustersFor(Number(flags.lanes)));
  const slice = requestedSlice();
  const isChosen = (cell: Cell): boolean =>
    (slice === null || sliceOf(cell, SLICES) === slice) &&
    (flags.only ?? '').split(',').every((text) => idOf(cell).includes(text));
  const passed = await runMatrix({
    isChosen,
    kinds: flags.kinds?.split(','),
    repeats: flags.repeats ?? false,
    singly: flags.singly ?? false,
    say,
    stop: stop.signal,
    results: flags.continue ?? RESULTS,
    goOn: flags.continue !== undefined,
  });
  if (stop.signal.aborted) return 130;
  return passed ? 0 : 1;
};

const seedOf = (given: string | undefined): number => Number(given ?? Math.floor(Math.random() * 1_000_000));

const durability = async (flags: { kills: string; seed?: string }): Promise<number> => {
  const seed = seedOf(flags.seed);
  say(`seed ${seed}`);
  const report = await surviveKills({ kills: Number(flags.kills), seed, say, stop: stop.signal });
  say(JSON.stringify(report));
  return report.lost.length + report.damages.length === 0 ? 0 : 1;
};

const program = new Command('faults').description('Injects faults into jobs, on real hosts in the lab.');

program
  .command('matrix', { isDefault: true })
  .description('faults at each step of each kind of job')
  .option('--only <text>', 'the cells whose id contains all of these comma-separated texts')
  .option('--kinds <names>', 'only these comma-separated rows of kinds.ts, which saves planning the others')
  .option('--repeats', 'each fault at each step of each kind, also where kinds share a step')
  .option('--singly', 'each cell in a job of its own, to find out which fault did the damage')
  .option('--continue <file>', 'skips the cells in this results file, and appends to it')
  .option('--lanes <number>', 'of clusters on which cells run side by side', '2')
  .action(async (flags: MatrixFlags) => {
    process.exitCode = await matrix(flags);
  });

program
  .command('ci')
  .description('what CI runs: kills at each step of an onboarding, and under load')
  .action(async () => {
    const cells = matrix({ lanes: '1', only: '/do/,/effected/kill-9', kinds: 'onboard' });
    const kills = process.env[INSIDE] ? 0 : durability({ kills: '3' });
    process.exitCode = (await Promise.all([cells, kills])).find((code) => code !== 0) ?? 0;
  });

program
  .command('durability')
  .description('kills the service with -9 under load and looks for every write that it had acknowledged; needs no lab')
  .option('--kills <number>', 'how often', '200')
  .option('--seed <number>', 'of the moments; random by default')
  .action(async (flags: { kills: string; seed?: string }) => {
    process.exitCode = await durability(flags);
  });

await program.parseAsync().catch((failure: unknown) => {
  process.stderr.write(`${failure instanceof Error ? (failure.stack ?? failure.message) : String(failure)}\n`);
  process.exitCode = 1;
});

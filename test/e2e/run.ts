import { spawn } from 'node:child_process';
import { readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Lab, labObstacle } from '../lab/lab.ts';
import { unpackOn } from '../lab/packages.ts';
import { RELEASES } from '../lab/plan.ts';
import { spokenProgress } from '../lab/progress.ts';
import { failedOnlyForLateness } from '../runner/lateness.ts';
import { sideBySide, type Room } from '../runner/side-by-side.ts';
import { runsEverything, SELECTION } from '../runner/selection.ts';
import { nodesOf, onRelease, PATIENT, QUICK, WORLDS } from './worlds.ts';

/*
 * Runs the end-to-end suites, each in a lab of its own and from inside its controller's network:
 * `node test/e2e/run.ts [--trixie] [SUITE…]`. Named suites include their `thorough` tests. With `--trixie`, the hosts run
 * Debian 13. Exits with 1 if any suite fails.
 */
const obstacle = labObstacle();
if (obstacle !== null) {
  process.stdout.write(`end-to-end suites skipped: ${obstacle}\n`);
  // In CI a skipped suite counts as failed.
  process.exit(process.env['CI'] ? 1 : 0);
}

const release = RELEASES.find((name) => process.argv.includes(`--${name}`));
const wanted = process.argv.slice(2).filter((word) => word !== `--${release}`);
const unknown = wanted.filter((suite) => !(suite in WORLDS));
if (unknown.length > 0) {
  process.stderr.write(`no suite ${unknown.join(', ')}; there are ${Object.keys(WORLDS).join(', ')}\n`);
  process.exit(64);
}

type Result = 'passed' | 'failed' | 'late';

/** @returns whether it passed, and all that it printed */
const run = (argv: readonly string[], lab: string, isAlone: boolean): Promise<{ passed: boolean; output: string }> =>
  new Promise((resolve) => {
    const beside = isAlone ? {} : { UMPIRE_BESIDE_OTHERS: 'yes' };
    const child = spawn(process.execPath, argv, {
      env: { ...process.env, ...beside, UMPIRE_LAB: lab, UMPIRE_LAB_RELEASE: release ?? '' },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    child.on('close', (code) => resolve({ passed: code === 0, output }));
  });

const runSuite = async (suite: string, number: number, isAlone: boolean): Promise<Result> => {
  const name = `e2e${process.pid}l${number.toString(36)}`;
  const report = join(tmpdir(), `${name}.json`);
  const world = WORLDS[suite];
  if (!world) return 'failed';
  const begun = performance.now();
  const lab = await Lab.up({ name, ...(release ? onRelease(world, release) : world), progress: spokenProgress() });
  try {
    for (const [name, hosts] of Object.entries(world.extraPackages ?? {}))
      await unpackOn(
        hosts.map((host) => lab.host(host)),
        name,
      );
    const cli = new URL('../lab/cli.ts', import.meta.url).pathname;
    const vitest = new URL('../../node_modules/vitest/vitest.mjs', import.meta.url).pathname;
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const spec = ['--project', 'e2e', `test/e2e/${suite}.spec.ts`];
    const selection = wanted.length === 0 ? SELECTION : [];
    const argv = [cli, 'run', '--', process.execPath, vitest, 'run', ...reporters, ...selection, ...spec];
    const { passed, output } = await run(argv, name, isAlone);
    const seconds = Math.round((performance.now() - begun) / 1000);
    process.stdout.write(`${output}\nend to end, ${suite}: ${passed ? 'passed' : 'FAILED'} in ${seconds} s\n`);
    if (passed) return 'passed';
    return failedOnlyForLateness(await readFile(report, 'utf8').catch(() => '')) ? 'late' : 'failed';
  } finally {
    await rm(report, { force: true });
    await lab.down();
  }
};

/**
 * As many suites and nodes as two cores can serve in time. One suite of ten clusters keeps both busy: with three at a time, each took
 * 2.4 times as long and missed its deadlines.
 */
const ROOM: Room = { works: 2, size: 30 };
/** A suite that mostly waits runs alongside them. */
const BESIDE: Room = { works: 1, size: 4 };

let labs = 0;
/** A suite fails if its lab does not start. */
const resultOf = (suite: string, isAlone: boolean): Promise<Result> =>
  runSuite(suite, ++labs, isAlone).catch((thrown: unknown) => {
    process.stdout.write(`end to end, ${suite}: FAILED: ${String(thrown)}\n`);
    return 'failed';
  });

const all = Object.keys(WORLDS);
const suites = wanted.length > 0 ? all.filter((suite) => wanted.includes(suite)) : runsEverything ? all : QUICK;
const isAlone = suites.length === 1;
const results = new Map<string, Result>();
const runAll = (some: readonly string[], room: Room): Promise<unknown> =>
  sideBySide(some, room, nodesOf, async (suite) => results.set(suite, await resultOf(suite, isAlone)));
const { working = [], patient = [] } = Object.groupBy(suites, (suite) =>
  PATIENT.includes(suite) ? 'patient' : 'working',
);
await Promise.all([runAll(working, ROOM), runAll(patient, BESIDE)]);
const having = (result: Result): string[] => suites.filter((suite) => results.get(suite) === result);
const late = isAlone ? [] : having('late');
let failed = having('failed').length > 0 || (isAlone && having('late').length > 0);
// A suite that only missed deadlines while sharing the machine must meet them alone.
for (const suite of late) {
  process.stdout.write(`end to end, ${suite}: was late beside others; once more, alone\n`);
  if ((await resultOf(suite, true)) !== 'passed') failed = true;
}
process.exit(failed ? 1 : 0);

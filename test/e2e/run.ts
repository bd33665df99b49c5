import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Lab, labObstacle } from '../lab/lab.ts';
import { unpackOn } from '../lab/packages.ts';
import { RELEASES } from '../lab/plan.ts';
import { COMPILE_CACHE, PROJECT } from '../machine/build.ts';
import { runsEverything, selectionOf } from '../runner/selection.ts';
import { sideBySide } from '../runner/side-by-side.ts';
import { coresOf, QUICK, SUITES, WORLDS } from './worlds/all.ts';
import { onRelease, type WorldPlan } from './worlds/world-plan.ts';

/*
 * Runs the end-to-end suites, each in a lab of its own and from inside its controller's network:
 * `node test/e2e/run.ts [--trixie] [--quick] [SUITE…]`. Named suites include their `thorough` tests, except with `--quick`. With
 * `--trixie`, the hosts run Debian 13. Exits with 1 if any suite fails.
 */
const VITEST = join(PROJECT, 'node_modules/vitest/vitest.mjs');
const CORES = 0.8 * availableParallelism();

const say = (line: string): void => void process.stdout.write(`${line}\n`);

const obstacle = labObstacle();
if (obstacle !== null) {
  say(`end-to-end suites skipped: ${obstacle}`);
  // In CI a skipped suite counts as failed.
  process.exit(process.env['CI'] ? 1 : 0);
}

const release = RELEASES.find((name) => process.argv.includes(`--${name}`));
const wanted = process.argv.slice(2).filter((word) => word !== `--${release}` && word !== '--quick');
const unknown = wanted.filter((suite) => !(suite in WORLDS));
if (unknown.length > 0) {
  process.stderr.write(`no suite ${unknown.join(', ')}; there are ${SUITES.join(', ')}\n`);
  process.exit(64);
}
const suites = wanted.length > 0 ? [...new Set(wanted)] : runsEverything ? SUITES : QUICK;
const isQuick = process.argv.includes('--quick') || (wanted.length === 0 && !runsEverything);
const selection = selectionOf(isQuick ? 'ci' : 'all');

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());

/** Prints the suite's output when it has ended. @returns whether it passed */
const runVitest = async (suite: string, lab: Lab): Promise<boolean> => {
  const vitest = [process.execPath, VITEST, 'run', '--project', 'e2e', ...selection, `test/e2e/${suite}.spec.ts`];
  const [program = '', ...args] = lab.network.inController(vitest);
  // In a session of its own, it gets a share of the processors of its own (sched(7), "autogroup").
  const child = spawn(program, args, {
    cwd: PROJECT,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...process.env,
      NODE_COMPILE_CACHE: COMPILE_CACHE,
      UMPIRE_LAB: lab.paths.lab,
      UMPIRE_LAB_RELEASE: release ?? '',
      // For a suite that downloads packages.
      UMPIRE_MACHINE_NETWORK: `/proc/${process.pid}/ns/net`,
    },
  });
  using _ = addAbortListener(stop.signal, () => child.pid && process.kill(-child.pid, 'SIGKILL'));
  const [out, err] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
    child.pid && lab.include(child.pid),
  ]);
  say(out + err);
  return child.exitCode === 0;
};

const runInLab = async (suite: string, world: WorldPlan): Promise<boolean> => {
  const begun = performance.now();
  await world.prepare?.();
  const name = `e2e${process.pid}l${suites.indexOf(suite).toString(36)}`;
  const lab = await Lab.up({ name, ...(release ? onRelease(world, release) : world) });
  try {
    for (const [debianPackage, names] of Object.entries(world.extraPackages ?? {})) {
      const hosts = names.map((host) => lab.host(host));
      await unpackOn(hosts, debianPackage);
    }
    const passed = await runVitest(suite, lab);
    const seconds = Math.round((performance.now() - begun) / 1000);
    const used = Math.round(await lab.processorSeconds());
    say(`end to end, ${suite}: ${passed ? 'passed' : 'FAILED'} in ${seconds} s, with ${used} s of processor time`);
    return passed;
  } finally {
    await lab.down();
  }
};

/** A suite also fails if its lab does not start. */
const runSuite = async (suite: string): Promise<boolean> => {
  const world = WORLDS[suite];
  if (!world || stop.signal.aborted) return false;
  return runInLab(suite, world).catch((thrown: unknown) => {
    say(`end to end, ${suite}: FAILED: ${String(thrown)}`);
    return false;
  });
};

const passed = await sideBySide(suites, CORES, coresOf, runSuite);
if (stop.signal.aborted) process.exit(130);
const failed = suites.filter((_, index) => !passed[index]);
say(failed.length === 0 ? `${suites.length} suites passed` : `FAILED: ${failed.join(', ')}`);
process.exit(failed.length === 0 ? 0 : 1);

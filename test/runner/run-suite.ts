import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { finished } from 'node:stream/promises';
import { PROJECT } from '../machine/build.ts';
import type { Suite } from './suite.ts';

/** How a suite ended. One that was `stopped` has neither passed nor failed, and one that is `void` has failed in a starved lab. */
export interface Outcome {
  readonly suite: string;
  readonly result: 'passed' | 'failed' | 'void' | 'skipped' | 'stopped';
  readonly seconds: number;
  /** Why it did not run, or how it failed. */
  readonly why?: string;
  /** The longest wait for a processor in its labs. */
  readonly waitedSeconds?: number;
  readonly hasBrokenPromise?: true;
  /** Where the output of a failed or void run was saved. */
  readonly log?: string;
}

export const isFailure = (result: Outcome['result']): boolean => result === 'failed' || result === 'void';

export interface RunOptions {
  readonly logFile: string;
  /** For `UMPIRE_SLICE`. */
  readonly slice: string;
  /** Gets each line of its output. */
  readonly onLine: (line: string) => void;
  readonly stop: AbortSignal;
}

/** Longer than the longest clean-up of a suite. */
const END_MS = 60_000;

/** A third of the share of other processes (sched(7)): labs come first, and no other test starves. */
const BEHIND_LABS = ['nice', '-n', '5'];

/** Runs a suite to its end; never throws for what the suite does. */
export const runSuite = async (suite: Suite, options: RunOptions): Promise<Outcome> => {
  const begun = performance.now();
  const why = options.stop.aborted ? null : await run(suite, options);
  const ended = { suite: suite.name, seconds: Math.round((performance.now() - begun) / 1000) };
  if (options.stop.aborted) return { ...ended, result: 'stopped' };
  return why === null ? { ...ended, result: 'passed' } : { ...ended, result: 'failed', why };
};

/** @returns why it failed, or null */
const run = async (suite: Suite, { logFile, slice, onLine, stop }: RunOptions): Promise<string | null> => {
  const log = createWriteStream(logFile);
  const child = launch(suite, slice);
  for (const input of [child.stdout, child.stderr].filter((output) => output !== null)) {
    input.pipe(log, { end: false });
    createInterface({ input }).on('line', onLine);
  }
  const { limitMinutes = Math.ceil(20 + 4 * suite.minutes) } = suite;
  const deadline = AbortSignal.timeout(limitMinutes * 60_000);
  const end = (): void => endGroup(child);
  for (const signal of [stop, deadline]) signal.addEventListener('abort', end);
  const ended = await ending(child);
  for (const signal of [stop, deadline]) signal.removeEventListener('abort', end);
  await finished(log.end());
  return deadline.aborted ? `not done in ${limitMinutes} minutes` : ended;
};

/** In its own process group, so that signals also reach its children. */
const launch = ({ argv, needs }: Suite, slice: string): ChildProcess => {
  const [program = '', ...args] = needs.includes('lab') ? argv : [...BEHIND_LABS, ...argv];
  const env = { ...environment(), UMPIRE_SLICE: slice };
  return spawn(program, args, { cwd: PROJECT, detached: true, stdio: ['ignore', 'pipe', 'pipe'], env });
};

let launched = 0;

/** No colours in the logs, and a lab name that clashes with no other suite or demo. */
const environment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  FORCE_COLOR: undefined,
  NO_COLOR: '1',
  UMPIRE_LAB: `once${process.pid}l${(launched++).toString(36)}`,
});

const ending = async (child: ChildProcess): Promise<string | null> => {
  try {
    const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null];
    if (code === 0) return null;
    return signal === null ? `exit code ${code}` : `ended by ${signal}`;
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
};

/** SIGTERM to all of them, and SIGKILL to those that are still there a minute later. */
const endGroup = ({ pid }: ChildProcess): void => {
  if (pid === undefined) return;
  signalGroup(pid, 'SIGTERM');
  setTimeout(() => signalGroup(pid, 'SIGKILL'), END_MS).unref();
};

const signalGroup = (pid: number, signal: NodeJS.Signals): void => {
  try {
    process.kill(-pid, signal);
  } catch {
    // The group has ended already.
  }
};

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { PROJECT } from '../machine/build.ts';
import type { Part } from './parts.ts';

/** How a part ended. */
export interface Outcome {
  readonly part: string;
  readonly result: 'passed' | 'failed' | 'skipped';
  readonly seconds: number;
  /** Why it was skipped, or how it failed. */
  readonly why?: string;
}

export interface RunOptions {
  readonly logFile: string;
  /** Whether its output also goes to ours. */
  readonly isShown: boolean;
  readonly stop: AbortSignal;
}

/** Longer than the longest clean-up of a suite. */
const END_MS = 60_000;

/** A third of the share of other processes (sched(7)): labs come first, and no other test starves. */
const BEHIND_LABS = ['nice', '-n', '5'];

/** Runs a part to its end; never throws for what the part does. */
export const runPart = async (part: Part, options: RunOptions): Promise<Outcome> => {
  const begun = performance.now();
  const why = options.stop.aborted ? 'interrupted' : await run(part, options);
  const seconds = Math.round((performance.now() - begun) / 1000);
  return why === null
    ? { part: part.name, result: 'passed', seconds }
    : { part: part.name, result: 'failed', seconds, why };
};

/** @returns why it failed, or null */
const run = async (part: Part, { logFile, isShown, stop }: RunOptions): Promise<string | null> => {
  const log = createWriteStream(logFile);
  const child = launch(part);
  for (const output of [child.stdout, child.stderr]) {
    output?.pipe(log, { end: false });
    if (isShown) output?.pipe(process.stdout);
  }
  const deadline = AbortSignal.timeout(part.limitMinutes * 60_000);
  const end = (): void => endGroup(child);
  for (const signal of [stop, deadline]) signal.addEventListener('abort', end);
  const ended = await ending(child);
  for (const signal of [stop, deadline]) signal.removeEventListener('abort', end);
  await finished(log.end());
  if (stop.aborted) return 'interrupted';
  return deadline.aborted ? `not done in ${part.limitMinutes} minutes` : ended;
};

/** In its own process group, so that signals also reach its children. */
const launch = ({ argv, lane }: Part): ChildProcess => {
  const [program = '', ...args] = lane === 'labs' ? argv : [...BEHIND_LABS, ...argv];
  return spawn(program, args, { cwd: PROJECT, detached: true, stdio: ['ignore', 'pipe', 'pipe'], env: environment() });
};

/** Node 24 first in the path, no colours in the logs, and a lab name that does not clash with a running demo. */
const environment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  PATH: `${join(PROJECT, 'node_modules/.bin')}:${process.env['PATH'] ?? ''}`,
  FORCE_COLOR: undefined,
  NO_COLOR: '1',
  UMPIRE_LAB: `once${process.pid}`,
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

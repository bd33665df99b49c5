import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { Suite } from './suite.ts';

/** The state of the files at a run. */
export interface Digests {
  /** Of the files that the suite covers. */
  readonly digest: string;
  /** Of all files, because the fix of a failure may be anywhere. */
  readonly projectDigest: string;
}

/** One finished run of a suite in `npm run test:all`. */
export interface Run extends Digests {
  readonly suite: string;
  readonly result: 'passed' | 'failed' | 'void';
  /** The value of `UMPIRE_SLICE`. */
  readonly slice: string;
  readonly at: string;
  readonly seconds: number;
  readonly waitedSeconds?: number;
  readonly hasBrokenPromise?: true;
  /** Unless it has passed: where its output was saved. */
  readonly log?: string;
}

/** A promise that breaks now and then would pass a single repetition, whether its cause was fixed or not. */
const PASSES_AFTER_BROKEN_PROMISE = 10;

/** One line of JSON for each run, oldest first. A line that a crash has cut off counts as no run. */
export const readHistory = (file: string): Run[] => {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.filter((line) => line.endsWith('}')).map((line) => JSON.parse(line) as Run);
};

export const appendRun = (file: string, run: Run): void => {
  const isCutOff = existsSync(file) && /[^\n]$/.test(readFileSync(file, 'utf8'));
  appendFileSync(file, `${isCutOff ? '\n' : ''}${JSON.stringify(run)}\n`);
};

/** A void run says nothing about the suite. */
const runsOf = ({ name }: Suite, history: readonly Run[]): Run[] =>
  history.filter(({ suite, result }) => suite === name && result !== 'void');

/** What a suite must still do. */
export interface Due {
  readonly passes: number;
  /** Set after a failure: another slice would leave out the case that failed. */
  readonly slice?: string;
}

/** A suite must pass once on the files that it covers. After a failure it must pass again, and after a broken promise ten times. */
export const dueOf = (suite: Suite, { digest }: Digests, history: readonly Run[]): Due => {
  const runs = runsOf(suite, history);
  const failures = runs.flatMap(({ result, hasBrokenPromise, slice }, index) => {
    const passed = runs.slice(index).filter((run) => run.result === 'passed').length;
    return result === 'failed' ? { passes: (hasBrokenPromise ? PASSES_AFTER_BROKEN_PROMISE : 1) - passed, slice } : [];
  });
  const hasPassed = runs.some((run) => run.result === 'passed' && run.digest === digest);
  const [most] = failures.filter(({ passes }) => passes > 0).toSorted((one, other) => other.passes - one.passes);
  return most ?? { passes: hasPassed ? 0 : 1 };
};

/** The suite's last run, if it failed and no file has changed since. */
export const unfixedFailure = (suite: Suite, { projectDigest }: Digests, history: readonly Run[]): Run | undefined => {
  const last = runsOf(suite, history).at(-1);
  return last?.result === 'failed' && last.projectDigest === projectDigest ? last : undefined;
};

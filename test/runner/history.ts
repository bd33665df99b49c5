import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { isInSlice, type Suite } from './suite.ts';

/** The state of the files at a run. */
export interface Digests {
  /** Of the files that the suite covers. */
  readonly digest: string;
  /** Of all files, because the fix of a failure may be anywhere. */
  readonly projectDigest: string;
}

/** The runs of one version belong to one release, which keeps its slice of the sweeps. */
export interface Release {
  readonly version: string;
  /** The value of `UMPIRE_SLICE`. */
  readonly slice: string;
}

/** One finished run of a suite in `npm run test:all`. */
export interface Run extends Digests, Release {
  readonly suite: string;
  readonly result: 'passed' | 'failed' | 'void';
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
  return lines.flatMap((line, index) => {
    try {
      return line.trimEnd().endsWith('}') ? (JSON.parse(line) as Run) : [];
    } catch (cause) {
      throw new Error(`Line ${index + 1} of ${file} is damaged. Correct it or delete it.`, { cause });
    }
  });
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
  /** After a failure, the one that failed: another would leave out the case. */
  readonly slice: string;
}

/** A suite must pass once on the files that it covers. After a failure it must pass again, and after a broken promise ten times. */
export const dueOf = (suite: Suite, { digest }: Digests, { slice }: Release, history: readonly Run[]): Due => {
  const runs = runsOf(suite, history);
  const [most] = runs
    .flatMap((run, index) => {
      const passed = runs.slice(index).filter(({ result }) => result === 'passed').length;
      const passes = (run.hasBrokenPromise ? PASSES_AFTER_BROKEN_PROMISE : 1) - passed;
      return run.result === 'failed' && passes > 0 ? { passes, slice: run.slice } : [];
    })
    .toSorted((one, other) => other.passes - one.passes);
  const counts = (run: Run): boolean => run.digest === digest && [slice, 'all'].includes(run.slice);
  const hasPassed = runs.some((run) => run.result === 'passed' && counts(run));
  return most ?? { passes: hasPassed || !isInSlice(suite, slice) ? 0 : 1, slice };
};

/** The suite's last run, if it failed and no file has changed since. */
export const unfixedFailure = (suite: Suite, { projectDigest }: Digests, history: readonly Run[]): Run | undefined => {
  const last = runsOf(suite, history).at(-1);
  return last?.result === 'failed' && last.projectDigest === projectDigest ? last : undefined;
};

import { join } from 'node:path';
import { repeatIfVoid } from './failure.ts';
import { appendRun, dueOf, readHistory, unfixedFailure, type Digests, type Release } from './history.ts';
import type { Outcome } from './run-suite.ts';
import { isInSlice, type Suite } from './suite.ts';

export interface OnRecord {
  /** Holds the history. */
  readonly directory: string;
  /** As the files are now. */
  readonly digests: () => Digests;
  readonly release: Release;
  readonly run: (suite: Suite, slice: string) => Promise<Outcome>;
}

export const historyFileIn = (directory: string): string => join(directory, 'history.jsonl');

/** Runs a suite as often as its history requires, which may be not at all, and adds each result to the history. */
export const runOnRecord = async (suite: Suite, options: OnRecord): Promise<Outcome> => {
  const digests = options.digests();
  const history = readHistory(historyFileIn(options.directory));
  const failure = unfixedFailure(suite, digests, history);
  if (failure) return notRun(suite, 'failed', `earlier, on these same files. Fix the cause in ${failure.log}`);

  const { passes, slice } = dueOf(suite, digests, options.release, history);
  if (!isInSlice(suite, slice)) return notRun(suite, 'skipped', `it is not in slice ${slice}`);
  if (passes === 0) return notRun(suite, 'passed', 'earlier, and nothing that it covers has changed');
  const runOnce = (): Promise<Outcome> => repeatIfVoid(() => runAndStore(suite, digests, slice, options));
  if (passes === 1) return runOnce();
  let seconds = 0;
  for (let pass = 1; pass <= passes; pass++) {
    const outcome = await runOnce();
    if (outcome.result !== 'passed') return outcome;
    seconds += outcome.seconds;
  }
  return { suite: suite.name, result: 'passed', seconds, why: `${passes} times, after a broken promise` };
};

const notRun = ({ name }: Suite, result: Outcome['result'], why: string): Outcome => ({
  suite: name,
  result,
  seconds: 0,
  why,
});

const runAndStore = async (suite: Suite, digests: Digests, slice: string, options: OnRecord): Promise<Outcome> => {
  const at = new Date().toISOString();
  const outcome = await options.run(suite, slice);
  const { result } = outcome;
  if (result === 'stopped' || result === 'skipped') return outcome;
  if (result === 'passed' && options.digests().digest !== digests.digest)
    return { ...outcome, result: 'stopped', why: 'its files changed meanwhile' };
  appendRun(historyFileIn(options.directory), { ...outcome, ...digests, ...options.release, slice, result, at });
  return outcome;
};

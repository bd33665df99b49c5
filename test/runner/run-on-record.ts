import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { appendRun, passesDue, readHistory, unfixedFailure, type Run } from './history.ts';
import { logFileOf, type Outcome } from './run-suite.ts';
import type { Suite } from './suite.ts';

export interface OnRecord {
  /** Holds the logs and the history. */
  readonly directory: string;
  /** Of what the suite tests, as the files are now. */
  readonly digest: (suite: Suite) => string;
  /** Whether somebody asked for this very suite. The cause of a failure may have been outside the project's files. */
  readonly isNamed: (suite: Suite) => boolean;
  readonly run: (suite: Suite) => Promise<Outcome>;
}

export const historyFileIn = (directory: string): string => join(directory, 'history.jsonl');

/** Runs a suite as often as its history requires, which may be not at all, and adds each result to the history. */
export const runOnRecord = async (suite: Suite, options: OnRecord): Promise<Outcome> => {
  const digest = options.digest(suite);
  const history = readHistory(historyFileIn(options.directory));
  const failure = options.isNamed(suite) ? undefined : unfixedFailure(suite, digest, history);
  if (failure)
    return notRun(
      suite,
      'failed',
      `earlier, on these same files. Fix the cause in ${failure.log}, or name the suite if it was the machine`,
    );

  const due = passesDue(suite, digest, history);
  if (due === 0) return notRun(suite, 'passed', 'earlier, on these same files');
  let seconds = 0;
  for (let pass = 1; pass <= due; pass++) {
    const outcome = await runOnce(suite, digest, options);
    if (outcome.result !== 'passed') return outcome;
    seconds += outcome.seconds;
  }
  return { suite: suite.name, result: 'passed', seconds, ...(due > 1 && { why: `${due} times, after a failure` }) };
};

const notRun = ({ name }: Suite, result: Outcome['result'], why: string): Outcome => ({
  suite: name,
  result,
  seconds: 0,
  why,
});

const runOnce = async (suite: Suite, digest: string, options: OnRecord): Promise<Outcome> => {
  const at = new Date().toISOString();
  const outcome = await options.run(suite);
  const { result, seconds } = outcome;
  const store = (run: Pick<Run, 'result' | 'log'>): void =>
    appendRun(historyFileIn(options.directory), { suite: suite.name, digest, at, seconds, ...run });
  if (result === 'failed') store({ result, log: saveLog(suite, at, options.directory) });
  if (result !== 'passed') return outcome;
  if (options.digest(suite) !== digest) return { ...outcome, result: 'stopped', why: 'its files changed meanwhile' };
  store({ result });
  return outcome;
};

/** The next run overwrites the suite's log. */
const saveLog = ({ name }: Suite, at: string, directory: string): string => {
  const failures = join(directory, 'failures');
  const [log, saved] = [logFileOf(directory, name), logFileOf(failures, `${name}-${at.replaceAll(/\D/g, '')}`)];
  mkdirSync(failures, { recursive: true });
  if (existsSync(log)) copyFileSync(log, saved);
  return saved;
};

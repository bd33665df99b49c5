import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { Suite } from './suite.ts';

/** One finished run of a suite in `npm run test:all`. */
export interface Run {
  readonly suite: string;
  readonly digest: string;
  readonly result: 'passed' | 'failed';
  readonly at: string;
  readonly seconds: number;
  /** For a failure: where its output was saved. */
  readonly log?: string;
}

/** A suite that fails now and then would pass a single repetition, whether its cause was fixed or not. */
export const PASSES_AFTER_FAILURE = 10;

/** One line of JSON for each run, oldest first. A line that a crash has cut off counts as no run. */
export const readHistory = (file: string): Run[] => {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines.filter((line) => line.endsWith('}')).map((line) => JSON.parse(line) as Run);
};

export const appendRun = (file: string, run: Run): void => {
  const isCutOff = existsSync(file) && /[^\n]$/.test(readFileSync(file, 'utf8'));
  appendFileSync(file, `${isCutOff ? '\n' : ''}${JSON.stringify(run)}\n`);
};

/** How often the suite must still pass: once on the files with this digest, and ten times since its last failure. */
export const passesDue = ({ name, isStatic }: Suite, digest: string, history: readonly Run[]): number => {
  const runs = history.filter(({ suite }) => suite === name);
  const lastFailure = runs.findLastIndex(({ result }) => result === 'failed');
  const passes = runs.slice(lastFailure + 1);
  const onTheseFiles = passes.some((run) => run.digest === digest) ? 0 : 1;
  return lastFailure < 0 || isStatic ? onTheseFiles : Math.max(onTheseFiles, PASSES_AFTER_FAILURE - passes.length);
};

/** The suite's last run, if it failed and nothing that it tests has changed since. */
export const unfixedFailure = ({ name }: Suite, digest: string, history: readonly Run[]): Run | undefined => {
  const last = history.findLast(({ suite }) => suite === name);
  return last?.result === 'failed' && last.digest === digest ? last : undefined;
};

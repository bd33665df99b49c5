import type { Run } from './history.ts';
import { isFailure, type Outcome } from './run-suite.ts';

/** A table of the outcomes, and alone on the last line their count: `9 passed, 1 failed, 2 skipped`. */
export const summary = (outcomes: readonly Outcome[]): string => {
  const width = Math.max('SUITE'.length, ...outcomes.map(({ suite }) => suite.length));
  const row = (suite: string, result: string, seconds: string, waited: string, why = ''): string =>
    `${suite.padEnd(width)}  ${result.padEnd(7)}  ${seconds.padStart(7)}  ${waited.padStart(6)}  ${why}`.trimEnd();
  const rows = outcomes.map(({ suite, result, seconds, waitedSeconds, why }) =>
    row(
      suite,
      isFailure(result) ? result.toUpperCase() : result,
      String(seconds),
      waitedSeconds?.toFixed(1) ?? '',
      why,
    ),
  );
  const count = (wanted: Outcome['result']): number => outcomes.filter(({ result }) => result === wanted).length;
  const rarer = (['void', 'skipped', 'stopped'] as const).filter((result) => count(result) > 0);
  const counts = (['passed', 'failed', ...rarer] as const).map((result) => `${count(result)} ${result}`);
  return [row('SUITE', 'RESULT', 'SECONDS', 'WAITED'), ...rows, '', counts.join(', ')].join('\n');
};

/** Every failed and void run in the history, also those that were fixed since. */
export const failuresOnRecord = (history: readonly Run[]): string[] => {
  const failures = history.filter(({ result }) => isFailure(result));
  const lines = failures.map(({ suite, result, at, log }) => `- ${suite}, ${result} at ${at}: ${log}`);
  return lines.length === 0 ? [] : ['On record:', ...lines];
};

/** Vitest marks a failure with `FAIL`, the fault matrix and the suites with `FAILED`. The details follow below it. */
const FAILURE = /\bFAIL(?:ED)?\b/u;
const DETAIL_LINES = 30;
const MOST_LINES = 120;
/** A CI service may drop a long line altogether. */
const MOST_COLUMNS = 400;

/** The failures in the log of a suite, or its end if it marks none. */
export const whatFailed = (log: readonly string[]): string[] => {
  const marks = log.flatMap((line, index) => (FAILURE.test(line) ? [index] : []));
  if (marks.length === 0) return log.slice(-DETAIL_LINES);
  const isDetail = (index: number): boolean => marks.some((mark) => mark <= index && index <= mark + DETAIL_LINES);
  const details = log.filter((line, index) => line.trim() !== '' && isDetail(index));
  return details.slice(0, MOST_LINES).map((line) => line.slice(0, MOST_COLUMNS));
};

/** A line of Vitest's report, except for end-to-end suites: ` ✓ |unit| test/unit/a.spec.ts (3 tests) 1234ms`. */
const OF_VITEST = /^ [✓❯×] +(?:\|?\w+\|? +)?(?!test\/e2e)(?<suite>\S+\.spec\.ts) \(.*\) (?<ms>\d+)ms$/u;
/** A suite of `test/e2e/run.ts`: `end to end, tour: passed in 123 s, with 45 s of processor time`. */
const OF_E2E = /^(?<suite>end to end, [\w-]+): \w+ in (?<seconds>\d+) s,/u;

/** One line for each suite in the logs, slowest first. */
export const durations = (log: readonly string[]): string[] =>
  log
    .flatMap((line) => {
      const { suite, ms, seconds } = (OF_VITEST.exec(line) ?? OF_E2E.exec(line))?.groups ?? {};
      return suite === undefined ? [] : [{ suite, seconds: Number(seconds ?? Number(ms) / 1000) }];
    })
    .toSorted((one, other) => other.seconds - one.seconds)
    .map(({ suite, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${suite}`);

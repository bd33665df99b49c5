import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { buildWhenStale, PROJECT } from './machine/build.ts';
import { requestOf } from './runner/arguments.ts';
import { digestsOf, readProject } from './runner/digest.ts';
import { evaluate, repeatIfVoid } from './runner/failure.ts';
import { readHistory, type Run } from './runner/history.ts';
import { leftOut } from './runner/left-out.ts';
import { logFileOf, readLog, saveLog } from './runner/logs.ts';
import { measureLoad } from './runner/machine-load.ts';
import { dueSuites, plannedMinutes, planTable } from './runner/plan.ts';
import { prepareFor } from './runner/prepare.ts';
import { Progress } from './runner/progress.ts';
import { releaseOf } from './runner/release.ts';
import { durations, failuresOnRecord, summary, whatFailed } from './runner/report.ts';
import { runAll } from './runner/run-all.ts';
import { historyFileIn, runOnRecord } from './runner/run-on-record.ts';
import { isFailure, runSuite, type Outcome } from './runner/run-suite.ts';
import { runsEverything, TIER } from './runner/selection.ts';
import { isInSlice, type Suite } from './runner/suite.ts';

/*
 * `npm test`, `npm run test:ci` and `npm run test:all`, each with `-- [--load PERCENT] [--plan] [PART or SUITE…]`. Exits with 0 only
 * when nothing has failed. What a machine cannot run is skipped with the reason; in `test:all`, or with CI set, it has failed.
 */
const EXIT_USAGE = 64;
const EXIT_INTERRUPTED = 130;
const RESULTS = join(PROJECT, 'test-results');

const orUsageError = <Value>(read: () => Value): Value => {
  try {
    return read();
  } catch (failure) {
    process.stderr.write(`${failure instanceof Error ? failure.message : String(failure)}\n`);
    return process.exit(EXIT_USAGE);
  }
};
const { suites, load, onlyPlan } = orUsageError(() => requestOf(TIER, process.argv.slice(2)));
const history = (): Run[] => readHistory(historyFileIn(RESULTS));
/** Only a release has a history and slices: CI must give the same result on every commit with the same files. */
const release = runsEverything ? orUsageError(() => releaseOf(history())) : null;
const cores = (availableParallelism() * load) / 100;

if (release || onlyPlan) {
  const due = release ? orUsageError(() => dueSuites(suites, readProject(PROJECT), release, history())) : suites;
  const outside = release ? suites.filter((suite) => !isInSlice(suite, release.slice)).length : 0;
  const lines = [
    ...(onlyPlan ? planTable(due) : []),
    ...(release ? [`Slice of the sweeps: ${release.slice}. Suites of other slices: ${outside}.`] : []),
    `Suites due: ${due.length} of ${suites.length}. Planned minutes at ${load} % of ${availableParallelism()} cores: ${await plannedMinutes(due, cores)}.`,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  if (onlyPlan) process.exit(0);
}

const measured = measureLoad();

// An old build proves nothing about these sources.
if ((await buildWhenStale()) !== 0) process.exit(1);

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());

const progress = new Progress(suites.length);
const show = (line: string): void => progress.show(line);
const logOf = (suite: string): string[] => readLog(logFileOf(RESULTS, suite));

mkdirSync(RESULTS, { recursive: true });
if (!runsEverything) for (const { name } of suites) rmSync(logFileOf(RESULTS, name), { force: true });
show(`The output of each suite goes to ${RESULTS}.`);

const runOnce = async (suite: Suite, slice: string): Promise<Outcome> => {
  if (!stop.signal.aborted) progress.started(suite);
  const onLine = suites.length === 1 ? show : (line: string): void => progress.printed(suite, line);
  const ended = await runSuite(suite, { logFile: logFileOf(RESULTS, suite.name), slice, onLine, stop: stop.signal });
  const outcome = evaluate(suite, ended, logOf(suite.name));
  progress.ran(suite, outcome);
  return isFailure(outcome.result) ? { ...outcome, log: saveLog(RESULTS, suite.name) } : outcome;
};

const runAsRequired = (suite: Suite): Promise<Outcome> =>
  release
    ? runOnRecord(suite, {
        directory: RESULTS,
        digests: () => digestsOf(suite, readProject(PROJECT)),
        release,
        run: runOnce,
      })
    : repeatIfVoid(() => runOnce(suite, 'all'));

const obstacles = prepareFor(TIER, suites, show);
const outcomes = await runAll(suites, {
  obstacles,
  cores,
  // What a suite needs is only an estimate, and up to three times too low on a slow machine.
  isTooBusy: () => runsEverything && measured.percent() > load,
  nothingMayBeSkipped: runsEverything || Boolean(process.env['CI']),
  run: (suite) => runAsRequired(suite).finally(() => progress.ended()),
});
progress[Symbol.dispose]();

const slowest = durations(suites.flatMap(({ name }) => logOf(name)));
writeFileSync(join(RESULTS, 'durations.txt'), [summary(outcomes), '', ...slowest, ''].join('\n'));

show(`\nAfter ${measured.describe()}:\n${summary(outcomes)}`);
const closing = runsEverything
  ? [...failuresOnRecord(history()), 'A release also needs ".ci/run" on its last commit.']
  : leftOut(TIER, await obstacles.tools);
if (closing.length > 0) show(['', ...closing].join('\n'));
// Last, because a CI service may keep no more than the end of the output.
for (const { suite } of outcomes.filter(({ result }) => isFailure(result)))
  if (logOf(suite).length > 0) show([`\n── what failed in ${suite}`, ...whatFailed(logOf(suite))].join('\n'));

const hasPassed = outcomes.every(({ result }) => result === 'passed' || result === 'skipped');
process.exitCode = stop.signal.aborted ? EXIT_INTERRUPTED : Number(!hasPassed);

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { buildWhenStale, PROJECT } from './machine/build.ts';
import { requestOf, type Request } from './runner/arguments.ts';
import { digestOf, readProject } from './runner/digest.ts';
import { readHistory } from './runner/history.ts';
import { leftOut } from './runner/left-out.ts';
import { measureLoad } from './runner/machine-load.ts';
import { prepareFor } from './runner/prepare.ts';
import { Progress } from './runner/progress.ts';
import { durations, failuresOnRecord, summary, whatFailed } from './runner/report.ts';
import { runAll } from './runner/run-all.ts';
import { historyFileIn, runOnRecord } from './runner/run-on-record.ts';
import { logFileOf, runSuite, type Outcome } from './runner/run-suite.ts';
import { runsEverything, TIER } from './runner/selection.ts';
import type { Suite } from './runner/suite.ts';

/*
 * `npm test`, `npm run test:ci` and `npm run test:all`, each with `-- [--load PERCENT] [PART or SUITE…]`. Exits with 0 only when
 * nothing has failed. What a machine cannot run is skipped with the reason; in `test:all`, or with CI set, it has failed.
 */
const EXIT_USAGE = 64;
const EXIT_INTERRUPTED = 130;
const RESULTS = join(PROJECT, 'test-results');

const readRequest = (): Request => {
  try {
    // The history needs git. If that refuses, say so before the build.
    if (runsEverything) readProject(PROJECT);
    return requestOf(TIER, process.argv.slice(2));
  } catch (failure) {
    process.stderr.write(`${failure instanceof Error ? failure.message : String(failure)}\n`);
    return process.exit(EXIT_USAGE);
  }
};
const { suites, names, load } = readRequest();
const measured = measureLoad();

// An old build proves nothing about these sources.
if ((await buildWhenStale()) !== 0) process.exit(1);

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());

const progress = new Progress(suites.length);
const show = (line: string): void => progress.show(line);
const logOf = (suite: string): string[] =>
  existsSync(logFileOf(RESULTS, suite)) ? readFileSync(logFileOf(RESULTS, suite), 'utf8').split('\n') : [];

mkdirSync(RESULTS, { recursive: true });
if (!runsEverything) for (const { name } of suites) rmSync(logFileOf(RESULTS, name), { force: true });
show(`The output of each suite goes to ${RESULTS}.`);

const runOnce = async (suite: Suite): Promise<Outcome> => {
  if (!stop.signal.aborted) progress.started(suite);
  const onLine = suites.length === 1 ? show : (line: string): void => progress.printed(suite, line);
  const outcome = await runSuite(suite, { logFile: logFileOf(RESULTS, suite.name), onLine, stop: stop.signal });
  progress.ran(suite, outcome);
  return outcome;
};

const runAsRequired = (suite: Suite): Promise<Outcome> =>
  runOnRecord(suite, {
    directory: RESULTS,
    digest: () => digestOf(suite, readProject(PROJECT)),
    isNamed: () => names.includes(suite.name),
    run: runOnce,
  });

const obstacles = prepareFor(TIER, suites, show);
const outcomes = await runAll(suites, {
  obstacles,
  cores: (availableParallelism() * load) / 100,
  // What a suite needs is only an estimate, and up to three times too low on a slow machine.
  isTooBusy: () => runsEverything && measured.percent() > load,
  nothingMayBeSkipped: runsEverything || Boolean(process.env['CI']),
  run: (suite) => (runsEverything ? runAsRequired(suite) : runOnce(suite)).finally(() => progress.ended()),
});
progress[Symbol.dispose]();

const slowest = durations(suites.flatMap(({ name }) => logOf(name)));
writeFileSync(join(RESULTS, 'durations.txt'), [summary(outcomes), '', ...slowest, ''].join('\n'));

for (const { suite } of outcomes.filter(({ result }) => result === 'failed'))
  if (logOf(suite).length > 0) show([`\n── what failed in ${suite}`, ...whatFailed(logOf(suite))].join('\n'));
show(`\nAfter ${measured.describe()}:\n${summary(outcomes)}`);
const closing = runsEverything
  ? failuresOnRecord(readHistory(historyFileIn(RESULTS)))
  : leftOut(TIER, await obstacles.tools);
if (closing.length > 0) show(['', ...closing].join('\n'));

const hasPassed = outcomes.every(({ result }) => result === 'passed' || result === 'skipped');
process.exitCode = stop.signal.aborted ? EXIT_INTERRUPTED : Number(!hasPassed);

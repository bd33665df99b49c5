import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from './machine/build.ts';
import { durationsIn, durationTable, type Duration } from './runner/durations.ts';
import { takeOrphansDown } from './runner/orphan-labs.ts';
import { outcomeLine, summary } from './runner/outcome.ts';
import { allParts, choose } from './runner/parts.ts';
import { prepareFor } from './runner/prepare.ts';
import { runAll } from './runner/run-all.ts';
import { runPart } from './runner/run-part.ts';
import { whatFailed } from './runner/what-failed.ts';

/*
 * `npm test [-- PART…]`: installs what is missing, runs every part or those named, and exits with 0 only when none has failed.
 * What a machine cannot run is skipped with the reason; with CI set it has failed.
 */
const EXIT_USAGE = 64;
const EXIT_INTERRUPTED = 130;
const SLOWEST = 20;
const LOGS = join(PROJECT, 'test-results');

const show = (line: string): void => void process.stdout.write(`${line}\n`);
const choice = choose(allParts(), process.argv.slice(2));
if ('unknown' in choice) {
  const names = allParts().map(({ name }) => name);
  process.stderr.write(`no part ${choice.unknown.join(', ')}; there are ${names.join(', ')}\n`);
  process.exit(EXIT_USAGE);
}

/** Shown at the very end. */
const failures: string[] = [];
const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());

const { parts } = choice;
const obstacles = prepareFor(parts, show);
const runsBeside = parts.some(({ aside }) => !aside);
/** Of all parts, for the file that is kept. */
const suites: Duration[] = [];
const outcomes = await runAll(parts, {
  obstacles,
  nothingMayBeSkipped: Boolean(process.env['CI']),
  stop: stop.signal,
  run: async (part) => {
    // The output of a part that runs beside another one is shown as a whole at its end.
    const lines: string[] = [];
    const showPart = part.aside && runsBeside ? (line: string): void => void lines.push(line) : show;
    showPart(`── ${part.name}`);
    const outcome = await runPart(part, { show: showPart, logs: LOGS, stop: stop.signal });
    for (const line of lines) show(line);
    const log = readFileSync(join(LOGS, `${part.name}.log`), 'utf8')
      .trimEnd()
      .split('\n');
    suites.push(...durationsIn(log));
    if (outcome.result === 'failed') failures.push(`── what failed in ${part.name}`, ...whatFailed(log), '');
    return outcome;
  },
  onOutcome: (outcome) => show(`── ${outcomeLine(outcome)}\n`),
});
if (parts.some(({ needs }) => needs.includes('lab')) && !(await obstacles).has('lab')) await takeOrphansDown(show);
const slowest = suites.toSorted((one, other) => other.seconds - one.seconds);
mkdirSync(LOGS, { recursive: true });
writeFileSync(join(LOGS, 'durations.txt'), `${summary(outcomes)}\n\n${durationTable(slowest)}\n`);
show(
  `── the slowest suites; all of them: ${join(LOGS, 'durations.txt')}\n${durationTable(slowest.slice(0, SLOWEST))}\n`,
);
for (const line of failures) show(line);
show(summary(outcomes));
const failed = outcomes.some(({ result }) => result === 'failed');
process.exitCode = stop.signal.aborted ? EXIT_INTERRUPTED : failed ? 1 : 0;

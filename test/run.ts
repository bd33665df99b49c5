import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from './machine/build.ts';
import { isRoot } from './machine/tools.ts';
import { takeOrphansDown } from './runner/orphan-labs.ts';
import { allParts, choose } from './runner/parts.ts';
import { prepareFor } from './runner/prepare.ts';
import { durations, summary, whatFailed } from './runner/report.ts';
import { runAll } from './runner/run-all.ts';
import { runPart } from './runner/run-part.ts';

/*
 * `npm test [-- PART…]`: installs what is missing, runs every part or those named, and exits with 0 only when none has failed.
 * What a machine cannot run is skipped with the reason; with CI set it has failed.
 */
const EXIT_USAGE = 64;
const EXIT_INTERRUPTED = 130;
const LOGS = join(PROJECT, 'test-results');

const show = (line: string): void => void process.stdout.write(`${line}\n`);
const logFileOf = (part: string): string => join(LOGS, `${part}.log`);
const logOf = (part: string): string[] =>
  existsSync(logFileOf(part)) ? readFileSync(logFileOf(part), 'utf8').split('\n') : [];

const named = process.argv.slice(2);
const choice = choose(allParts(), named);
if ('unknown' in choice) {
  const names = allParts().map(({ name }) => name);
  process.stderr.write(`no part ${choice.unknown.join(', ')}; there are ${names.join(', ')}\n`);
  process.exit(EXIT_USAGE);
}
const { parts } = choice;

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stop.abort());

mkdirSync(LOGS, { recursive: true });
for (const { name } of parts) rmSync(logFileOf(name), { force: true });
show(`The output of each part goes to ${LOGS}.`);

const preparing = prepareFor(parts, show);
const outcomes = await runAll(parts, {
  obstacles: preparing,
  nothingMayBeSkipped: Boolean(process.env['CI']),
  run: async (part) => {
    show(`── ${part.name}`);
    const isShown = named.length === 1;
    const outcome = await runPart(part, { logFile: logFileOf(part.name), isShown, stop: stop.signal });
    show(`── ${part.name}: ${outcome.result} in ${outcome.seconds} s`);
    return outcome;
  },
});
const obstacles = await preparing;
if (parts.some(({ needs }) => needs.includes('lab')) && !obstacles.has('lab')) await takeOrphansDown(show);

const suites = durations(parts.flatMap(({ name }) => logOf(name)));
writeFileSync(join(LOGS, 'durations.txt'), [summary(outcomes), '', ...suites, ''].join('\n'));

const failed = outcomes.filter(({ result }) => result === 'failed');
for (const { part } of failed.filter((outcome) => existsSync(logFileOf(outcome.part))))
  show([`\n── what failed in ${logFileOf(part)}`, ...whatFailed(logOf(part))].join('\n'));
if (!isRoot && parts.some(({ needs }) => needs.includes('tools')))
  show('\nA few tests of scripts over SSH run only as root.');
if (obstacles.has('tools')) show(`\nSome tests could not run. ${obstacles.get('tools')}`);
show(`\nAfter ${Math.round(process.uptime())} s:\n${summary(outcomes)}`);
process.exitCode = stop.signal.aborted ? EXIT_INTERRUPTED : Math.min(failed.length, 1);

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { buildWhenStale, COMPILE_CACHE } from '../machine/build.ts';
import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import { inSlice } from '../runner/slice.ts';
import { ProjectCopy } from './copy.ts';
import { runInLab } from './lab-tests.ts';
import { QuickTests } from './quick-tests.ts';
import { isCatch, isFailedAssertion, withTitles, type Result } from './results.ts';
import { furtherTrials, storedTrials, type Trial } from './trials.ts';

/*
 * Shows that tests fail when the code is wrong. Works in a copy of the project, and exits with 1 unless every mutation is caught.
 *
 *   npm run mutations -- [--quick] [WORD…]      the mutations in test/promises, each against the proofs of its own promise.
 *   npm run mutations -- --lab [WORD…]          `--quick` leaves out those that need a lab, and `--lab` the others. Words select by
 *                                               the printed name, and UMPIRE_SLICE among those that need a lab.
 *   npm run mutations -- --file F.json [SPEC…]  further ones, [{ what, file, from, to, tests? }], against these unit and feature
 *                                               tests, or else the related ones.
 */
const { values: flags, positionals: words } = parseArgs({
  options: { quick: { type: 'boolean' }, lab: { type: 'boolean' }, file: { type: 'string' } },
  allowPositionals: true,
});

const say = (line: string): void => void process.stdout.write(`${line}\n`);
const firstLineOf = (text: string): string => stripVTControlCharacters(text).split('\n', 1).join('').slice(0, 120);

const isNamed = ({ name }: Trial): boolean =>
  words.length === 0 || words.some((word) => name.toLowerCase().includes(word.toLowerCase()));

const wanted = (all: readonly Trial[]): Trial[] => [
  ...(flags.lab ? [] : all.filter(({ inLab }) => !inLab)),
  ...(flags.quick ? [] : inSlice(all.filter(({ inLab }) => inLab))),
];

const trials =
  flags.file === undefined
    ? wanted(storedTrials(Object.values(PROMISES_BY_SUBJECT).flat()).filter(isNamed))
    : furtherTrials(JSON.parse(readFileSync(resolve(process.env['INIT_CWD'] ?? '', flags.file), 'utf8')), words);
if (trials.length === 0) {
  process.stderr.write('no mutation matches\n');
  process.exit(64);
}
if ((await buildWhenStale()) !== 0) process.exit(1);
process.env['NODE_COMPILE_CACHE'] = COMPILE_CACHE;

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const stop = new AbortController();
const stopAtSignals = (): void => {
  for (const signal of SIGNALS) process.removeAllListeners(signal).on(signal, () => stop.abort());
};

/** What the tests of a trial say about its mutation. Failures of other tests in a lab do not count as catches. */
const resultsOf = async (trial: Trial, copy: ProjectCopy, quick: QuickTests): Promise<Result[]> => {
  const { mutation, groups, inLab } = trial;
  using _ = copy.apply(mutation);
  if (inLab) {
    copy.bundle();
    const isProof = ({ title }: Result): boolean => groups.flat().some(({ titles }) => titles?.test(title));
    return (await runInLab(copy, inLab, stop.signal)).map((one) => (isProof(one) ? one : { ...one, title: '' }));
  }
  const results: Result[] = [];
  quick.reload(mutation.file);
  const runGroups = async (): Promise<void> => {
    for (const group of groups)
      if (!results.some(isCatch) && !stop.signal.aborted)
        results.push(...(await quick.run(group, { endsAtCatch: true })));
  };
  await runGroups();
  if (!results.some(isCatch) && !stop.signal.aborted) {
    // The proof may start the service or the command as a process.
    copy.bundle();
    results.length = 0;
    await runGroups();
  }
  quick.reload(mutation.file);
  return results;
};

const howFailed = ({ file, title, failure }: Result): string => `${file}, "${title}": ${firstLineOf(failure ?? '')}`;

const whyMissed = (results: readonly Result[]): string => {
  const failed = results.find(({ failure }) => failure !== null);
  if (failed) return `none of its tests notices it, only ${howFailed(failed)}`;
  return results.length === 0 ? 'no test found' : `${results.length} tests pass`;
};

/** @returns the test that failed for each mutation that was caught */
const tryAll = async (copy: ProjectCopy, quick: QuickTests): Promise<Map<Trial, Result>> => {
  const catches = new Map<Trial, Result>();
  for (const trial of trials) {
    const results = await resultsOf(trial, copy, quick).catch((thrown: unknown) => String(thrown));
    if (stop.signal.aborted) break;
    if (typeof results === 'string') {
      say(`INVALID  ${trial.name} (${firstLineOf(results)})`);
      continue;
    }
    const caught = results.find(isCatch);
    if (caught) catches.set(trial, caught);
    const how = isFailedAssertion(caught?.failure ?? '') ? '' : 'by a timeout in ';
    say(
      caught ? `caught   ${trial.name} (${how}${howFailed(caught)})` : `MISSED   ${trial.name} (${whyMissed(results)})`,
    );
  }
  return catches;
};

/** Runs these tests without a mutation. The quick ones share one run, because loading the service takes longer than most of them. */
const rerun = async (catches: Map<Trial, Result>, copy: ProjectCopy, quick: QuickTests): Promise<Result[]> => {
  const quickOnes = [...catches].flatMap(([{ inLab }, result]) => (inLab ? [] : result));
  const selections = [...Map.groupBy(quickOnes, ({ file }) => file)].map(([file, inFile]) => ({
    file,
    titles: withTitles(inFile.map(({ title }) => title)),
  }));
  const results = stop.signal.aborted ? [] : await quick.run(selections, { endsAtCatch: false });
  for (const { inLab } of catches.keys())
    if (inLab && !stop.signal.aborted) results.push(...(await runInLab(copy, inLab, stop.signal)));
  return results;
};

const main = async (): Promise<number> => {
  stopAtSignals();
  const copy = new ProjectCopy();
  process.on('exit', () => copy.remove());
  copy.fill();
  await using quick = await QuickTests.start(copy);
  // Vitest has added handlers that would exit at once, and leave its databases behind.
  stopAtSignals();
  stop.signal.addEventListener('abort', () => quick.cancel());
  const catches = await tryAll(copy, quick);
  const unmutated = await rerun(catches, copy, quick);
  if (stop.signal.aborted) return 130;
  for (const [trial, { file, title }] of catches) {
    const same = unmutated.filter((result) => result.file === file && result.title === title);
    if (same.length > 0 && same.every(({ failure }) => failure === null)) continue;
    catches.delete(trial);
    say(`INVALID  ${trial.name} (${file} does not pass without the mutation either)`);
  }
  say(`${catches.size} of ${trials.length} mutations caught, each by a test that passes without it`);
  return catches.size === trials.length ? 0 : 1;
};

process.exit(await main());

import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { labObstacle } from '../lab/lab.ts';
import { PROJECT } from '../machine/build.ts';
import { ChaosLab } from './chaos-lab.ts';
import { hasFailed, lineOf, summaryOf, type Result } from './results.ts';
import { RoundQueue } from './round-queue.ts';
import { nameOfShape, roundOf, type Round } from './round.ts';

/* `npm run chaos -- …`: see README.md. After Ctrl-C the running rounds finish first. */
const positive = (text: string): number => {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be a positive whole number.');
  return Number(text);
};

const flags = new Command('chaos')
  .description(
    'Injects random faults into operations on real daemons, splits the cluster, and looks for a split brain.',
  )
  .option(
    '--seed <numbers...>',
    'of the first round; the next round has the next number',
    (text, seeds: number[] | undefined) => [...(seeds ?? []), positive(text)],
  )
  .option('--rounds <number>', 'for each seed', positive, 1)
  .option('--labs <number>', 'that run side by side', positive, 1)
  .option('--out <directory>', 'for results.jsonl and the evidence', join(PROJECT, 'test-results', 'chaos'))
  .option('--summary', 'runs nothing, and summarises results.jsonl; the last line of a seed counts')
  .parse()
  .opts<{ seed?: number[]; rounds: number; labs: number; out: string; summary?: boolean }>();

const say = (line: string): void => void process.stdout.write(`${line}\n`);
const file = resolve(flags.out, 'results.jsonl');

if (flags.summary) {
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  const stored = lines.map((line) => JSON.parse(line) as Result);
  say(summaryOf([...new Map(stored.map((result) => [result.seed, result])).values()]));
  process.exit(0);
}

const obstacle = labObstacle();
if (obstacle !== null) {
  say(`chaos run skipped: ${obstacle}`);
  // In CI a skipped suite counts as failed.
  process.exit(process.env['CI'] ? 1 : 0);
}

const stop = new AbortController();
// Any other signal ends this process at once, and the watchers take the labs down.
process.on('SIGINT', () => stop.abort());
stop.signal.addEventListener('abort', () => say('stopping when the running rounds have ended'));

const firstSeeds = flags.seed ?? [1 + Math.floor(Math.random() * 1_000_000)];
const rounds = firstSeeds.flatMap((seed) => Array.from({ length: flags.rounds }, (_, index) => roundOf(seed + index)));
const queue = new RoundQueue(rounds);
const results: Result[] = [];

const record = (result: Result): void => {
  results.push(result);
  appendFileSync(file, `${JSON.stringify(result)}\n`);
  say(`${results.length}/${rounds.length}  ${lineOf(result)}`);
};

/** Runs rounds of one shape. After a broken round the lab is replaced, because it may be the cause. */
const runLab = async (name: string, first: Round): Promise<void> => {
  let round: Round | undefined = first;
  try {
    await using lab = await ChaosLab.up(name, first.shape, resolve(flags.out));
    while (round && !stop.signal.aborted) {
      const result = await lab.run(round);
      record(result);
      round = result.verdict === 'broken' ? undefined : queue.next(name);
    }
  } catch (thrown) {
    if (!round) throw thrown;
    if (stop.signal.aborted) return say(String(thrown));
    const { seed, shape, operation } = round;
    const nothing = { faults: [], quorate: [], withoutQuorumMs: 0, actions: [], seconds: 0, phases: {} };
    record({ seed, shape: nameOfShape(shape), operation, ...nothing, verdict: 'broken', problems: [String(thrown)] });
  }
};

const runLabs = async (name: string): Promise<void> => {
  for (let first = queue.reassign(name); first && !stop.signal.aborted; first = queue.reassign(name))
    await runLab(name, first);
};

mkdirSync(flags.out, { recursive: true });
await Promise.all(
  Array.from({ length: flags.labs }, (_, index) => runLabs(`chaos${process.pid}l${index.toString(36)}`)),
);
say(`\n${summaryOf(results)}\nresults and evidence: ${resolve(flags.out)}`);
process.exitCode = stop.signal.aborted ? 130 : results.some(hasFailed) ? 1 : 0;

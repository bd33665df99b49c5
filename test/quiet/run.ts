import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { Lab, labObstacle } from '../lab/lab.ts';
import { PROJECT } from '../machine/build.ts';
import { releasedTree, type ReleasedVersion } from '../package/released-tree.ts';
import { labOptionsOf } from './fleet.ts';
import { SELECTIONS, type SelectionName } from './kinds.ts';
import { minutesOf, MOST_EVENTS, planOf, type Plan } from './plan.ts';
import type { RunRecord } from './record.ts';
import { scoreTableOf } from './score-table.ts';
import { isTrueRecord, scoresOf } from './score.ts';
import { tableOf } from './table.ts';
import { hasPassed, verdictsOf } from './verdict.ts';

/* `npm run quiet -- …`: see README.md. */
const PLAYER = new URL('./play.ts', import.meta.url).pathname;

const upTo =
  (most: number) =>
  (text: string): number => {
    if (/^[1-9]\d*$/.test(text) && Number(text) <= most) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 1 to ${most}.`);
  };

interface Flags {
  readonly seed?: number;
  readonly events?: number;
  readonly quick?: boolean;
  readonly record?: boolean;
  readonly release?: ReleasedVersion;
  readonly summary?: string;
}

const { all, quick, record } = SELECTIONS;
const flags = new Command('quiet')
  .description('Plays ordinary events and faults on real daemons, and checks Umpire’s messages and its record of them.')
  .option('--seed <number>', 'determines the events, their order and their durations', upTo(999_999_999))
  .option(
    '--events <number>',
    `by default ${all.events}, ${quick.events} with --quick and ${record.events} with --record`,
    upTo(MOST_EVENTS),
  )
  .option('--quick', 'only a few kinds of event, each of about three minutes at most')
  .addOption(new Option('--record', 'only the kinds that leave a trace in the record of a cluster').conflicts('quick'))
  .addOption(new Option('--release <version>', 'installs an earlier version instead of this one').choices(['1.1.0']))
  .option('--summary <file>', 'runs nothing, and checks the record.json of an earlier run')
  .parse()
  .opts<Flags>();

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** @returns whether the run has passed */
const summarise = (file: string): boolean => {
  const run = JSON.parse(readFileSync(file, 'utf8')) as RunRecord;
  const [verdicts, scores] = [verdictsOf(run, Date.now()), scoresOf(run)];
  say(`\n${tableOf(verdicts)}\n\n${scoreTableOf(scores)}`);
  return hasPassed(verdicts) && isTrueRecord(scores);
};

/** The mail server has to listen in the lab's network, so another process plays. @returns whether that came to its end */
const playInLab = async (plan: Plan, directory: string): Promise<boolean> => {
  const lab = await Lab.up({ name: `quiet${process.pid}`, ...labOptionsOf(plan) });
  try {
    const release = flags.release === undefined ? [] : [flags.release];
    const [program = '', ...args] = lab.inside([process.execPath, PLAYER, JSON.stringify(plan), directory, ...release]);
    const player = spawn(program, args, { stdio: 'inherit', env: { ...process.env, UMPIRE_LAB: lab.paths.lab } });
    await once(player, 'exit');
    say(`\nThe lab has used ${Math.round(await lab.processorSeconds())} s of processor time.`);
    return player.exitCode === 0;
  } finally {
    await lab.down();
  }
};

if (flags.summary !== undefined) process.exit(summarise(flags.summary) ? 0 : 1);

const obstacle = labObstacle();
if (obstacle !== null) {
  say(`quiet run skipped: ${obstacle}`);
  // In CI a skipped suite counts as failed.
  process.exit(process.env['CI'] ? 1 : 0);
}

const { seed = 1 + Math.floor(Math.random() * 1_000_000) } = flags;
const selection: SelectionName = (['quick', 'record'] as const).find((name) => flags[name]) ?? 'all';
const events = flags.events ?? SELECTIONS[selection].events;
const plan = planOf({ seed, events, selection });
const name = ['seed', seed, events, selection === 'all' ? [] : selection, flags.release ?? []].flat().join('-');
const directory = join(PROJECT, 'test-results', 'quiet', name);
// Building it needs the machine's network.
if (flags.release !== undefined) await releasedTree(flags.release);
rmSync(directory, { recursive: true, force: true });
mkdirSync(directory, { recursive: true });
say(`Seed ${seed}: ${events} events at ${plan.sites.length} sites, in about ${Math.ceil(minutesOf(plan))} minutes.`);
const isComplete = await playInLab(plan, directory);
const isClean = summarise(join(directory, 'record.json'));
say(`record and evidence: ${directory}`);
process.exitCode = isComplete && isClean ? 0 : 1;

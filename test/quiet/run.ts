import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { Lab, labObstacle } from '../lab/lab.ts';
import { PROJECT } from '../machine/build.ts';
import { SELECTIONS, type SelectionName } from './kinds.ts';
import { labOptionsOf } from './lab-fleet.ts';
import { minutesOf, MOST_EVENTS, planOf, type Plan } from './plan.ts';
import type { RunRecord } from './record.ts';
import { scoreTableOf } from './score-table.ts';
import { isTrueRecord, scoresOf } from './score.ts';
import { tableOf } from './table.ts';
import { MOST_SEEDS, upTo } from './whole-number.ts';
import { hasPassed, verdictsOf } from './verdict.ts';

/* `npm run quiet -- …`: see README.md. */
const PLAYER = new URL('./play.ts', import.meta.url).pathname;

interface Flags {
  readonly seed?: number;
  readonly events?: number;
  readonly quick?: boolean;
  readonly summary?: string;
}

const { all, quick } = SELECTIONS;
const flags = new Command('quiet')
  .description('Plays ordinary events and faults on real daemons, and checks Umpire’s messages and its record of them.')
  .option('--seed <number>', 'determines the events, their order and their durations', upTo(MOST_SEEDS))
  .option('--events <number>', `by default ${all.events}, and ${quick.events} with --quick`, upTo(MOST_EVENTS))
  .option('--quick', 'only a few kinds of event, each of about three minutes at most')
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
    const [program = '', ...args] = lab.inside([process.execPath, PLAYER, JSON.stringify(plan), directory]);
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
const selection: SelectionName = flags.quick ? 'quick' : 'all';
const events = flags.events ?? SELECTIONS[selection].events;
const plan = planOf({ seed, events, selection });
const name = ['seed', seed, events, selection === 'all' ? [] : selection].flat().join('-');
const directory = join(PROJECT, 'test-results', 'quiet', name);
rmSync(directory, { recursive: true, force: true });
mkdirSync(directory, { recursive: true });
say(`Seed ${seed}: ${events} events at ${plan.sites.length} sites, in about ${Math.ceil(minutesOf(plan))} minutes.`);
const isComplete = await playInLab(plan, directory);
const isClean = summarise(join(directory, 'record.json'));
say(`record and evidence: ${directory}`);
process.exitCode = isComplete && isClean ? 0 : 1;

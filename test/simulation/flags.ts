import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { KINDS, type KindName } from '../quiet/kinds.ts';
import { MOST_SEEDS, upTo } from '../quiet/whole-number.ts';
import { parsePlan } from './overlap/plan-text.ts';
import type { Plan } from './overlap/plan.ts';
import { isPlayable, MOST_SITES, type WantedKind } from './plans.ts';
import type { Noise } from './readings.ts';

/** `EX_USAGE` of sysexits.h. */
const WRONG_USAGE = 64;

export interface StoredPlan extends Plan {
  readonly name: string;
}

export interface Flags extends Pick<Noise, 'slow'>, Partial<Pick<Noise, 'failing'>> {
  readonly seed?: readonly number[];
  readonly plan?: readonly StoredPlan[];
  readonly singly?: true;
  readonly shorten: boolean;
  readonly at?: readonly string[];
  readonly kinds?: readonly WantedKind[];
  readonly events?: number;
  readonly sites?: number;
  readonly trace?: RegExp;
  readonly keep?: string;
}

const PLAYABLE = (Object.keys(KINDS) as KindName[]).filter(isPlayable);

const kindOf = (text: string): WantedKind => {
  const [name, seconds] = text.split('=');
  if (seconds !== undefined && !/^\d+$/.test(seconds))
    throw new InvalidArgumentError(`"${seconds}" must be a whole number of seconds.`);
  const kind = PLAYABLE.find((one) => one === name);
  if (!kind)
    throw new InvalidArgumentError(`There is no kind "${name}". These can be played:\n  ${PLAYABLE.join('\n  ')}`);
  return { kind, ...(seconds !== undefined && { seconds: Number(seconds) }) };
};

const shareOf = (text: string): number => {
  if (/^(0(\.\d+)?|1)$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a number from 0 to 1.');
};

const patternOf = (text: string): RegExp => {
  try {
    return new RegExp(text);
  } catch (thrown) {
    throw new InvalidArgumentError(`${(thrown as Error).message}.`);
  }
};

const planIn = (file: string): StoredPlan => {
  try {
    return { ...parsePlan(readFileSync(file, 'utf8')), name: basename(file, '.txt') };
  } catch (thrown) {
    throw new InvalidArgumentError(`${(thrown as Error).message}.`);
  }
};

/** Ends the process if they are wrong. */
export const readFlags = (): Flags => {
  const command = new Command('simulation')
    .description('Plays overlapping faults on simulated hosts, and checks Umpire’s messages and its record of them.')
    .option('--seed <numbers...>', 'each determines a whole run', (text, seeds: number[] | undefined) => [
      ...(seeds ?? []),
      upTo(MOST_SEEDS)(text),
    ])
    .option('--plan <files...>', 'plays stored plans', (file, plans: StoredPlan[] | undefined) => [
      ...(plans ?? []),
      planIn(file),
    ])
    .option('--no-shorten', 'does not search for the shortest plan that still fails')
    .option('--at <sites...>', 'plays only the faults of these sites, and those that hit all')
    .option('--singly', 'plays the plan of the quiet run instead: one event after another')
    .option('--kinds <A,B=SECONDS>', 'plays only these kinds of event, singly; SECONDS is how long one lasts', (text) =>
      text.split(',').map(kindOf),
    )
    .option('--events <number>', 'with --kinds; by default each kind once', upTo(10_000))
    .option('--sites <number>', 'with --kinds; by default one for each kind', upTo(MOST_SITES))
    .option('--slow <share>', 'the share of readings that take up to two seconds longer', shareOf, 0.1)
    .option('--failing <share>', 'the share of readings that fail (default: 0.03, and 0 singly)', shareOf)
    .option('--trace <pattern>', 'prints each reading and mail that matches', patternOf)
    .option('--keep <directory>', 'for the database of each seed')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : WRONG_USAGE))
    .parse();
  const flags = command.opts<Flags>();
  if (!flags.seed && !flags.plan) command.error('error: give --seed or --plan');
  if (flags.plan && (flags.singly ?? flags.kinds)) command.error('error: a stored plan cannot be played singly');
  if (!flags.kinds && (flags.events ?? flags.sites)) command.error('error: --events and --sites need --kinds');
  return flags;
};

import { parseArgs } from 'node:util';
import { COMMANDS, type Tier } from './selection.ts';
import { isCalled, type Suite } from './suite.ts';
import { suitesOf } from './suites.ts';

export interface Request {
  readonly suites: readonly Suite[];
  /** Per cent of the machine. */
  readonly load: number;
  /** Whether to print what would run, and run nothing. */
  readonly onlyPlan: boolean;
}

/** A long run leaves room, because real daemons miss their deadlines on a saturated machine. */
const LOAD: Readonly<Record<Tier, number>> = { quick: 100, ci: 100, all: 60 };

/** Reads `[--load PERCENT] [--plan] [PART or SUITE…]`. @throws with a sentence for the user */
export const requestOf = (tier: Tier, args: readonly string[]): Request => {
  const { values, positionals: names } = parse(tier, args);
  const load = Number(values.load ?? LOAD[tier]);
  if (!(load > 0 && load <= 100)) throw new Error('--load takes a number from 1 to 100.');
  const all = suitesOf(tier);
  const unknown = names.find((name) => !all.some((suite) => isCalled(suite, name)));
  if (unknown !== undefined) throw new Error(whereToFind(unknown, tier));
  const suites = all
    .filter((suite) => names.length === 0 || names.some((name) => isCalled(suite, name)))
    // A suite that is asked for by its own name runs in any slice.
    .map((suite) => (names.includes(suite.name) ? { ...suite, slices: undefined } : suite));
  return { suites, load, onlyPlan: values.plan };
};

const OPTIONS = { load: { type: 'string' }, plan: { type: 'boolean', default: false } } as const;

const parse = (tier: Tier, args: readonly string[]) => {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (cause) {
    throw new Error(`Usage: ${COMMANDS[tier]} -- [--load PERCENT] [--plan] [PART or SUITE…]`, { cause });
  }
};

const whereToFind = (name: string, tier: Tier): string => {
  const other = (['quick', 'ci', 'all'] as const).find((each) => suitesOf(each).some((suite) => isCalled(suite, name)));
  if (other) return `"${COMMANDS[tier]}" does not run ${name}. Use "${COMMANDS[other]} -- ${name}".`;
  return `There is no suite ${name}. "${COMMANDS[tier]} -- --plan" lists the suites that are due.`;
};

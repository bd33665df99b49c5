/** The three commands: `npm test`, `npm run test:ci` and `npm run test:all`. */
export type Tier = 'quick' | 'ci' | 'all';

export const COMMANDS: Readonly<Record<Tier, string>> = {
  quick: 'npm test',
  ci: 'npm run test:ci',
  all: 'npm run test:all',
};

const requested = process.env['UMPIRE_TESTS'];
export const TIER: Tier = requested === 'ci' || requested === 'all' ? requested : 'quick';

/**
 * Whether every test runs with all its repetitions. The other two commands leave out what is tagged `thorough` and repeat random
 * trials less often; they select the same tests every time.
 */
export const runsEverything = TIER === 'all';

/** Vitest's arguments for that selection. */
export const selectionOf = (tier: Tier): string[] => (tier === 'all' ? [] : ['--tags-filter=!thorough']);

/** How often a random trial is repeated. */
export const repeats = (all: number): number => (runsEverything ? all : Math.ceil(all / 10));

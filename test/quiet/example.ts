import type { State } from './budget.ts';
import type { Condition, Mail, NodeChange, RunRecord } from './record.ts';

/* A made-up run for the tests of the scoring. Times are in seconds. */

export const ACME = 'Acme Ltd';
export const BOTH = ['acme-1', 'acme-2'];
export const END = 1_000;

const STATES = {
  whole: { state: 'quorate', hasVote: true, needsVote: false },
  alone: { state: 'quorate', hasVote: true, needsVote: true },
  'no vote': { state: 'quorate', hasVote: false, needsVote: false },
  inquorate: { state: 'inquorate', hasVote: false, needsVote: true },
  down: { state: 'down', hasVote: false, needsVote: false },
} as const;

/** From each of these seconds on. Before the first, the node is whole. */
export type Life = Readonly<Record<number, keyof typeof STATES>>;

const changesIn = (life: Life): NodeChange[] =>
  Object.entries({ 0: 'whole' as const, ...life }).map(([at, name]) => ({ at: Number(at) * 1_000, ...STATES[name] }));

export const done = (state: State, hosts: string[], from: number, until: number): Condition => ({
  state,
  hosts,
  customers: [ACME],
  from: from * 1_000,
  until: until * 1_000,
  ...(state !== 'site-dark' && state !== 'line-away' && { isUnseen: true }),
});

export const runOf = (first: Life, second: Life, conditions: Condition[], mails: Mail[] = []): RunRecord => ({
  customers: [ACME],
  nodes: BOTH,
  arbiters: ['fra-2'],
  events: [
    { name: 'installation', customer: null, startedAt: -1, conditions: [] },
    { name: 'event', customer: ACME, startedAt: 0, conditions },
  ],
  mails,
  samples: { [ACME]: { until: END * 1_000, nodes: { 'acme-1': changesIn(first), 'acme-2': changesIn(second) } } },
  answers: {},
});

/** acme-1 returns first, and gets the vote 15 seconds later. */
export const POWER_CUT = runOf(
  { 100: 'down', 200: 'inquorate', 215: 'alone', 261: 'whole' },
  { 100: 'down', 260: 'inquorate', 261: 'whole' },
  [done('site-dark', BOTH, 100, 200), done('crashed', ['acme-1'], 100, 200), done('crashed', ['acme-2'], 100, 260)],
);

export const RESET = runOf({ 105: 'alone', 131: 'whole' }, { 100: 'down', 130: 'inquorate', 131: 'whole' }, [
  done('crashed', ['acme-2'], 100, 130),
]);

const UNPLUGGED: Life = { 110: 'inquorate', 178: 'whole' };
export const SWITCH_RESTART = runOf(UNPLUGGED, UNPLUGGED, [done('site-dark', BOTH, 100, 177)]);

const OFFLINE: Life = { 110: 'no vote', 160: 'whole' };
export const LINE_BREAK = runOf(OFFLINE, OFFLINE, [done('line-away', BOTH, 100, 159)]);

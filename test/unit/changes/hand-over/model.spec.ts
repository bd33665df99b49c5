import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import {
  changeOfAlgorithm,
  move,
  onProxmox,
  promotion,
  takeOver,
  withDeadNode,
  withStaleAddress,
} from './model/scenarios.ts';
import { explore, initial, type Verdict } from './model/search.ts';
import { FAULTS, keyOf, RULES, type Fault, type Scenario, type State } from './model/state.ts';

type Case = [name: string, scenario: Scenario];

/** A person or a restored backup multiplies the states, so they get searches of their own. */
const alone = (scenario: Scenario): Scenario => ({ ...scenario, without: [...scenario.without, 'person', 'restore'] });
const restored = (scenario: Scenario): Scenario => ({ ...scenario, without: [...scenario.without, 'person'] });
const only = (scenario: Scenario, ...faults: readonly Fault[]): Scenario => ({
  ...scenario,
  without: FAULTS.filter((fault) => !faults.includes(fault)),
});
const onBoth = (name: string, scenario: Scenario): Case[] => [
  [name, scenario],
  [`${name}, on Proxmox VE`, onProxmox(scenario)],
];

const expectSound = (name: string, scenario: Scenario): void => {
  const { broken, trace, states } = explore(scenario);
  console.log(`${states} states: ${name}`);
  expect(broken, trace.join('\n')).toBeNull();
};

describe('a hand-over never has two quorate partitions, can always finish, and leaves a survivor its vote (invariant 32)', () => {
  it.each<Case>([
    ...onBoth('a move of 2 nodes with 2 faults', restored(move(2, 2))),
    ...onBoth('a move of 2 nodes that a person takes over', move(2, 1)),
    ...onBoth('a move of 3 nodes with 1 fault', restored(move(3, 1))),
    ...onBoth('a promotion for 2 nodes with 2 faults', alone(promotion(2, 2))),
    ...onBoth('a move of 2 nodes that drop a dead one, with 2 faults', alone(withDeadNode(2))),
    ...onBoth('3 nodes going to lms with 1 fault', changeOfAlgorithm(3, 1, 'lms')),
    ...onBoth('3 nodes going to ffsplit with 1 fault', changeOfAlgorithm(3, 1, 'ffsplit')),
    ['4 nodes going to ffsplit with a cut link', only(changeOfAlgorithm(4, 1, 'ffsplit'), 'link')],
    ['a move of 2 nodes, one with a stale address', only(withStaleAddress(move(2, 2)), 'stale', 'link', 'power')],
    [
      'a promotion for 2 nodes, one with a stale address',
      only(withStaleAddress(promotion(2, 2)), 'stale', 'link', 'power'),
    ],
    ['a name that moves, while 2 nodes have its old address (invariant 26)', takeOver(2, 3)],
  ])('%s', expectSound, 600_000);

  it.each<Case>([
    ...onBoth('a move of 2 nodes with 3 faults', alone(move(2, 3))),
    ...onBoth('a move of 2 nodes with 2 faults, a person included', move(2, 2)),
    ...onBoth('a move of 3 nodes with 2 faults', alone(move(3, 2))),
    ...onBoth('a move of 2 nodes with 3 faults, a stale address included', alone(withStaleAddress(move(2, 3)))),
    ...onBoth('a move of 4 nodes with 1 fault', restored(move(4, 1))),
    ...onBoth('a promotion for 2 nodes with 2 faults, a restore included', restored(promotion(2, 2))),
    ...onBoth('3 nodes going to lms with 2 faults', alone(changeOfAlgorithm(3, 2, 'lms'))),
    ...onBoth('4 nodes going to ffsplit with 1 fault', changeOfAlgorithm(4, 1, 'ffsplit')),
  ])('%s', { tags: 'thorough', timeout: 3_600_000 }, expectSound);
});

it('the search tells states apart by each of their fields', () => {
  const OPPOSITES: Record<string, unknown> = { previous: 'next', next: 'previous', A: 'B', on: 'off', claim: 'hold' };
  const fresh = (): State => {
    const state = initial(move(2, 1));
    const order = { ...state.service.order, side: 'next' } as const;
    const service = { ...state.service, order, stored: { ...order }, sent: [{ ...order }] };
    return { ...state, service, person: { side: 'next', number: 1, held: 0 } };
  };
  const partsOf = (state: State) => {
    const { nodes, service, person } = state;
    const parts: unknown[] = [state, ...nodes, service, service.order, service.stored, ...service.sent, person];
    return parts as Record<string, unknown>[];
  };
  const other = (name: string, value: unknown): unknown => {
    if (value === null) return name === 'claim' ? 0 : 'A';
    if (Array.isArray(value)) return value.slice(1);
    if (typeof value === 'string') return OPPOSITES[value];
    return typeof value === 'number' ? value + 1 : !value;
  };
  for (const [index, part] of partsOf(fresh()).entries())
    for (const [name, value] of Object.entries(part)) {
      if (partsOf(fresh()).some((inner) => isDeepStrictEqual(inner, value))) continue;
      const changed = fresh();
      Object.assign(partsOf(changed)[index] ?? {}, { [name]: other(name, value) });
      expect(keyOf(changed), name).not.toBe(keyOf(fresh()));
    }
});

describe('the search finds what goes wrong without', () => {
  const pair = onProxmox(move(2, 2));
  const WITHOUT: Record<keyof typeof RULES, [Scenario, Verdict['broken']]> = {
    oneQnetdPerDatabase: [only({ ...pair, faults: 3 }, 'edit', 'power', 'link'), 'safe'],
    holdIsOnDisk: [only(pair, 'power', 'link'), 'safe'],
    noSelfRelease: [only(pair, 'link'), 'safe'],
    seesAllNodes: [only(pair, 'link'), 'safe'],
    freezesFirst: [only(pair, 'link'), 'safe'],
    waitsForAll: [only(pair, 'link'), 'safe'],
    storesFirst: [only({ ...pair, faults: 3 }, 'crash', 'power', 'link'), 'safe'],
    releasesStoredSide: [only(pair, 'undo', 'link'), 'safe'],
    refusesLowerNumbers: [only({ ...pair, faults: 3 }, 'undo', 'late', 'link'), 'safe'],
    refusesOtherClaims: [only(pair, 'person', 'link'), 'safe'],
    asksWhereDevicesAre: [only(pair, 'restore', 'link'), 'safe'],
    fileComesLast: [only({ ...pair, faults: 1 }, 'power'), 'survives'],
    strictReload: [only(changeOfAlgorithm(4, 1, 'ffsplit'), 'link'), 'safe'],
    deadNodesStayOff: [only(withDeadNode(1), 'link'), 'safe'],
    oldHostStaysOff: [only(takeOver(2, 1), 'link'), 'safe'],
  };

  it.each(Object.entries(WITHOUT))(
    '%s',
    (rule, [scenario, broken]) => expect(explore({ ...scenario, [rule]: false }).broken).toBe(broken),
    600_000,
  );

  it('oneQnetdPerDatabase, if a node has a stale address', () => {
    const scenario = only(withStaleAddress(pair), 'stale', 'link');
    expect(explore({ ...scenario, oneQnetdPerDatabase: false }).broken).toBe('safe');
  });
});

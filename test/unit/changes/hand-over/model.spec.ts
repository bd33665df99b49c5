import { describe, expect, it } from 'vitest';
import { changeOfAlgorithm, move, onProxmox, promotion, withDeadNode } from './model/scenarios.ts';
import { explore, type Verdict } from './model/search.ts';
import { RULES, type Scenario } from './model/state.ts';

type Case = [name: string, scenario: Scenario];

/** A person or a restored backup multiplies the states, so they get searches of their own. */
const alone = (scenario: Scenario): Scenario => ({ ...scenario, without: [...scenario.without, 'person', 'restore'] });
const restored = (scenario: Scenario): Scenario => ({ ...scenario, without: [...scenario.without, 'person'] });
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
  ])('%s', expectSound, 600_000);
});

describe('the search finds what goes wrong without', () => {
  const usual = alone(onProxmox(move(2, 2)));
  const WITHOUT: Record<keyof typeof RULES, [Scenario, Verdict['broken']]> = {
    oneQnetdPerDatabase: [{ ...usual, faults: 3 }, 'safe'],
    holdIsOnDisk: [usual, 'safe'],
    noSelfRelease: [usual, 'safe'],
    seesAllNodes: [usual, 'safe'],
    freezesFirst: [usual, 'safe'],
    waitsForAll: [usual, 'safe'],
    storesFirst: [{ ...usual, faults: 3 }, 'safe'],
    releasesStoredSide: [usual, 'safe'],
    refusesLowerNumbers: [{ ...usual, faults: 3 }, 'safe'],
    refusesOtherClaims: [move(2, 2), 'safe'],
    asksWhereDevicesAre: [restored(move(2, 2)), 'safe'],
    fileComesLast: [{ ...usual, faults: 1 }, 'survives'],
    strictReload: [alone(changeOfAlgorithm(4, 1, 'ffsplit')), 'safe'],
    deadNodesStayOff: [alone(withDeadNode(1)), 'safe'],
  };

  it.each(Object.entries(WITHOUT))(
    '%s',
    (rule, [scenario, broken]) => expect(explore({ ...scenario, [rule]: false }).broken).toBe(broken),
    600_000,
  );
});

import { describe, expect, it } from 'vitest';
import { faultsIn, isQuorate, RULES, START, stepsIn, type Hazard, type Rule, type State, type World } from './model.ts';

const keyOf = ({ nodes, ...rest }: State): string => [...nodes, rest].map((part) => Object.values(part).join()).join();

/** The shortest way to a state that is bad. */
const counterExample = (world: World, isBad: (state: State, world: World) => boolean): string[] | undefined => {
  const found = new Map<string, [State, string[]]>([[keyOf(START), [START, []]]]);
  for (const [state, trace] of found.values()) {
    if (isBad(state, world)) return trace;
    for (const [name, next] of [...stepsIn(state, world), ...faultsIn(state, world)]) {
      const key = keyOf(next);
      if (!found.has(key)) found.set(key, [next, [...trace, name]]);
    }
  }
  return undefined;
};

const without = (rule: Rule): Rule[] => RULES.filter((other) => other !== rule);

const isSplit = (state: State): boolean => !state.areJoined && isQuorate(state, 0) && isQuorate(state, 1);
const isOutdated = ({ nodes }: State): boolean => nodes.some(({ tookVoteOutdated }) => tookVoteOutdated);
const votesAfterRefusal = (state: State): boolean =>
  ([0, 1] as const).some((id) => state.nodes[id].wasRefused && isQuorate(state, id));

/** Without a further fault, some order of steps ends without quorum, although a node runs and reaches the arbiter. */
const isStuck = (state: State, world: World): boolean => {
  if (!state.nodes.some(({ isOn, reachesArbiter, stage }) => isOn && reachesArbiter && stage !== 'refused'))
    return false;
  // Every state that follows is examined by itself, and no step undoes another.
  return stepsIn(state, world).length === 0 && !isQuorate(state, 0) && !isQuorate(state, 1);
};

const AT_ONE_SITE: readonly Hazard[] = [
  'the link fails',
  'five minutes pass',
  'a node stops before it drops its note',
  'a node is restored with a note',
];
const WITH_A_PERSON: readonly Hazard[] = [...AT_ONE_SITE, 'a person runs a node alone'];
const WITH_OWN_CONNECTIONS: readonly Hazard[] = [...AT_ONE_SITE, 'each node has its own connection'];

describe('nodes that wait after a boot (invariant 47)', () => {
  it('never both have quorum, although a person runs one alone', () => {
    expect(counterExample({ rules: RULES, hazards: WITH_A_PERSON }, isSplit)).toBeUndefined();
  });

  it('take no vote with outdated data before the five minutes are over', () => {
    expect(counterExample({ rules: RULES, hazards: [] }, isOutdated)).toBeUndefined();
  });

  it('take no vote after they have met a lone node', () => {
    expect(counterExample({ rules: RULES, hazards: WITH_A_PERSON }, votesAfterRefusal)).toBeUndefined();
  });

  it.each([[WITH_A_PERSON], [WITH_OWN_CONNECTIONS]])('wait for ever only for a lone node: %j', (hazards) => {
    const isWrong = (state: State, world: World) => isStuck(state, world) || isSplit(state);
    expect(counterExample({ rules: RULES, hazards }, isWrong)).toBeUndefined();
  });

  it.each<[Rule, readonly Hazard[], (state: State) => boolean]>([
    ['wait after a boot', [], isOutdated],
    ['wait after a boot', WITH_A_PERSON, isSplit],
    ['the last node waits for the arbiter too', WITH_A_PERSON, isSplit],
    ['the arbiter answers without a break', WITH_A_PERSON, isSplit],
    ['a break stops the device again', WITH_A_PERSON, isSplit],
    ['a lone node is remembered across a reboot', WITH_A_PERSON, votesAfterRefusal],
  ])('need the rule "%s" (%#)', (rule, hazards, isBad) => {
    expect(counterExample({ rules: without(rule), hazards }, isBad)).toBeDefined();
  });

  it.each<Hazard>(['five minutes pass', 'a node stops before it drops its note', 'a node is restored with a note'])(
    'may take the vote with outdated data, as the manual says, if %s',
    (hazard) => {
      expect(counterExample({ rules: RULES, hazards: [hazard] }, isOutdated)).toBeDefined();
    },
  );

  it('cannot stop a peer that reaches the arbiter while the lone node does not, as the manual says', () => {
    const hazards: Hazard[] = [...WITH_A_PERSON, 'each node has its own connection'];
    expect(counterExample({ rules: RULES, hazards }, isSplit)).toBeDefined();
  });
});

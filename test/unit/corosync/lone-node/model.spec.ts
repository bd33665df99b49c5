import { describe, expect, it } from 'vitest';
import { faultsIn, loneIsQuorate, peerIsQuorate, RULES, START, stepsIn, type Design, type State } from './model.ts';

const keyOf = (state: State): string => JSON.stringify(state);

/** Every state that can be reached, with the shortest way to it. */
const statesOf = (design: Design): [State, string[]][] => {
  const found = new Map<string, [State, string[]]>([[keyOf(START), [START, []]]]);
  for (const [state, trace] of found.values())
    for (const [name, next] of [...faultsIn(state), ...stepsIn(state, design)])
      if (!found.has(keyOf(next))) found.set(keyOf(next), [next, [...trace, name]]);
  return [...found.values()];
};

const isSplit = (state: State): boolean => loneIsQuorate(state) && peerIsQuorate(state);

/** Nothing more happens without another fault. */
const isSettled = (state: State, design: Design): boolean =>
  stepsIn(state, design).every(([, next]) => keyOf(next) === keyOf(state));

const canSettle = (state: State, design: Design, seen = new Set<string>()): boolean =>
  isSettled(state, design) ||
  stepsIn(state, design).some(([, next]) => !seen.has(keyOf(next)) && canSettle(next, design, seen.add(keyOf(next))));

const PROPERTIES = {
  'only one side has quorum while the lone node is connected': (state: State) =>
    state.loneConnection !== 'live' || !isSplit(state),
  'only one side keeps quorum if the lone node reaches the arbiter': (state: State, design: Design) =>
    !(isSettled(state, design) && state.loneReachesArbiter && isSplit(state)),
  'the lone node ends up with quorum, unless lms has preferred its peer': (state: State, design: Design) =>
    !isSettled(state, design) || loneIsQuorate(state) || (design.algorithm === 'lms' && state.lone === 'ended'),
  'the lone node never loses quorum unless its peer was at the arbiter first': (state: State) =>
    state.peerWasAdmitted || loneIsQuorate(state),
  'a peer that was refused gets no vote later': (state: State) => !state.peerWasRefused || !peerIsQuorate(state),
  'it can always settle': (state: State, design: Design) => canSettle(state, design),
};

type Property = keyof typeof PROPERTIES;

const counterExampleTo = (property: Property, design: Design): string[] | undefined =>
  statesOf(design).find(([state]) => !PROPERTIES[property](state, design))?.[1];

describe.each(['ffsplit', 'lms'] as const)('a node that runs alone, with %s (invariant 39)', (algorithm) => {
  it.each(Object.keys(PROPERTIES) as Property[])('%s', (property) => {
    expect(counterExampleTo(property, { algorithm, rules: RULES })).toBeUndefined();
  });

  it.each<[(typeof RULES)[number], Property]>([
    ['reserve', 'only one side keeps quorum if the lone node reaches the arbiter'],
    ['compete', 'only one side keeps quorum if the lone node reaches the arbiter'],
    ['fall-back', 'the lone node ends up with quorum, unless lms has preferred its peer'],
    ['peer-waits', 'a peer that was refused gets no vote later'],
  ])('needs the rule %s', (rule, property) => {
    expect(counterExampleTo(property, { algorithm, rules: RULES.filter((other) => other !== rule) })).toBeDefined();
  });

  it('cannot stop a peer that reaches the arbiter while the lone node does not, as the manual says', () => {
    expect(statesOf({ algorithm, rules: RULES }).find(([state]) => isSplit(state))?.[1]).toEqual([
      'the connection of the peer fails or returns',
      'the peer boots',
      'qnetd admits the peer',
    ]);
  });
});

/*
 * Two nodes that wait after a boot (boot-wait.sh) and their qnetd, in every order of boots, cuts and outages.
 * Time is only an order: a timer ends only when no step of a few seconds is pending. A shutdown and a crash are the same event, and
 * the note of the last members is a step of its own, which a power cut may precede.
 */

export const RULES = [
  'wait after a boot',
  'the last node waits for the arbiter too',
  'the arbiter answers without a break',
  'a break stops the device again',
  'a lone node is remembered across a reboot',
] as const;

export type Rule = (typeof RULES)[number];

/** What may happen, besides boots, power cuts and an internet connection that fails for both nodes. */
export type Hazard =
  | 'the link fails'
  | 'five minutes pass'
  | 'a node stops before it drops its note'
  | 'a node is restored with a note'
  | 'each node has its own connection'
  | 'a person runs a node alone';

export interface World {
  readonly rules: readonly Rule[];
  readonly hazards: readonly Hazard[];
}

export interface Node {
  readonly isOn: boolean;
  /** `running`: it has had quorum. `refused`: it has met the reservation of a node that runs alone. */
  readonly stage: 'waiting' | 'asking' | 'running' | 'alone' | 'refused';
  /** That it last had quorum without its peer. */
  readonly hasNote: boolean;
  readonly hasWaitedFiveMinutes: boolean;
  readonly arbiterAnswered: 'no' | 'lately' | 'for 30 s';
  readonly reachesArbiter: boolean;
  readonly isConnected: boolean;
  /** For the properties only. */
  readonly missedChanges: boolean;
  readonly wasRefused: boolean;
  readonly tookVoteOutdated: boolean;
}

type Id = 0 | 1;

export interface State {
  readonly nodes: readonly [Node, Node];
  readonly hasLink: boolean;
  readonly areJoined: boolean;
  readonly voteIsFor: Id | null;
}

export type Step = readonly [name: string, next: State];

const IDS = [0, 1] as const;
const NAMES = ['A', 'B'] as const;

const HEALTHY: Node = {
  isOn: true,
  stage: 'running',
  hasNote: false,
  hasWaitedFiveMinutes: false,
  arbiterAnswered: 'no',
  reachesArbiter: true,
  isConnected: true,
  missedChanges: false,
  wasRefused: false,
  tookVoteOutdated: false,
};

export const START: State = { nodes: [HEALTHY, HEALTHY], hasLink: true, areJoined: true, voteIsFor: 0 };

const peerOf = (id: Id): Id => (id === 0 ? 1 : 0);

const change = (state: State, id: Id, changes: Partial<Node>): State => ({
  ...state,
  nodes: state.nodes.with(id, { ...state.nodes[id], ...changes }) as [Node, Node],
});

const when = (applies: boolean, name: string, next: State): Step[] => (applies ? [[name, next]] : []);

export const isQuorate = ({ nodes, areJoined, voteIsFor }: State, id: Id): boolean =>
  nodes[id].isOn && (areJoined || nodes[id].stage === 'alone' || voteIsFor === id);

const deviceRuns = ({ isOn, stage }: Node): boolean => isOn && stage !== 'waiting' && stage !== 'refused';
const canJoin = ({ hasLink, nodes }: State): boolean => hasLink && nodes.every(({ isOn }) => isOn);

/** A lone node has another tie-breaker. */
const qnetdRefuses = ({ nodes }: State, id: Id): boolean =>
  nodes[peerOf(id)].isConnected && (nodes[0].stage === 'alone') !== (nodes[1].stage === 'alone');

/** What follows from a step at once. qnetd leaves its vote with the client that has it, and otherwise gives it to any. */
const settled = (before: State): State => {
  let state = { ...before, areJoined: before.areJoined && canJoin(before) };
  for (const id of IDS)
    if (!state.nodes[id].reachesArbiter || !deviceRuns(state.nodes[id]))
      state = change(state, id, { isConnected: false });
  const clients = IDS.filter((id) => state.nodes[id].isConnected);
  state = { ...state, voteIsFor: clients.find((id) => id === state.voteIsFor) ?? clients[0] ?? null };
  for (const id of IDS)
    if (state.nodes[id].stage === 'asking' && isQuorate(state, id))
      state = change(state, id, { stage: 'running', tookVoteOutdated: state.nodes[id].missedChanges });
  return state;
};

const joined = (state: State): State => {
  const nodes = state.nodes.map(({ hasNote, reachesArbiter, isConnected }) => ({
    ...HEALTHY,
    hasNote,
    reachesArbiter,
    isConnected,
  }));
  return { ...state, nodes: nodes as [Node, Node], areJoined: true };
};

const mayStartDevice = ({ hasNote, hasWaitedFiveMinutes, arbiterAnswered }: Node, { rules }: World): boolean => {
  if (!rules.includes('wait after a boot')) return true;
  if (hasNote && !rules.includes('the last node waits for the arbiter too')) return true;
  return (hasNote || hasWaitedFiveMinutes) && arbiterAnswered === 'for 30 s';
};

const quickStepsOf = (state: State, id: Id, world: World): Step[] => {
  const [node, name] = [state.nodes[id], NAMES[id]];
  const isWaiting = node.isOn && node.stage === 'waiting';
  const canConnect = deviceRuns(node) && node.reachesArbiter && !node.isConnected && !qnetdRefuses(state, id);
  return [
    ...when(
      isQuorate(state, id) && node.hasNote === state.areJoined,
      `${name} ${node.hasNote ? 'drops' : 'writes'} its note`,
      change(state, id, { hasNote: !node.hasNote }),
    ),
    ...when(canConnect, `${name} connects`, change(state, id, { isConnected: true })),
    ...when(
      isWaiting && node.reachesArbiter && node.arbiterAnswered === 'no',
      `the arbiter answers ${name}`,
      change(state, id, { arbiterAnswered: 'lately' }),
    ),
    ...when(
      isWaiting && mayStartDevice(node, world),
      `${name} starts its device`,
      change(state, id, { stage: 'asking' }),
    ),
  ];
};

const timersOf = (state: State, id: Id, { hazards }: World): Step[] => {
  const [node, name] = [state.nodes[id], NAMES[id]];
  const isWaiting = node.isOn && node.stage === 'waiting';
  return [
    ...when(
      isWaiting && !node.hasWaitedFiveMinutes && hazards.includes('five minutes pass'),
      `five minutes pass on ${name}`,
      change(state, id, { hasWaitedFiveMinutes: true }),
    ),
    ...when(
      isWaiting && node.arbiterAnswered === 'lately',
      `30 s pass on ${name}`,
      change(state, id, { arbiterAnswered: 'for 30 s' }),
    ),
    ...when(
      node.isOn && node.stage === 'asking' && node.reachesArbiter && qnetdRefuses(state, id),
      `${name} stays off beside a lone node`,
      change(state, id, { stage: 'refused', wasRefused: true }),
    ),
  ];
};

/** What happens by itself. */
export const stepsIn = (state: State, world: World): Step[] => {
  const quick = [
    ...when(canJoin(state) && !state.areJoined, 'they join', joined(state)),
    ...IDS.flatMap((id) => quickStepsOf(state, id, world)),
  ];
  const steps = quick.length > 0 ? quick : IDS.flatMap((id) => timersOf(state, id, world));
  return steps.map(([name, next]) => [name, settled(next)]);
};

const withConnection = (state: State, id: Id, reachesArbiter: boolean, { rules }: World): State => {
  const isBreak = !reachesArbiter;
  const stopsAgain = isBreak && state.nodes[id].stage === 'asking' && rules.includes('a break stops the device again');
  return change(state, id, {
    reachesArbiter,
    ...(isBreak && rules.includes('the arbiter answers without a break') && { arbiterAnswered: 'no' }),
    ...(stopsAgain && { stage: 'waiting' }),
  });
};

const stopped = (state: State, id: Id, { rules }: World): State => {
  const remembers = state.nodes[id].stage === 'refused' && rules.includes('a lone node is remembered across a reboot');
  return change(state, id, {
    isOn: false,
    stage: remembers ? 'refused' : 'waiting',
    hasWaitedFiveMinutes: false,
    arbiterAnswered: 'no',
    tookVoteOutdated: false,
  });
};

const faultsOf = (state: State, id: Id, world: World): Step[] => {
  const [node, peer, name] = [state.nodes[id], state.nodes[peerOf(id)], NAMES[id]];
  const can = (hazard: Hazard): boolean => world.hazards.includes(hazard);
  return [
    node.isOn ? [`${name} stops`, stopped(state, id, world)] : [`${name} boots`, change(state, id, { isOn: true })],
    ...when(
      can('each node has its own connection'),
      `the connection of ${name} fails or returns`,
      withConnection(state, id, !node.reachesArbiter, world),
    ),
    ...when(node.hasNote && !node.isOn, `${name} loses its note`, change(state, id, { hasNote: false })),
    ...when(
      can('a node is restored with a note') && !node.isOn,
      `${name} is restored with a note`,
      change(state, id, { hasNote: true, missedChanges: true }),
    ),
    ...when(
      isQuorate(state, id) && !state.areJoined,
      `${name} changes /etc/pve`,
      change(state, peerOf(id), { missedChanges: true }),
    ),
    // umpire-alone asks the arbiter first.
    ...when(
      can('a person runs a node alone') && node.isOn && !isQuorate(state, id) && !peer.isOn,
      `a person runs umpire-alone on ${name}`,
      change(state, id, {
        stage: node.reachesArbiter ? 'running' : 'alone',
        isConnected: node.reachesArbiter,
        wasRefused: false,
      }),
    ),
  ];
};

export const faultsIn = (state: State, world: World): Step[] => {
  const hasStaleNote = state.areJoined && state.nodes.some(({ hasNote }) => hasNote);
  if (hasStaleNote && !world.hazards.includes('a node stops before it drops its note')) return [];
  const isUp = !state.nodes[0].reachesArbiter;
  const faults: Step[] = [
    ...when(world.hazards.includes('the link fails'), 'the link fails or returns', {
      ...state,
      hasLink: !state.hasLink,
    }),
    [
      `the internet ${isUp ? 'returns' : 'fails'}`,
      withConnection(withConnection(state, 0, isUp, world), 1, isUp, world),
    ],
    ...IDS.flatMap((id) => faultsOf(state, id, world)),
  ];
  return faults.map(([name, next]) => [name, settled(next)]);
};

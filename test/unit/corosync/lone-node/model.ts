/*
 * A node that runs alone (umpire-alone.sh), a peer that never reaches it, and their qnetd, in every order of events.
 * qnetd follows qnetd-client-msg-received.c, qnetd-algo-ffsplit.c and qnetd-algo-lms.c of corosync-qdevice 3.0.3.
 * As corosync does, the model assumes that a device gives up a broken connection before qnetd does.
 */

export const RULES = ['reserve', 'compete', 'fall-back', 'peer-waits'] as const;

export interface Design {
  readonly algorithm: 'ffsplit' | 'lms';
  readonly rules: readonly (typeof RULES)[number][];
}

/** `stale`: the device has given it up, but qnetd has not. */
type Connection = 'none' | 'live' | 'stale';

export interface State {
  /** `forced`: it has quorum by itself. `competing`: it needs the vote, but may force quorum again. `ended`: it may not. */
  readonly lone: 'forced' | 'competing' | 'ended';
  readonly peer: 'off' | 'running' | 'waiting';
  readonly loneReachesArbiter: boolean;
  readonly peerReachesArbiter: boolean;
  readonly loneConnection: Connection;
  /** Whether the lone node's connection has the settings that no other device has. */
  readonly isReservation: boolean;
  readonly peerConnection: Connection;
  readonly voteIsFor: 'lone' | 'peer' | null;
  /** For the properties only. */
  readonly peerWasRefused: boolean;
  readonly peerWasAdmitted: boolean;
}

export type Step = readonly [name: string, next: State];

export const START: State = {
  ...{ lone: 'forced', peer: 'off', loneReachesArbiter: false, peerReachesArbiter: false },
  ...{ loneConnection: 'none', isReservation: false, peerConnection: 'none', voteIsFor: null },
  ...{ peerWasRefused: false, peerWasAdmitted: false },
};

export const loneIsQuorate = ({ lone, loneConnection, voteIsFor }: State): boolean =>
  lone === 'forced' || (loneConnection === 'live' && voteIsFor === 'lone');

export const peerIsQuorate = ({ peerConnection, voteIsFor }: State): boolean =>
  peerConnection === 'live' && voteIsFor === 'peer';

/** qnetd leaves its vote with the client that has it, and otherwise gives it to any. */
const withVote = (state: State): State => {
  const clients = (['lone', 'peer'] as const).filter((node) => state[`${node}Connection`] !== 'none');
  return { ...state, voteIsFor: clients.find((node) => node === state.voteIsFor) ?? clients[0] ?? null };
};

const closed = (connection: Connection, reachesArbiter: boolean): Connection =>
  connection === 'live' ? (reachesArbiter ? 'none' : 'stale') : connection;

const restartingAs = (lone: State['lone'], state: State): State =>
  withVote({ ...state, lone, loneConnection: closed(state.loneConnection, state.loneReachesArbiter) });

const when = (applies: boolean, name: string, next: State): Step[] => (applies ? [[name, next]] : []);

export const faultsIn = (state: State): Step[] => [
  ['the connection of the lone node fails or returns', { ...state, loneReachesArbiter: !state.loneReachesArbiter }],
  ['the connection of the peer fails or returns', { ...state, peerReachesArbiter: !state.peerReachesArbiter }],
  ['qnetd restarts', { ...state, loneConnection: 'none', peerConnection: 'none', voteIsFor: null }],
  state.peer === 'off'
    ? ['the peer boots', { ...state, peer: 'running' }]
    : [
        'the peer loses power',
        { ...state, peer: 'off', peerConnection: closed(state.peerConnection, false), peerWasRefused: false },
      ],
];

const timeouts = (state: State): Step[] =>
  (['lone', 'peer'] as const).flatMap((node) => {
    const [key, isReachable] = [`${node}Connection` as const, state[`${node}ReachesArbiter`]];
    return [
      ...when(state[key] === 'live' && !isReachable, `${node}: the device times out`, { ...state, [key]: 'stale' }),
      ...when(state[key] === 'stale', `${node}: qnetd times out`, withVote({ ...state, [key]: 'none' })),
    ];
  });

const stepsOfPeer = (state: State, { rules }: Design): Step[] => {
  if (state.peer !== 'running' || !state.peerReachesArbiter || state.peerConnection !== 'none') return [];
  if (state.loneConnection === 'none' || !state.isReservation)
    return [['qnetd admits the peer', withVote({ ...state, peerConnection: 'live', peerWasAdmitted: true })]];
  const peer = rules.includes('peer-waits') ? 'waiting' : 'running';
  return [['qnetd keeps refusing the peer', { ...state, peer, peerWasRefused: true }]];
};

const stepsOfForcedNode = (state: State, { rules }: Design): Step[] => {
  if (!rules.includes('reserve') || !state.loneReachesArbiter || state.loneConnection === 'live') return [];
  const hasOwnDevice = state.loneConnection === 'stale' && !state.isReservation;
  if (state.peerConnection !== 'none' || hasOwnDevice)
    return when(rules.includes('compete'), 'qnetd refuses the reservation', restartingAs('competing', state));
  const reserved = withVote({ ...state, loneConnection: 'live', isReservation: true });
  return when(state.loneConnection === 'none', 'the lone node reserves the vote', reserved);
};

/** With ffsplit, the client whose heuristics pass gets the vote. With lms, a new client never does. */
const stepsOfOrdinaryDevice = (state: State, { algorithm, rules }: Design): Step[] => {
  const connected = withVote({ ...state, loneConnection: 'live', isReservation: false });
  const isCompeting = state.lone === 'competing';
  const admitted: State = isCompeting && algorithm === 'ffsplit' ? { ...connected, voteIsFor: 'lone' } : connected;
  const isLive = state.loneConnection === 'live';
  return [
    ...when(state.loneReachesArbiter && state.loneConnection === 'none', 'qnetd admits the lone node', admitted),
    ...when(isCompeting && isLive && state.voteIsFor === 'peer', 'it gives up', restartingAs('ended', state)),
    ...when(isCompeting && !isLive && rules.includes('fall-back'), 'it forces quorum', restartingAs('forced', state)),
  ];
};

/** What happens by itself. */
export const stepsIn = (state: State, design: Design): Step[] => [
  ...timeouts(state),
  ...stepsOfPeer(state, design),
  ...(state.lone === 'forced' ? stepsOfForcedNode(state, design) : stepsOfOrdinaryDevice(state, design)),
];

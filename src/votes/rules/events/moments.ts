import { MINUTE_MS, SECOND_MS } from '../../../kernel/time.ts';
import type { NodePhase } from './boot-states.ts';
import type { EventDraft } from './event.ts';
import { inOrder, overlap, spanOf, stepAt, without, type Span } from './spans.ts';

/** The states of each node, oldest first, by its id in corosync. */
export type StatesByNode = ReadonlyMap<number, readonly NodePhase[]>;

/** A time in which no node changed. A node that runs outside the quorate partition is down here. */
export interface Moment extends Span {
  readonly nodes: ReadonlyMap<number, NodePhase>;
}

/** How much later than the nodes Umpire can see something begin or end. */
export const LAG_MS = 3 * MINUTE_MS;
/** A device whose qnetd has said goodbye logs nothing until its next attempt has failed. */
export const UNLOGGED_START_MS = 13 * SECOND_MS;
/** corosync needs about 7 s to give up a member. */
const DETECTION_MS = 10 * SECOND_MS;

const lists = (state: NodePhase | undefined, nodeId: number): boolean =>
  state?.kind === 'running' && state.members.includes(nodeId);

export const isQuorate = (state: NodePhase): boolean => state.kind === 'running' && state.isQuorate;

/** A peer that has outlived a node knows when that died. One that died with it only knows that it lived nearly as long. */
const datedByPeer = (state: NodePhase, nodeId: number, peer: readonly NodePhase[]): NodePhase => {
  if (state.kind !== 'down' || state.latest === undefined) return state;
  const lastListed = peer.findLastIndex((one) => one.from <= state.from && lists(one, nodeId));
  const change = lastListed === -1 ? undefined : peer.slice(lastListed).find((one) => !lists(one, nodeId));
  if (!change || change.from < state.from - DETECTION_MS || change.from > state.latest) return state;
  return change.kind === 'running'
    ? { from: Math.max(state.from, change.from), kind: 'down', cause: state.cause }
    : { ...state, from: Math.max(state.from, change.from - DETECTION_MS) };
};

/** Dead or not, a node is down once a peer has got quorum without it. */
const boundedByPeer = (state: NodePhase, nodeId: number, peer: readonly NodePhase[]): NodePhase => {
  if (state.kind !== 'down' || state.latest === undefined) return state;
  const alone = peer.find((one) => one.from > state.from && isQuorate(one) && !lists(one, nodeId));
  return { ...state, latest: Math.min(state.latest, alone?.from ?? Infinity) };
};

const withDatedCrashes = (all: StatesByNode): StatesByNode =>
  new Map(
    [...all].map(([nodeId, states]) => {
      const peers = [...all].filter(([id]) => id !== nodeId);
      const dated = states.map((state, index) =>
        peers.reduce((one, [id, peer]) => {
          // A peer from which it had been parted before has not seen it die.
          const seen = lists(states[index - 1], id) ? datedByPeer(one, nodeId, peer) : one;
          return boundedByPeer(seen, nodeId, peer);
        }, state),
      );
      return [nodeId, dated];
    }),
  );

const asPeersSeeIt = (nodeId: number, state: NodePhase, peers: readonly NodePhase[]): NodePhase => {
  const quorate = peers.filter(isQuorate);
  if (state.kind === 'running' && !state.isQuorate && quorate.length > 0)
    return { from: state.from, kind: 'down', cause: 'cut_off' };
  const isLeftOut = quorate.length > 0 && !quorate.some((peer) => lists(peer, nodeId));
  return state.kind === 'unknown' && isLeftOut ? { from: state.from, kind: 'down', cause: null } : state;
};

/** A node has no quorum although its device has logged no failure, so the arbiter has given the vote to another one. */
const wasVoteElsewhere = ({ from, to, nodes }: Moment): boolean =>
  to - from > UNLOGGED_START_MS &&
  [...nodes.values()].some((one) => one.kind === 'running' && one.hasVote && !one.isQuorate);

/**
 * A node that does not answer cannot say whether it ran on alone. If the others have since got quorum without it, it is taken to have been
 * down from when they last saw it, unless Umpire has seen the cluster run meanwhile. Its own journal corrects that when it returns.
 * @param blind when Umpire knew of no quorum
 */
const withAbsenceExtended = (moments: readonly Moment[], nodeId: number, blind: readonly Span[]): Moment[] => {
  const result: Moment[] = [];
  for (const moment of moments.toReversed()) {
    const states = [...moment.nodes.values()];
    const later = result.at(-1)?.nodes.get(nodeId);
    const isOpen = moment.nodes.get(nodeId)?.kind === 'unknown' && blind.some((span) => overlap(span, moment));
    const isWitnessed = states.some(({ kind }) => kind !== 'unknown') && !states.some((one) => lists(one, nodeId));
    if (later?.kind === 'down' && isOpen && isWitnessed && !wasVoteElsewhere(moment)) {
      // While the others were down too, it may have gone at any time until they were missed.
      const bounds = states.flatMap((state) => (state.kind === 'down' ? (state.latest ?? []) : []));
      const isMissed = states.some(({ kind }) => kind === 'running');
      const latest = isMissed ? undefined : Math.min(later.latest ?? moment.to, ...bounds);
      result.push({ ...moment, nodes: new Map(moment.nodes).set(nodeId, { ...later, latest }) });
    } else result.push(moment);
  }
  return result.toReversed();
};

/** Puts the accounts of all nodes side by side. @param unheard the nodes that have told nothing now */
export const momentsOf = (
  states: StatesByNode,
  period: Span,
  recorded: readonly EventDraft[],
  unheard: readonly number[],
): Moment[] => {
  const dated = [...withDatedCrashes(states)];
  const changes = dated.flatMap(([, own]) => own.map(({ from }) => from));
  const starts = inOrder([period.from, ...changes.filter((at) => at > period.from && at < period.to)]);
  const moments = starts.map((from, index): Moment => {
    const own = dated.map(([nodeId, all]): [number, NodePhase] => [
      nodeId,
      stepAt(all, from) ?? { from, kind: 'unknown' },
    ]);
    const peersOf = (nodeId: number): NodePhase[] => own.flatMap(([id, state]) => (id === nodeId ? [] : state));
    const nodes = new Map(own.map(([nodeId, state]) => [nodeId, asPeersSeeIt(nodeId, state, peersOf(nodeId))]));
    return { from, to: starts[index + 1] ?? period.to, nodes };
  });
  // Two journals never date the same change alike.
  const hadQuorum = recorded
    .filter(({ cause, savedByVote }) => cause === 'cut_off' || savedByVote)
    .map(({ from, to }) => ({ from: from - SECOND_MS, to: (to ?? Infinity) + SECOND_MS }));
  const blind = recorded
    .filter(({ kind }) => kind === 'unchecked' || kind === 'no_quorum')
    .flatMap((event) => [spanOf(event), ...without({ from: event.from - LAG_MS, to: event.from }, hadQuorum)]);
  return unheard.reduce((all, nodeId) => withAbsenceExtended(all, nodeId, blind), moments);
};

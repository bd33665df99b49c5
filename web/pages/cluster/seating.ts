import type { Vote, WhatIf } from '../../../client/umpire.ts';
import { marksOf, type Mark, type Pictured } from '../../../client/vote-marks.ts';

export const ARBITER = 'arbiter';

/** A node by its id, or the arbiter. */
export type Voter = number | typeof ARBITER;

/** What the user has clicked. */
export interface Choice {
  readonly from: 'now' | 'healthy';
  readonly failing: readonly Voter[];
}

export type Note =
  | 'votes'
  | 'lacks-vote'
  | 'votes-for-some'
  | 'cut-off'
  | 'down'
  | 'missing'
  | 'no-vote'
  | 'would-not-count'
  | 'if-fails'
  | 'if-returns'
  | 'unknown';

export interface Seat {
  /** null for a node that votes, but is not in the inventory. */
  readonly voter: Voter | null;
  readonly look: Mark['look'];
  readonly note: Note;
}

type Shown = Pick<Vote, 'state' | 'votes' | 'nodes' | 'lossesSurvived'>;
type Answer = Pick<WhatIf, 'verdict' | 'outcomes' | 'expectedVotes' | 'quorum' | 'lossesSurvived'>;
type NodeState = Vote['nodes'][number];

export const isEmpty = ({ from, failing }: Choice): boolean => from === 'now' && failing.length === 0;

export const isAwayNow = ({ nodes, votes }: Shown, voter: Voter): boolean =>
  voter === ARBITER ? votes.qdevice === 0 : nodes.some(({ nodeId, online }) => nodeId === voter && online === false);

export const isAway = (vote: Shown, { from, failing }: Choice, voter: Voter): boolean =>
  failing.includes(voter) || (from === 'now' && isAwayNow(vote, voter));

/** The partition with the most votes. Both the picture and the words of an answer are about this one. */
export const bestOf = ({ outcomes, expectedVotes: expected, quorum }: Answer) => {
  const { votes: total = 0, partition = [] } = outcomes.toSorted((a, b) => b.votes - a.votes)[0] ?? {};
  return { partition, votes: { expected, total, quorum, qdevice: total - partition.length } };
};

/** The figures that stand below the picture, and the nodes that may be among them; null while they are not known. */
const countOf = (vote: Shown, choice: Choice, answer?: Answer): { pictured: Pictured; running: Voter[] } | null => {
  if (isEmpty(choice)) {
    const running = vote.nodes.flatMap(({ online, nodeId }) => (online === true && nodeId !== null ? [nodeId] : []));
    return vote.votes.total === null ? null : { pictured: vote, running };
  }
  if (!answer || answer.verdict === 'unknown') return null;
  const { partition, votes } = bestOf(answer);
  const state = answer.verdict !== 'keeps-quorum' ? 'lost' : choice.failing.length > 0 ? 'at-risk' : 'ok';
  return { pictured: { state, votes, lossesSurvived: answer.lossesSurvived }, running: partition };
};

const lacksVote = ({ online, qdevice }: NodeState): boolean =>
  online === true && qdevice !== 'cast' && qdevice !== 'unknown';

const noteOn = (vote: Shown, choice: Choice, voter: Voter, look: Mark['look']): Note => {
  const wasAway = isAwayNow(vote, voter);
  if (isAway(vote, choice, voter)) return wasAway ? (voter === ARBITER ? 'no-vote' : 'down') : 'if-fails';
  // A cluster without quorum cannot tell whether a node that does not answer is off.
  if (look === 'unknown') return vote.state === 'lost' && isEmpty(choice) && voter !== ARBITER ? 'missing' : 'unknown';
  if (look === 'missing') return voter === ARBITER ? 'would-not-count' : 'cut-off';
  if (wasAway) return 'if-returns';
  const lacking = vote.nodes.filter(
    (node) => choice.from === 'now' && lacksVote(node) && !choice.failing.includes(node.nodeId ?? 0),
  );
  if (voter === ARBITER) return lacking.length > 0 ? 'votes-for-some' : 'votes';
  return lacking.some(({ nodeId }) => nodeId === voter) ? 'lacks-vote' : 'votes';
};

/**
 * A seat for each voter, those that count first. Which ones count follows from the figures of the service, and not from which ones
 * run: a node can be cut off, and the arbiter's vote may not reach the nodes that are left.
 * @param answer to the question in `choice`, once it has arrived
 */
export const seatsOf = (vote: Shown, deviceVotes: number, choice: Choice, answer?: Answer): Seat[] => {
  const count = countOf(vote, choice, answer);
  const marks = count ? marksOf(count.pictured, deviceVotes).slice(0, count.pictured.votes.total ?? 0) : [];
  const counted = marks.map(({ voter, look }, at): Omit<Seat, 'note'> => ({
    voter: voter === ARBITER ? ARBITER : (count?.running[at] ?? null),
    look,
  }));
  const cast = counted.filter(({ voter }) => voter === ARBITER).length;
  const isKnown = (node?: NodeState): boolean => count !== null && !(isEmpty(choice) && node?.online === null);
  const uncounted = (voter: Voter, node?: NodeState): Omit<Seat, 'note'> => ({
    voter,
    look: isKnown(node) || isAway(vote, choice, voter) ? 'missing' : 'unknown',
  });
  const others = [
    ...vote.nodes
      .filter(({ nodeId }) => nodeId === null || !counted.some(({ voter }) => voter === nodeId))
      .map((node) => uncounted(node.nodeId ?? 0, node)),
    ...Array.from({ length: Math.max(0, deviceVotes - cast) }, () => uncounted(ARBITER)),
  ].toSorted((a, b) => Number(a.look === 'missing') - Number(b.look === 'missing'));
  return [...counted, ...others].map(({ voter, look }) => ({
    voter,
    look,
    note: voter === null ? 'votes' : noteOn(vote, choice, voter, look),
  }));
};

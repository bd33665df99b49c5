import type { Vote } from './generated/types.ts';

/** One vote in a picture. `weak`: it is there, but something is wrong with it. */
export interface Mark {
  readonly voter: 'node' | 'arbiter';
  readonly look: 'there' | 'weak' | 'missing' | 'unknown';
}

/** Without a state, the figures are those of a plan or an example, and mean what they say. */
export type Pictured = Pick<Vote, 'votes'> & Partial<Pick<Vote, 'state' | 'lossesSurvived'>>;

const times = (count: number, voter: Mark['voter'], look: Mark['look']): Mark[] =>
  Array.from({ length: Math.max(0, count) }, () => ({ voter, look }));

/** How many of the votes that are there can be relied on. */
const reliableIn = ({ state = 'ok', lossesSurvived }: Pictured, total: number, quorum: number, all: number): number => {
  if (state === 'ok') return total;
  // With enough votes, a cluster is lost if it is quorate twice.
  if (state === 'lost') return quorum - 1;
  return Math.min(quorum + (lossesSurvived?.withArbiter ?? 0), all - 1);
};

/**
 * The picture of a vote, for the command and the dashboard: the votes that are there come first, and the line for quorum stands after
 * `votes.quorum` marks. Only an `ok` vote has nothing but full marks, and no more are full behind the line than nodes can be lost.
 * @param deviceVotes how many votes the arbiter has when all is well
 * @returns none if the votes are not known
 */
export const marksOf = (vote: Pictured, deviceVotes: number): Mark[] => {
  const { expected, total, quorum, qdevice } = vote.votes;
  if (expected === null || total === null || quorum === null) return [];
  const cast = qdevice ?? 0;
  const nodes = total - cast;
  const isUnknown = vote.state === 'unknown';
  const rest = isUnknown ? 'unknown' : 'missing';
  const marks = [
    ...times(nodes, 'node', 'there'),
    ...times(cast, 'arbiter', 'there'),
    ...times(expected - Math.max(deviceVotes, cast) - nodes, 'node', rest),
    ...times(deviceVotes - cast, 'arbiter', rest),
  ];
  const reliable = reliableIn(vote, total, quorum, marks.length);
  return marks.map((mark, at) => (at >= reliable && at < total ? { ...mark, look: 'weak' } : mark));
};

import type { NodeEvidence, Evidence } from './evidence.ts';
import { effectiveVote } from './opinion.ts';
import { clientsOf } from './rule.ts';

/** Nodes that act together, as a partition or as the clients of one qnetd. Ordered by node id. */
export type Side = readonly NodeEvidence[];

/** Why a side is the one to keep. */
export type SideReason = 'runs-alone' | 'recorded-qnetd' | 'larger' | 'lowest-node-id';

export interface Choice {
  readonly keep: Side;
  readonly stop: Side;
  readonly reason: SideReason;
}

const lowestId = (side: Side): number => Math.min(...side.map(({ nodeId }) => nodeId ?? Number.MAX_SAFE_INTEGER));

/** 2 if the recorded qnetd gives the side its vote, 1 if the side is only connected to it. */
const standing = (evidence: Evidence, side: Side): number => {
  const clients = side.flatMap((node) => clientsOf(evidence, node));
  return clients.some((client) => effectiveVote(client) === 'ack') ? 2 : Math.min(clients.length, 1);
};

const CRITERIA: readonly (readonly [SideReason, (evidence: Evidence, side: Side) => number])[] = [
  // Its guests have run all along, so it has the newest data.
  ['runs-alone', (_, side) => Number(side.some(({ forcedVotes }) => forcedVotes === 'alone'))],
  ['recorded-qnetd', standing],
  ['larger', (_, side) => side.length],
  ['lowest-node-id', (_, side) => -lowestId(side)],
];

/** Each criterion narrows the sides down, until one is left. The last is qnetd's own default tie-breaker. */
export const chooseSide = (evidence: Evidence, sides: readonly Side[]): Choice => {
  let left = sides;
  let reason: SideReason = 'lowest-node-id';
  for (const [criterion, score] of CRITERIA) {
    if (left.length === 1) break;
    const best = Math.max(...left.map((side) => score(evidence, side)));
    left = left.filter((side) => score(evidence, side) === best);
    reason = criterion;
  }
  const [keep = []] = left;
  return { keep, stop: [...new Set(sides.flat())].filter((node) => !keep.includes(node)), reason };
};

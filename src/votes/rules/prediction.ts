import type { Finding } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import { nodesInWords, type Partition } from './device-vote.ts';
import { isUnknown, type Situation, type Unknown } from './situation.ts';
import { problemsIn, whatIf, type WhatIf } from './what-if.ts';

/** What breaks, in addition to whatever is broken already. */
export interface Failure {
  readonly down?: readonly NodeId[];
  readonly isArbiterDown?: boolean;
  /** The sides of a broken network. */
  readonly sides?: readonly Partition[];
}

/**
 * `partly`: a partition is quorate, but not all of its nodes are, because some of them do not get the arbiter's vote. With HA those reset
 * themselves, which is a further failure.
 */
export const QUORUM_VERDICTS = ['keeps-quorum', 'partly', 'loses-quorum'] as const;

export interface Prediction extends WhatIf {
  readonly verdict: (typeof QUORUM_VERDICTS)[number];
  /** The situation after the failure. */
  readonly after: Situation;
}

/**
 * ffsplit decides again for all nodes after every change, lms only for a node whose own membership changes (measured on Debian 12). Even
 * then it may still count dead clients, so no prediction relies on a refused node getting the votes.
 */
const refusedIn = (situation: Situation): readonly NodeId[] =>
  situation.device?.algorithm === 'lms' && situation.partitions.length > 1
    ? whatIf(situation)
        .outcomes.filter(({ votes, partition }) => votes === partition.length)
        .map(({ nodeId }) => nodeId)
    : situation.refused;

/** The nodes whose corosync exits in addition, because the failure changes their membership (invariant 52). */
const exitingIn = ({ partitions, unwritable }: Situation, { down = [], sides = [] }: Failure): NodeId[] => {
  const loses = (id: NodeId, peer: NodeId): boolean =>
    down.includes(peer) || sides.some((side) => side.includes(id) && !side.includes(peer));
  return partitions.flatMap((partition) =>
    partition.filter((id) => unwritable.includes(id) && partition.some((peer) => loses(id, peer))),
  );
};

const after = (situation: Situation, failure: Failure): Situation => {
  const { isArbiterDown = false, sides } = failure;
  const down = [...(failure.down ?? []), ...exitingIn(situation, failure)];
  const isUp = (id: NodeId): boolean => !down.includes(id);
  const partitions = situation.partitions.flatMap((partition) =>
    (sides ?? [partition]).map((side) => partition.filter((id) => side.includes(id) && isUp(id))),
  );
  const arbiter = isArbiterDown ? 'down' : situation.arbiter;
  return {
    ...situation,
    down: situation.nodes.filter((id) => situation.down.includes(id) || !isUp(id)),
    partitions: partitions.filter((partition) => partition.length > 0),
    arbiter,
    disconnected: situation.disconnected.filter(isUp),
    refused: refusedIn(situation),
    unconfirmed: arbiter === 'down' ? [] : situation.unconfirmed.filter(isUp),
  };
};

const verdictOn = ({ outcomes, quorate }: WhatIf): Prediction['verdict'] => {
  if (quorate.length === 0) return 'loses-quorum';
  const neighbours = outcomes.filter((outcome) => outcome.quorate).flatMap(({ partition }) => partition);
  return neighbours.every((id) => quorate.includes(id)) ? 'keeps-quorum' : 'partly';
};

/**
 * What a failure would do to a cluster in this situation. Every answer and every figure about the risk of a real cluster comes from here
 * (invariant 35). A device that is not confirmed makes the answer unknown, unless the failure takes it out of the count anyway.
 */
export const predict = (situation: Situation | Unknown, failure: Failure): Prediction | Unknown => {
  if (isUnknown(situation)) return situation;
  const next = after(situation, failure);
  if (next.unconfirmed.length > 0) {
    const nodes = nodesInWords(next.unconfirmed, next.names);
    return { unknown: `the arbiter and the nodes do not both confirm whether its vote reaches ${nodes}.` };
  }
  const result = whatIf(next);
  return { ...result, verdict: verdictOn(result), after: next };
};

/**
 * Why a failure does not fit the cluster. Its sides may leave out nodes that are down already.
 * @param absent the nodes that are down, or may be
 */
export const problemsWith = (failure: Failure, healthy: Situation, absent: readonly NodeId[]): Finding[] => {
  const { down = [], sides } = failure;
  const leftOut = absent.filter((id) => !sides?.flat().includes(id));
  return problemsIn({ ...healthy, down: [...down, ...leftOut], partitions: sides });
};

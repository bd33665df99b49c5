import type { NodeId } from '../../kernel/names.ts';
import { preferredNode, type Partition } from './device-vote.ts';
import { predict, type Failure } from './prediction.ts';
import { isUnknown, type Situation, type Unknown } from './situation.ts';

/** How many MORE nodes the cluster can lose, whichever they are. Null if that is unknown, or if no partition is quorate. */
export interface LossesSurvived {
  /** With the arbiter's vote as it is now. A vote that is missing, or reaches only some nodes, is not counted on. */
  readonly withArbiter: number | null;
  /** Also 0 if the loss of the arbiter alone would stop the cluster. */
  readonly withoutArbiter: number | null;
}

const NO_FIGURES: LossesSurvived = { withArbiter: null, withoutArbiter: null };

/** The partition that is quorate, or may be if its devices are as good as they could be. */
const quoratePartition = (situation: Situation): Partition | null => {
  const hoped = predict({ ...situation, unconfirmed: [] }, {});
  return isUnknown(hoped) ? null : (hoped.outcomes.find(({ quorate }) => quorate)?.partition ?? null);
};

/** Whether the rest of the partition stays quorate; null if unknown. Another partition that takes over does not count: it has stopped once. */
const survives = (situation: Situation, partition: Partition, failure: Failure): boolean | null => {
  const prediction = predict(situation, failure);
  if (isUnknown(prediction)) return null;
  const rest = partition.filter((id) => !prediction.after.down.includes(id));
  return rest.length > 0 && rest.every((id) => prediction.quorate.includes(id));
};

/**
 * The worst order in which to lose nodes: first those that can get the vote, and among them those that win a tie. Those that exit
 * after any loss come last.
 */
const worstOrder = (partition: Partition, { disconnected, unwritable, tieBreaker }: Situation): NodeId[] => {
  const preferred = preferredNode(tieBreaker, partition) ?? 0;
  const rankOf = (id: NodeId): number => (unwritable.includes(id) ? 2 : Number(disconnected.includes(id)));
  return partition.toSorted((a, b) => rankOf(a) - rankOf(b) || Math.abs(a - preferred) - Math.abs(b - preferred));
};

const countLosses = (situation: Situation, partition: Partition, isArbiterDown: boolean): number | null => {
  if (survives(situation, partition, { isArbiterDown }) === null) return null;
  const order = worstOrder(partition, situation);
  let losses = 0;
  while (survives(situation, partition, { down: order.slice(0, losses + 1), isArbiterDown })) losses += 1;
  return losses;
};

export const lossesSurvived = (situation: Situation | Unknown): LossesSurvived => {
  const partition = isUnknown(situation) ? null : quoratePartition(situation);
  if (isUnknown(situation) || partition === null) return NO_FIGURES;
  return {
    withArbiter: countLosses(situation, partition, false),
    withoutArbiter: countLosses(situation, partition, true),
  };
};

const fewer = (a: number | null, b: number | null): number | null => (a === null || b === null ? null : Math.min(a, b));

/** What two accounts of one cluster both promise. */
export const fewerLosses = (a: LossesSurvived, b: LossesSurvived): LossesSurvived => ({
  withArbiter: fewer(a.withArbiter, b.withArbiter),
  withoutArbiter: fewer(a.withoutArbiter, b.withoutArbiter),
});

/** The single failures that the quorate partition is known not to survive. */
export interface FatalFailures {
  readonly nodes: readonly NodeId[];
  readonly arbiter: boolean;
  /** False if one of them leaves some of its nodes quorate. */
  readonly stopsAll: boolean;
  readonly online: number;
  readonly quorum: number;
}

/** @returns null if no partition is known to be quorate */
export const fatalFailures = (situation: Situation | Unknown): FatalFailures | null => {
  const partition = isUnknown(situation) ? null : quoratePartition(situation);
  if (isUnknown(situation) || partition === null) return null;
  const isFatal = (failure: Failure): boolean => survives(situation, partition, failure) === false;
  const isPartial = (id: NodeId): boolean => {
    const prediction = predict(situation, { down: [id] });
    return !isUnknown(prediction) && prediction.verdict === 'partly';
  };
  const nodes = partition.filter((id) => isFatal({ down: [id] }));
  return {
    nodes,
    arbiter: situation.device !== null && isFatal({ isArbiterDown: true }),
    stopsAll: !nodes.some(isPartial),
    online: partition.length,
    quorum: situation.quorum,
  };
};

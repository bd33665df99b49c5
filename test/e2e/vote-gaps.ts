import type { Interval, SampleRecord } from '../lab/record.ts';

/** How long nodes were without the device's vote: each gap in milliseconds, shortest first. */
export interface VoteGaps {
  readonly nodes: number;
  readonly gapsMs: readonly number[];
  /** The total of each node's gaps; 0 if it had none. */
  readonly perNodeMs: readonly number[];
  /** Whether two nodes of one cluster were without it at the same moment. */
  readonly overlapping: boolean;
}

const lengthOf = ({ start, end }: Interval): number => end - start;
const ascending = (values: readonly number[]): number[] => values.toSorted((a, b) => a - b);

/** What a sampler's record shows for these nodes, all in one cluster. */
export const voteGaps = (record: SampleRecord, nodes: readonly string[]): VoteGaps => {
  const perNode = nodes.map((node) => record.withoutDeviceVote(node));
  const inOrder = perNode.flat().toSorted((a, b) => a.start - b.start);
  return {
    nodes: nodes.length,
    gapsMs: ascending(perNode.flat().map(lengthOf)),
    perNodeMs: ascending(perNode.map((gaps) => gaps.reduce((sum, gap) => sum + lengthOf(gap), 0))),
    overlapping: inOrder.some((gap, index) => {
      const next = inOrder[index + 1];
      return next !== undefined && next.node !== gap.node && next.start < gap.end;
    }),
  };
};

/** The value at this quantile; `NaN` for an empty list. */
export const quantile = (values: readonly number[], part: number): number =>
  ascending(values)[Math.min(values.length - 1, Math.floor(values.length * part))] ?? NaN;

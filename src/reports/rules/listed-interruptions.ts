import type { AvailabilityOfCluster } from './kinds/availability.ts';

/** A large fleet has more in a year than a report can hold. */
export const MAX_LISTED_INTERRUPTIONS = 50_000;

/** Lists only the interruptions that stopped a cluster, and then the longest. The counts still include all. */
export const withWorstInterruptions = (
  clusters: readonly AvailabilityOfCluster[],
  most = MAX_LISTED_INTERRUPTIONS,
): AvailabilityOfCluster[] => {
  const longestFirst = clusters.flatMap(({ interruptions }) => interruptions).sort((a, b) => b.lengthMs - a.lengthMs);
  const { stopped = [], others = [] } = Object.groupBy(longestFirst, (one) =>
    one.eventKinds.includes('no_quorum') ? 'stopped' : 'others',
  );
  const listed = new Set([...stopped, ...others].slice(0, most));
  return clusters.map((cluster) => ({
    ...cluster,
    interruptions: cluster.interruptions.filter((one) => listed.has(one)),
  }));
};

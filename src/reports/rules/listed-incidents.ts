import { hasStopped } from '../../votes/rules/split-brain.ts';
import type { AvailabilityOfCluster, IncidentOfCluster } from './kinds/availability.ts';

/** A large fleet has more in a year than a report can hold. */
export const MAX_LISTED_INCIDENTS = 50_000;

export const stoppedCluster = ({ state, causes }: IncidentOfCluster): boolean =>
  hasStopped({ state, findings: causes.map((code) => ({ code })) });

/** Lists only the incidents that stopped a cluster, and then the longest. The counts still include all. */
export const withWorstIncidents = (
  clusters: readonly AvailabilityOfCluster[],
  most = MAX_LISTED_INCIDENTS,
): AvailabilityOfCluster[] => {
  const longestFirst = clusters.flatMap(({ incidents }) => incidents).sort((a, b) => b.lengthMs - a.lengthMs);
  const { stopped = [], others = [] } = Object.groupBy(longestFirst, (one) =>
    stoppedCluster(one) ? 'stopped' : 'others',
  );
  const listed = new Set([...stopped, ...others].slice(0, most));
  return clusters.map((cluster) => ({ ...cluster, incidents: cluster.incidents.filter((one) => listed.has(one)) }));
};

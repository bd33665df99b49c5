import type { Session } from './session.ts';

/** The ids of the clusters for which a maintenance window is open, be it their own, their arbiter's or their customer's. */
export const clustersInMaintenance = async ({ umpire }: Session, customerId?: string): Promise<Set<string>> => {
  const clusters = await Array.fromAsync(umpire.clusters.all({ state: 'in-maintenance', customerId, limit: 500 }));
  return new Set(clusters.map(({ id }) => id));
};

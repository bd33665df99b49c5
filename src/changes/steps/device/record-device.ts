import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClustersStore, ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Transaction } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';

/** The record of a cluster's device. */
export type DeviceOnRecord = Pick<Cluster, 'state' | 'device' | 'setAside'>;

export const NO_DEVICE: DeviceOnRecord = { state: 'registered', device: null, setAside: null };

/**
 * Records that a cluster has a device now, or no longer has one.
 * @returns the updated cluster, or null if it was already in that state or does not exist
 * @throws Error if the cluster was changed in the meantime, which its job should prevent
 */
export const recordDevice = async (
  tx: Transaction,
  clusters: ClustersStore,
  clusterId: string,
  to: DeviceOnRecord,
  now: Instant,
): Promise<ClusterWithNodes | null> => {
  const before = await clusters.find(tx, EVERYTHING, clusterId);
  if (!before || before.state === to.state) return null;
  const after = { ...before, ...to, version: before.version + 1, updatedAt: now };
  if (!(await clusters.update(tx, after, before.version)))
    throw new Error(`cluster ${clusterId} was changed while its job ran`);
  return after;
};

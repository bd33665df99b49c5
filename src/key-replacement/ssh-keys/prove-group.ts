import { Injectable } from '@nestjs/common';
import { notOneCluster } from '../../changes/rules/gates/one-cluster.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { proveOneCluster } from '../../inventory/clusters/prove-one-cluster.ts';
import { ReadHosts } from '../../inventory/hosts/read-hosts.ts';
import { CheckPermits } from '../../inventory/permits/check-permits.ts';
import type { Finding } from '../../kernel/finding.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';

/** Keeps a new SSH key from hosts that are on record as one cluster but are not (invariant 33). */
@Injectable()
export class ProveGroup {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly hosts: ReadHosts,
    private readonly permits: CheckPermits,
  ) {}

  /** @returns null unless it is a restricted cluster without a window */
  async missingWindow(groupId: string): Promise<Finding | null> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, groupId);
    return (await this.permits.windows(cluster ? [cluster] : []))[0] ?? null;
  }

  /**
   * A node that is away does not hold up the others: the rotation waits for it, and asks again when it is back.
   * @param groupId of a cluster, or of an arbiter, which has nothing to prove
   * @returns why no host of the group may get the key; null if they may
   */
  async obstacle(groupId: string, stop: AbortSignal): Promise<Finding | null> {
    const nodes = (await this.clusters.find(this.database.read, EVERYTHING, groupId))?.nodes ?? [];
    const { conflicts } = await this.hosts.many(nodes, stop, (sessionOf) =>
      proveOneCluster(nodes.map(({ id, address, nodeId }) => ({ address, nodeId, session: sessionOf(id, address) }))),
    );
    stop.throwIfAborted();
    return conflicts.map(notOneCluster)[0] ?? null;
  }
}

import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { refuseServers, ServerCertificates } from '../changes/steps/former-hosts/server-certificates.ts';
import { HostWork, type Visit } from '../changes/engine/hosts/host-work.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { DatabaseDirectory } from '../corosync/qnetd/nss.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore, newDependency } from '../inventory/arbiters/dependencies.store.ts';
import { isNeeded, type Dependency } from '../inventory/arbiters/rules/dependency.ts';
import { awaitsNewHost } from '../inventory/arbiters/rules/former-host.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { HostRefusal } from '../inventory/hosts/host-session.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { SshFailure } from '../platform/ssh/ssh-failure.ts';

const CLUSTERS_AT_ONCE = 8;

/** Makes every node refuse the certificates of a host whose address was taken over. A node that is away is tried every minute, and a restricted one waits for a window. */
@Injectable()
export class RefuseOldHosts implements OnApplicationBootstrap {
  private readonly repeat: Repeat;
  private readonly listeners: ((arbiterId: string) => void)[] = [];

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly servers: ServerCertificates,
    private readonly work: HostWork,
    private readonly ends: JobEnds,
    private readonly permits: CheckPermits,
    loops: Loops,
  ) {
    this.repeat = loops.add('refuse-old-hosts', (signal) => this.run(signal));
  }

  onApplicationBootstrap(): void {
    this.ends.listen(({ kind }) => {
      if (kind === 'prepare-arbiter') void this.repeat.wake();
    });
  }

  /** Listeners hear the arbiter of each cluster that this process has begun again, or finished. */
  listen(listener: (arbiterId: string) => void): void {
    this.listeners.push(listener);
  }

  /**
   * Begins again for a cluster whose node no longer refuses such a host, as after a restore (invariant 43).
   * @param refused the fingerprints of the certificates that the node refuses
   */
  async compare(cluster: ClusterWithNodes, instance: QnetdInstance, refused: readonly string[]): Promise<void> {
    const hosts = instance.formerHosts.filter(({ kind }) => kind === 'taken-over');
    // A job may be replacing the node's database.
    if (hosts.length === 0 || cluster.jobId !== null) return;
    const trusted = await this.arbiters.trustedCaIds(this.database.read, instance.id);
    const accepted = (await this.servers.ofFormerHosts(instance)).filter(
      ({ caId, sha256 }) => trusted.includes(caId) && !refused.includes(sha256 ?? ''),
    );
    const lost = hosts.filter(({ certificateId }) => accepted.some(({ id }) => id === certificateId));
    if (lost.length === 0) return;
    await this.database.write((tx) =>
      this.dependencies.change(tx, cluster.id, (before) => [
        ...before,
        ...lost
          .filter((host) => !before.some(({ certificateId }) => certificateId === host.certificateId))
          .map((host) => newDependency('taken-over', instance, host)),
      ]),
    );
    for (const listener of this.listeners) listener(cluster.arbiterId);
    void this.repeat.wake();
  }

  private async run(stop: AbortSignal): Promise<void> {
    const dependents = await this.dependencies.dependents(this.database.read);
    const due = dependents.filter(({ dependencies }) => !dependencies.every(isNeeded));
    await this.repeat.each(due, CLUSTERS_AT_ONCE, ({ id }) =>
      // This is the lease of the cluster's jobs, so none of them runs meanwhile.
      this.work.run('cluster', id, stop, async (visit) => {
        const cluster = await this.clusters.find(this.database.read, EVERYTHING, id);
        if (cluster && (await this.permits.windows([cluster])).length === 0) await this.protect(visit, cluster);
      }),
    );
  }

  private async protect(visit: Visit, cluster: ClusterWithNodes): Promise<void> {
    for (const dependency of cluster.dependencies.filter((one) => !isNeeded(one))) {
      // The undo of an unfinished job may still put another database in place.
      if (!(await this.refuse(visit, cluster, dependency)) || cluster.jobId !== null) continue;
      await this.database.write((tx) => this.dependencies.remove(tx, cluster.id, [dependency.id]));
      for (const listener of this.listeners) listener(cluster.arbiterId);
    }
  }

  /** @returns whether all nodes refuse that host now */
  private async refuse(visit: Visit, cluster: ClusterWithNodes, { instanceId }: Dependency): Promise<boolean> {
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    if (!instance) return true;
    // Until then it is not certain which certificate the new host serves with.
    if (instance.jobId !== null || awaitsNewHost(instance)) return false;
    // A cluster that was left behind at an earlier host keeps its vote there.
    const needed = cluster.dependencies.filter(isNeeded).map(({ certificateId }) => certificateId);
    const certificates = (await this.servers.ofFormerHosts(instance)).filter(({ id }) => !needed.includes(id));
    const attempts = cluster.nodes.map((node) =>
      visit(node, (host) => refuseServers(host, DatabaseDirectory.qdevice, certificates)).then(
        () => true,
        failedOnHost,
      ),
    );
    return (await Promise.all(attempts)).every(Boolean);
  }
}

/** The check `old_hosts_harmless` reports the clusters that remain. */
const failedOnHost = (thrown: unknown): false => {
  if (thrown instanceof SshFailure || thrown instanceof HostRefusal) return false;
  throw thrown;
};

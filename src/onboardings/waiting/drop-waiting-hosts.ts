import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { HostWork, type Visit } from '../../changes/engine/hosts/host-work.ts';
import { JobsStore } from '../../changes/engine/records/jobs.store.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { Clusters } from '../../inventory/clusters/clusters.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import { Installation } from '../../inventory/hosts/installation.ts';
import { asEnrolled } from '../../inventory/tunnels/try-login.ts';
import type { Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../../inventory/tunnels/tunnels.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { isTrustedSince } from '../../kernel/clock-change.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { OnboardingsStore } from '../onboardings.store.ts';

/** Ends the wait of a host: it stays once its cluster is approved, and is dropped if its invitation expires before that. */
@Injectable()
export class DropWaitingHosts {
  constructor(
    private readonly database: Database,
    private readonly store: OnboardingsStore,
    private readonly tunnelsStore: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly clustersStore: ClustersStore,
    private readonly clusters: Clusters,
    private readonly jobs: JobsStore,
    private readonly work: HostWork,
    private readonly installation: Installation,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('drop-waiting-hosts', (signal) => this.run(signal));
  }

  private async run(stop: AbortSignal): Promise<void> {
    const waiting = await this.tunnelsStore.waiting(this.database.read, EVERYTHING);
    if (waiting.length === 0) return;
    for (const id of await this.store.tunnelsWithVote(this.database.read))
      await this.database.write((tx) => this.endWait(tx, { id }));
    const expired = waiting.filter((host) => this.hasExpired(host));
    if (expired.length === 0) return;
    await this.work.run('drop-waiting', await this.installation.id(), stop, async (visit) => {
      for (const host of expired)
        if (await this.database.write((tx) => this.begin(tx, host))) await this.drop(visit, host);
    });
  }

  /** Deletes the record that was made for a plan, so that no job can start any more. @returns whether the host is to be dropped */
  private async begin(tx: Transaction, host: Tunnel): Promise<boolean> {
    if (!(await this.isStillExpired(tx, host))) return false;
    const clusterId = (await this.store.nodesOf(tx, host.customerId)).find(({ via }) => via === host.id)?.clusterId;
    if (clusterId !== undefined) {
      const cluster = await this.clustersStore.require(tx, EVERYTHING, clusterId);
      const jobs = await this.jobs.page(tx, EVERYTHING, { clusterId }, { limit: 1, after: null });
      // Somebody has approved it, even if its job has failed.
      if (jobs.items.length > 0 || cluster.state === 'onboarded') return (await this.endWait(tx, host), false);
      await this.clusters.remove(tx, THE_SERVICE, cluster);
    }
    const data = { tunnelId: host.id, name: host.hostname, fingerprint: host.fingerprint };
    await this.audit.record(tx, THE_SERVICE, host.customerId, { kind: 'tunnel.removal-begun', data });
    return true;
  }

  /** A host that cannot be reached keeps calling, and is refused. */
  private async drop(visit: Visit, host: Tunnel): Promise<void> {
    await visit(asEnrolled(host), (session) => session.change(SCRIPTS.removeTunnel)).catch(hostFailure);
    await this.database.write(async (tx) => {
      if (await this.isStillExpired(tx, host)) await this.tunnels.remove(tx, THE_SERVICE, host, 'not approved');
    });
  }

  private endWait(tx: Transaction, { id }: Pick<Tunnel, 'id'>): Promise<void> {
    return this.tunnelsStore.update(tx, id, { waitsUntil: null, reading: null });
  }

  private hasExpired({ waitsUntil, enrolledAt }: Tunnel): boolean {
    return isTrustedSince(this.clock, enrolledAt) && (waitsUntil ?? Infinity) <= this.clock.now();
  }

  /** It may have run a new line meanwhile. */
  private async isStillExpired(tx: Transaction, { id }: Tunnel): Promise<boolean> {
    const host = await this.tunnelsStore.find(tx, EVERYTHING, id);
    return host !== null && this.hasExpired(host);
  }
}

import { Injectable } from '@nestjs/common';
import { KeepAlerts } from '../alerts/keep-alerts.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { Generations } from '../certificates/generations.ts';
import { SightingsStore } from '../certificates/sightings.store.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { AbandonJob } from '../changes/engine/run/abandon-job.ts';
import { abandoned } from '../changes/rules/jobs/frozen.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { Arbiters } from '../inventory/arbiters/arbiters.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import type { Actor } from '../kernel/actor.ts';
import { requireWritten } from '../kernel/expected-version.ts';
import { Clock } from '../kernel/time.ts';
import type { Transaction } from '../platform/database/database.ts';
import { StoreStates } from '../votes/evaluate/store-states.ts';
import { ForgetStore } from './forget.store.ts';
import { RefuseCertificates } from './refuse-certificates.ts';
import { Removals, type RemovalTarget, type RemovedRows } from './removals.ts';

/** Removes everything that is on record for a cluster or an arbiter. History stays. */
@Injectable()
export class RemoveRecords {
  constructor(
    private readonly removals: Removals,
    private readonly store: ForgetStore,
    private readonly sightings: SightingsStore,
    private readonly arbiters: Arbiters,
    private readonly clusters: Clusters,
    private readonly jobs: AbandonJob,
    private readonly certificates: RefuseCertificates,
    private readonly generations: Generations,
    private readonly votes: StoreStates,
    private readonly alerts: KeepAlerts,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 412 if a cluster was changed, or a job began or was resumed, since the rows were read */
  async run(tx: Transaction, actor: Actor, { id }: RemovalTarget, rows: RemovedRows): Promise<void> {
    const { arbiter, instances, clusters } = rows;
    const now = this.clock.now();
    const instanceIds = instances.map((instance) => instance.id);
    await this.removals.hold(tx, rows, now);
    for (const job of await this.store.openJobs(tx, id, instanceIds)) await this.abandon(tx, actor, job);
    for (const certificate of await this.store.certificates(tx, arbiter ? { arbiterId: id } : { clusterId: id }))
      await this.certificates.order(tx, actor, certificate, arbiter === null);
    for (const cluster of clusters) {
      await this.votes.forget(tx, [cluster.id]);
      await this.stopWatching(tx, cluster.id);
      await this.store.deleteOf(tx, { clusterId: cluster.id }, now);
      for (const node of cluster.nodes) await this.sightings.forgetHost(tx, node.id);
      const data = { clusterId: cluster.id, name: cluster.name };
      await this.audit.record(tx, actor, cluster.customerId, { kind: 'cluster.forgotten', data });
      await this.clusters.remove(tx, actor, cluster);
    }
    if (arbiter) await this.removeArbiter(tx, actor, arbiter, instanceIds);
  }

  /** A frozen job can be neither continued nor undone without its hosts. */
  private async abandon(tx: Transaction, actor: Actor, frozen: Job): Promise<void> {
    requireWritten(frozen.state === 'frozen');
    await this.jobs.run(tx, actor, frozen, abandoned(frozen.kind, frozen.id));
    await this.alerts.resolveAll(tx, frozen.id, this.clock.now());
  }

  private async removeArbiter(
    tx: Transaction,
    actor: Actor,
    arbiter: Arbiter,
    instanceIds: readonly string[],
  ): Promise<void> {
    const arbiterId = arbiter.id;
    for (const id of [arbiterId, ...instanceIds]) await this.stopWatching(tx, id);
    for (const id of instanceIds) await this.generations.retire(tx, id, actor);
    await this.store.deleteOf(tx, { arbiterId }, this.clock.now());
    await this.sightings.forgetHost(tx, arbiterId);
    await this.arbiters.remove(tx, actor, arbiter);
  }

  private async stopWatching(tx: Transaction, id: string): Promise<void> {
    await this.store.deleteWatches(tx, id);
    await this.alerts.resolveAll(tx, id, this.clock.now());
  }
}

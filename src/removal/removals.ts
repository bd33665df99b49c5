import { Inject, Injectable } from '@nestjs/common';
import { KeepAlerts } from '../alerts/keep-alerts.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { Certificate } from '../certificates/certificate.entity.ts';
import { Generations } from '../certificates/generations.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { AbandonJob } from '../changes/engine/run/abandon-job.ts';
import { abandoned } from '../changes/rules/jobs/frozen.ts';
import { Departure } from '../changes/steps/access/departure.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { requireWritten } from '../kernel/expected-version.ts';
import { notFound } from '../kernel/refusal.ts';
import type { Scope } from '../kernel/scope.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { ConnectedNodes } from '../renewal/connected-nodes.ts';
import { StoreStates } from '../votes/evaluate/store-states.ts';
import { isCurrent } from '../votes/rules/state-now.ts';
import { ForgetStore } from './forget.store.ts';
import { RefuseCertificates } from './refuse-certificates.ts';
import type { Removal } from './rules/consequences.ts';
import { SightingsStore } from '../certificates/sightings.store.ts';

export interface RemovalTarget {
  readonly about: 'cluster' | 'arbiter';
  readonly id: string;
}

export interface RemovedRows extends Removal {
  readonly arbiter: Arbiter | null;
  readonly instances: readonly QnetdInstance[];
  readonly clusters: readonly ClusterWithNodes[];
  readonly jobs: readonly Job[];
  readonly certificates: readonly Certificate[];
}

/** Finds everything that is on record for a cluster or an arbiter, and removes it. History stays. */
@Injectable()
export class Removals {
  constructor(
    private readonly store: ForgetStore,
    private readonly sightings: SightingsStore,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly clusters: ClustersStore,
    private readonly entries: Clusters,
    private readonly hosts: HostsStore,
    private readonly jobs: AbandonJob,
    private readonly certificates: RefuseCertificates,
    private readonly generations: Generations,
    private readonly votes: StoreStates,
    private readonly alerts: KeepAlerts,
    private readonly connected: ConnectedNodes,
    private readonly audit: AuditStore,
    private readonly departure: Departure,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async find(session: Session, scope: Scope, { about, id }: RemovalTarget): Promise<RemovedRows> {
    return about === 'cluster' ? this.ofCluster(session, scope, id) : this.ofArbiter(session, scope, id);
  }

  /** @throws a refusal: 412 if a cluster was changed, or a job began or was resumed, since `find` */
  async carryOut(tx: Transaction, actor: Actor, { id }: RemovalTarget, rows: RemovedRows): Promise<void> {
    const { arbiter, instances, clusters } = rows;
    const now = this.clock.now();
    const instanceIds = instances.map((instance) => instance.id);
    // Jobs take the same locks in this order, so none can begin from here on.
    for (const instanceId of new Set([...instanceIds, ...clusters.map((cluster) => cluster.instanceId)]))
      await this.arbiters.findForUse(tx, instanceId);
    for (const cluster of clusters) requireWritten(await this.clusters.touch(tx, cluster, now));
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
      await this.entries.remove(tx, actor, cluster);
    }
    if (arbiter) await this.removeArbiter(tx, actor, arbiter, instanceIds);
  }

  private async ofCluster(session: Session, scope: Scope, id: string): Promise<RemovedRows> {
    const cluster = await this.clusters.require(session, scope, id);
    const instance = await this.arbiters.findInstance(session, cluster.instanceId);
    const served = await this.clusters.namesAtInstance(session, scope, cluster.instanceId);
    const connected = await this.connected.of(cluster);
    return {
      name: cluster.name,
      arbiter: null,
      instances: [],
      clusters: [cluster],
      jobs: await this.store.openJobs(session, id, []),
      certificates: await this.store.certificates(session, { clusterId: id }),
      isVoting: [...connected.values()].includes(true) || (await this.anyHasVote(session, [cluster])),
      needs: [],
      leavesInstance: instance?.state === 'prepared' && instance.customerId !== null && served.length === 1,
      commands: await this.commandsFor([cluster]),
    };
  }

  private async ofArbiter(session: Session, scope: Scope, id: string): Promise<RemovedRows> {
    const arbiter = await this.arbiters.find(session, scope, id);
    if (!arbiter) throw notFound('arbiter');
    const instances = await this.arbiters.instancesOf(session, scope, id);
    const instanceIds = instances.map((instance) => instance.id);
    const clusters = (
      await Promise.all(instanceIds.map((one) => this.clusters.ofInstance(session, scope, one)))
    ).flat();
    const needs = await this.dependencies.needsAt(session, arbiter);
    // A retired qnetd is not read any more, so its last reading may show clients for ever.
    const preparedIds = instances.filter(({ state }) => state === 'prepared').map((instance) => instance.id);
    return {
      name: arbiter.name,
      arbiter,
      instances,
      clusters,
      jobs: await this.store.openJobs(session, id, instanceIds),
      certificates: await this.store.certificates(session, { arbiterId: id }),
      isVoting: (await this.store.hasClients(session, preparedIds)) || (await this.anyHasVote(session, clusters)),
      needs: needs.filter(({ cluster }) => cluster.arbiterId !== id),
      leavesInstance: false,
      commands: await this.commandsFor(clusters),
    };
  }

  private async commandsFor(clusters: readonly ClusterWithNodes[]): Promise<Map<string, string>> {
    const commands = new Map<string, string>();
    for (const node of clusters.flatMap(({ nodes }) => nodes))
      commands.set(node.id, await this.departure.commandFor(node));
    return commands;
  }

  /** The nodes may report the vote even though the service cannot reach the arbiter. */
  private async anyHasVote(session: Session, clusters: readonly ClusterWithNodes[]): Promise<boolean> {
    for (const { id } of clusters) {
      const vote = await this.store.vote(session, id);
      if (vote && isCurrent(vote, this.clock.now()) && ['present', 'degraded'].includes(vote.presence)) return true;
    }
    return false;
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
    const { id: arbiterId, name, address, credentialId, hostKeyId } = arbiter;
    for (const id of [arbiterId, ...instanceIds]) await this.stopWatching(tx, id);
    for (const id of instanceIds) await this.generations.retire(tx, id, actor);
    await this.store.deleteOf(tx, { arbiterId }, this.clock.now());
    await this.sightings.forgetHost(tx, arbiterId);
    await this.arbiters.delete(tx, arbiterId);
    await this.hosts.deleteHostKey(tx, hostKeyId);
    await this.audit.record(tx, actor, null, {
      kind: 'arbiter.deleted',
      data: { arbiterId, name, address, credentialId },
    });
  }

  private async stopWatching(tx: Transaction, id: string): Promise<void> {
    await this.store.deleteWatches(tx, id);
    await this.alerts.resolveAll(tx, id, this.clock.now());
  }
}

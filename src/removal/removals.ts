import { Injectable } from '@nestjs/common';
import type { Certificate } from '../certificates/certificate.entity.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { Departure } from '../changes/steps/access/departure.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { requireWritten } from '../kernel/expected-version.ts';
import type { Scope } from '../kernel/scope.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { ConnectedNodes } from '../renewal/connected-nodes.ts';
import { isCurrent } from '../votes/rules/state-now.ts';
import { ForgetStore } from './forget.store.ts';
import { dependantsOf, type Removal } from './rules/consequences.ts';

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

/** Finds everything that is on record for a cluster or an arbiter. */
@Injectable()
export class Removals {
  constructor(
    private readonly store: ForgetStore,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly clusters: ClustersStore,
    private readonly connected: ConnectedNodes,
    private readonly departure: Departure,
    private readonly clock: Clock,
  ) {}

  async find(session: Session, scope: Scope, { about, id }: RemovalTarget): Promise<RemovedRows> {
    return about === 'cluster' ? this.ofCluster(session, scope, id) : this.ofArbiter(session, scope, id);
  }

  /** Jobs take the same locks in this order, so none can begin from here on. @throws a refusal: 412 if a cluster was changed since `find` */
  async hold(tx: Transaction, { instances, clusters }: RemovedRows, now: Instant): Promise<void> {
    for (const instanceId of new Set([...instances.map(({ id }) => id), ...clusters.map((one) => one.instanceId)]))
      await this.arbiters.findForUse(tx, instanceId);
    for (const cluster of clusters) requireWritten(await this.clusters.touch(tx, cluster, now));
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
      dependants: [],
      leavesInstance: instance?.state === 'prepared' && instance.customerId !== null && served.length === 1,
      commands: await this.commandsFor([cluster]),
    };
  }

  private async ofArbiter(session: Session, scope: Scope, id: string): Promise<RemovedRows> {
    const arbiter = await this.arbiters.require(session, scope, id);
    const instances = await this.arbiters.instancesOf(session, scope, id);
    const instanceIds = instances.map((instance) => instance.id);
    const clusters = (
      await Promise.all(instanceIds.map((one) => this.clusters.ofInstance(session, scope, one)))
    ).flat();
    const needs = await this.dependencies.needsAt(session, arbiter);
    const standby = await this.arbiters.standbyOf(session, id);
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
      dependants: dependantsOf(arbiter.name, standby, await this.store.invitations(session, id, this.clock.now())),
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
}

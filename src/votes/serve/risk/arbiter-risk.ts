import { Injectable } from '@nestjs/common';
import type { QnetdClient } from '../../../corosync/tools/qnetd-tool.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { Caller } from '../../../kernel/caller.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { notFound } from '../../../kernel/refusal.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock, type Instant } from '../../../kernel/time.ts';
import { EventLoopYielder } from '../../../platform/clock/event-loop-yielder.ts';
import { Database } from '../../../platform/database/database.ts';
import { EvaluateVotes } from '../../evaluate/evaluate-votes.ts';
import {
  isSafe,
  notKnown,
  restartImpactFrom,
  restartVerdict,
  whileLocked,
  whileOk,
  type Impact,
  type RestartImpact,
  type RestartVerdict,
} from '../../rules/restart-impact.ts';
import { stateNow } from '../../rules/state-now.ts';
import { clustersIn, type ArbiterView } from '../../rules/views.ts';
import { NewestViews } from '../../store/newest-views.ts';
import { RiskStore, type ClusterWithVote } from './risk.store.ts';
import { instanceSource } from '../../store/source.ts';

/** The part of an arbiter that the caller may see. */
interface VisibleArbiter {
  readonly arbiter: Arbiter;
  readonly instances: readonly QnetdInstance[];
  /** By the id of their instance. */
  readonly clusters: ReadonlyMap<string, readonly ClusterWithVote[]>;
  /** The caller may see everything on this arbiter. */
  readonly isWhole: boolean;
}

/** One node's connection to qnetd, with the registered cluster of that name. */
export interface ClientRow {
  readonly instanceId: string;
  readonly clusterName: string;
  readonly cluster: ClusterWithVote | null;
  readonly client: QnetdClient;
}

export interface ListedClients extends Pick<VisibleArbiter, 'isWhole'> {
  readonly views: readonly InstanceView[];
  readonly clients: readonly ClientRow[];
}

export interface ClusterImpact extends RestartImpact {
  /** Null for a connected cluster that is not registered. */
  readonly clusterId: string | null;
  readonly customerId: string | null;
  readonly name: string;
}

export interface InstanceImpact {
  readonly instance: QnetdInstance;
  readonly safe: boolean;
  readonly clusters: readonly ClusterImpact[];
  /** Why a vote would not return, or the list of connected clusters may be incomplete. */
  readonly findings: readonly Finding[];
}

export interface ArbiterImpact {
  readonly arbiterId: string;
  readonly at: Instant;
  readonly safe: boolean;
  readonly verdict: RestartVerdict;
  readonly instances: readonly InstanceImpact[];
}

export interface InstanceView {
  readonly instance: QnetdInstance;
  /** Null before the first reading. */
  readonly view: ArbiterView | null;
  readonly isFresh: boolean;
}

/**
 * Who depends on an arbiter. Customers see only the instances that serve them, and only their own clusters there.
 * Every method throws `notFound` for an arbiter that does not exist or does not serve the caller.
 */
@Injectable()
export class ArbiterRisk {
  private readonly yielder = new EventLoopYielder();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly risk: RiskStore,
    private readonly views: NewestViews,
    private readonly locks: RebootLocksStore,
    private readonly evaluate: EvaluateVotes,
    private readonly clock: Clock,
  ) {}

  /** The clients that were connected when qnetd was last read. */
  async clients(caller: Caller, arbiterId: string): Promise<ListedClients> {
    const { instances, clusters, isWhole } = await this.find(caller, arbiterId);
    const views = await Promise.all(instances.map((instance) => this.viewOf(instance)));
    const clients = views.flatMap((view) => rowsOf(view, clusters.get(view.instance.id) ?? []));
    return { views, isWhole, clients: clients.filter(({ cluster }) => isWhole || cluster !== null) };
  }

  /** Which clusters would lose quorum if the arbiter's qnetd stopped now. */
  async restartImpact(caller: Caller, arbiterId: string): Promise<ArbiterImpact> {
    const arbiter = await this.find(caller, arbiterId);
    const impacts = await this.impactsOn([...arbiter.clusters.values()].flat().filter(isWatched));
    const instances: InstanceImpact[] = [];
    for (const instance of arbiter.instances)
      instances.push(await this.impactOfInstance(arbiter, await this.viewOf(instance), impacts));
    const safe = instances.every((instance) => instance.safe);
    const clusters = instances.flatMap((instance) => instance.clusters);
    return { arbiterId, at: this.clock.now(), safe, verdict: restartVerdict(safe, clusters), instances };
  }

  private async find({ scope }: Caller, arbiterId: string): Promise<VisibleArbiter> {
    const session = this.database.read;
    const arbiter = await this.arbiters.find(session, EVERYTHING, arbiterId);
    const served = arbiter ? await this.risk.servedBy(session, scope, arbiterId) : [];
    const isWhole = scope.kind === 'all';
    if (!arbiter || (!isWhole && served.length === 0)) throw notFound('arbiter');
    const clusters = Map.groupBy(served, ({ instanceId }) => instanceId);
    const instances = await this.arbiters.instancesOf(session, EVERYTHING, arbiterId);
    return { arbiter, clusters, isWhole, instances: instances.filter(({ id }) => isWhole || clusters.has(id)) };
  }

  private async viewOf(instance: QnetdInstance): Promise<InstanceView> {
    const source = instanceSource(instance);
    const newest = await this.views.of(source);
    const view = newest && { ...newest.content, at: newest.lastAt };
    return { instance, view, isFresh: view !== null && this.evaluate.isFresh(source, view.at, this.clock.now()) };
  }

  private async impactOfInstance(
    { arbiter, clusters, isWhole }: VisibleArbiter,
    seen: InstanceView,
    known: ReadonlyMap<string, RestartImpact>,
  ): Promise<InstanceImpact> {
    await this.yielder.yieldIfDue();
    const { instance } = seen;
    const own = clusters.get(instance.id) ?? [];
    const impacts = unwatchedOn(seen, own).filter(({ clusterId }) => isWhole || clusterId !== null);
    for (const { id: clusterId, customerId, name } of own.filter(isWatched))
      impacts.push({ clusterId, customerId, name, ...(known.get(clusterId) ?? unknownImpact(name)) });
    const isListKnown = seen.isFresh && seen.view?.reading.kind === 'known';
    const findings = isWhole && instance.state === 'prepared' && !isListKnown ? [listUnknown(arbiter.name)] : [];
    return { instance, clusters: impacts, findings, safe: isSafe(impacts) && findings.length === 0 };
  }

  /** @returns by the id of the cluster */
  private async impactsOn(watched: readonly ClusterWithVote[]): Promise<ReadonlyMap<string, RestartImpact>> {
    const session = this.database.read;
    const votes = new Map(watched.map(({ id, vote }) => [id, vote]));
    const locks = new Map((await this.locks.held(session)).map((lock) => [lock.clusterId, lock]));
    const impacts = new Map<string, RestartImpact>();
    for (const cluster of await this.clusters.findAll(session, EVERYTHING, [...votes.keys()])) {
      const lock = locks.get(cluster.id);
      impacts.set(cluster.id, lock ? whileLocked(lock) : await this.impactOn(cluster, votes.get(cluster.id) ?? null));
    }
    return impacts;
  }

  /** The stored state does not show a shutdown, so a healthy cluster needs its newest views too. */
  private async impactOn(cluster: ClusterWithNodes, vote: ClusterWithVote['vote']): Promise<RestartImpact> {
    await this.yielder.yieldIfDue();
    const { views } = await this.evaluate.gather(cluster);
    return stateNow(vote, this.clock.now()) === 'ok' ? whileOk(views) : restartImpactFrom(views);
  }
}

const rowsOf = ({ instance, view }: InstanceView, own: readonly ClusterWithVote[]): ClientRow[] => {
  const byName = new Map(own.map((cluster) => [cluster.name, cluster]));
  return clustersIn(view?.reading).flatMap(({ name: clusterName, clients }) => {
    const cluster = byName.get(clusterName) ?? null;
    return clients.map((client) => ({ instanceId: instance.id, clusterName, client, cluster }));
  });
};

const unknownImpact = (name: string): RestartImpact => notKnown(name, 'none of its nodes was read recently.');

const isWatched = ({ state }: ClusterWithVote): boolean => state === 'onboarded';

/**
 * Connected clusters whose nodes are not watched: they are not registered here or not onboarded, for example because the onboarding is
 * still running or the device was set up by hand. All that is known is that they rely on qnetd.
 */
const unwatchedOn = ({ view }: InstanceView, own: readonly ClusterWithVote[]): ClusterImpact[] => {
  const byName = new Map(own.map((cluster) => [cluster.name, cluster]));
  return clustersIn(view?.reading).flatMap(({ name }) => {
    const cluster = byName.get(name);
    if (cluster && isWatched(cluster)) return [];
    return [{ clusterId: cluster?.id ?? null, customerId: cluster?.customerId ?? null, name, ...unknownImpact(name) }];
  });
};

const listUnknown = (arbiterName: string): Finding => warning('connected_clusters_unknown', arbiterName);

export const withImpact = ({ clusters }: InstanceImpact, impact: Impact): ClusterImpact[] =>
  clusters.filter((cluster) => cluster.impact === impact);

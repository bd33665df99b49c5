import { Injectable, Inject } from '@nestjs/common';
import { CustomersStore } from '../../customers/customers.store.ts';
import { placeOf, STOCK_INSTANCE } from '../../corosync/qnetd/instance-place.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../../inventory/arbiters/dependencies.store.ts';
import { portsOf, voteAddressOf, votePortOf } from '../../inventory/arbiters/rules/vote-address.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { nodeId, type ClusterName } from '../../kernel/names.ts';
import { freshUntil, limitsOf } from '../rules/cadence.ts';
import { isFresh, type Inventory, type ClusterViews } from '../rules/views.ts';
import { voteState } from '../rules/evaluate-vote.ts';
import { hasRepairCommand } from '../rules/rule.ts';
import type { VoteState } from '../rules/vote-state.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { PortFirewalls } from './port-firewalls.ts';
import { NewestViews, type NewestView } from '../store/newest-views.ts';
import type { NodeViewContent } from '../store/raw-reading.ts';
import { showsDevice, withForeignDevice } from '../rules/foreign-device.ts';
import { nodeSource, stockSource, type InstanceSource, type NodeSource, type Source } from '../store/source.ts';
import type { ArbiterViewContent } from '../rules/instance-state.ts';

/** The vote state of a cluster at one moment. */
export interface Evaluation {
  readonly cluster: ClusterWithNodes;
  readonly vote: VoteState;
  readonly views: ClusterViews;
  readonly at: Instant;
  /** The sources with fresh views, on which it is based. */
  readonly sources: readonly Source[];
  /** When the first of those views expires. */
  readonly freshUntil: Instant | null;
}

/** Evaluates the votes of clusters from the newest views. Changes nothing. */
@Injectable()
export class EvaluateVotes {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly customers: CustomersStore,
    private readonly views: NewestViews,
    private readonly firewalls: PortFirewalls,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  async run(cluster: ClusterWithNodes): Promise<Evaluation> {
    const { views, sources } = await this.gather(cluster);
    const vote = await this.stateOf(cluster, views);
    return { cluster, vote, views, at: views.at, sources, freshUntil: freshUntil(views) };
  }

  /** What an evaluation is based on. Predictions need no more than that. */
  async gather(cluster: ClusterWithNodes): Promise<Pick<Evaluation, 'views' | 'sources'>> {
    const { instance, nodes } = sourcesOf(cluster);
    const ofArbiter = await this.views.of(instance);
    const ofNodes: { source: NodeSource; view: NewestView<NodeViewContent> }[] = [];
    for (const source of nodes) {
      const view = await this.views.of(source);
      if (view) ofNodes.push({ source, view });
    }
    const firewall = await this.firewalls.ofCluster(cluster);
    const unit = await this.stoppedUnitOf(cluster.instanceId, ofArbiter?.content);
    const otherQnetds = await this.otherQnetdsOf(cluster);
    const at = this.clock.now();
    const views: ClusterViews = {
      inventory: { ...inventoryOf(cluster), firewall, unit, otherQnetds },
      arbiter: ofArbiter && { ...ofArbiter.content, at: ofArbiter.lastAt, unchanged: ofArbiter.unchanged },
      nodes: ofNodes.map(({ source, view }) => ({
        ...view.content,
        id: source.nodeId,
        address: source.address,
        at: view.lastAt,
        unchanged: view.unchanged,
        source: source.kind,
      })),
      at,
      limits: limitsOf(this.config.cadence),
    };
    const sources = [{ source: instance, view: ofArbiter }, ...ofNodes]
      .filter(({ source, view }) => view && this.isFresh(source, view.lastAt, at))
      .map(({ source }) => source);
    return { views, sources };
  }

  /** The systemd unit of a qnetd that has to be started. Votes are evaluated often, so the instance is loaded only if it does not run. */
  async stoppedUnitOf(instanceId: string, content: ArbiterViewContent | undefined): Promise<string | undefined> {
    if (content?.status?.kind !== 'down' && content?.reading.kind !== 'down') return undefined;
    // The stock qnetd of a cluster that is not onboarded has no record.
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    return (instance ? placeOf(instance) : STOCK_INSTANCE).unit;
  }

  private async otherQnetdsOf(cluster: ClusterWithNodes): Promise<Inventory['otherQnetds']> {
    return (await this.dependencies.otherQnetdsOf(this.database.read, cluster)).map(({ arbiter, instance }) => ({
      address: voteAddressOf(arbiter),
      port: votePortOf(instance),
      unit: placeOf(instance).unit,
    }));
  }

  /** Votes are evaluated often, so the customer and the qnetd are loaded only if a finding needs them. */
  async stateOf(cluster: ClusterWithNodes, views: ClusterViews): Promise<VoteState> {
    const vote = voteState(views);
    const mayUseOtherQnetd =
      cluster.state === 'onboarded' &&
      views.nodes.some(showsDevice) &&
      vote.findings.some(({ code }) => code === 'cluster_absent_at_arbiter' || code === 'qdevice_down');
    if (!mayUseOtherQnetd && !hasRepairCommand(vote)) return vote;
    const customer = await this.customers.find(this.database.read, EVERYTHING, cluster.customerId);
    const path = customer ? `${customer.name}/${cluster.name}` : cluster.name;
    const qnetd = mayUseOtherQnetd ? await this.recordedQnetd(cluster) : undefined;
    return voteState({ ...views, inventory: { ...views.inventory, path, qnetd } });
  }

  private async recordedQnetd({ arbiterId, instanceId }: ClusterWithNodes): Promise<Inventory['qnetd']> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    return arbiter && instance
      ? { host: voteAddressOf(arbiter), port: votePortOf(instance), ports: portsOf(instance) }
      : undefined;
  }

  /** The evidence about a cluster that is not onboarded. Older views than its record may show a device that was removed since. */
  async asFound(cluster: ClusterWithNodes): Promise<ClusterViews> {
    const { views } = await this.gather({ ...cluster, instanceId: stockSource(cluster.arbiterId).instanceId });
    return withForeignDevice({ ...views, nodes: views.nodes.filter(({ at }) => at >= cluster.updatedAt) });
  }

  /** Whether a view taken at `viewAt` is still fresh at `at`. */
  isFresh(source: Source, viewAt: Instant, at: Instant): boolean {
    return isFresh({ at: viewAt }, at, this.limitOf(source));
  }

  hasExpired(source: Source, viewAt: Instant): boolean {
    return !this.isFresh(source, viewAt, this.clock.now());
  }

  private limitOf({ kind }: Source): number {
    const { arbiterFreshMs, nodeFreshMs } = limitsOf(this.config.cadence);
    return kind === 'arbiter' ? arbiterFreshMs : nodeFreshMs;
  }

  /** Skips clusters that are not onboarded: they are not watched and have no stored state. */
  async evaluateAll(clusterIds: Iterable<string>): Promise<readonly Evaluation[]> {
    const clusters = await this.clusters.findAll(this.database.read, EVERYTHING, [...clusterIds]);
    const evaluations: Evaluation[] = [];
    const yielder = new EventLoopYielder();
    for (const cluster of clusters) {
      if (cluster.state !== 'onboarded') continue;
      await yielder.yieldIfDue();
      evaluations.push(await this.run(cluster));
    }
    return evaluations;
  }

  /**
   * When the first of the newest views of these sources expires.
   * @returns null if one of them has already expired
   */
  async stillFreshUntil(sources: readonly Source[]): Promise<Instant | null> {
    const now = this.clock.now();
    const ends: number[] = [];
    for (const source of sources) {
      const view = await this.views.of(source);
      ends.push(view ? view.lastAt + this.limitOf(source) + 1 : now);
    }
    const first = Math.min(...ends);
    return first > now && first < Infinity ? (first as Instant) : null;
  }
}

/** All sources of readings about a cluster. */
export const sourcesOf = (cluster: ClusterWithNodes): { instance: InstanceSource; nodes: readonly NodeSource[] } => ({
  instance: { kind: 'arbiter', instanceId: cluster.instanceId, arbiterId: cluster.arbiterId },
  nodes: cluster.nodes.flatMap((node) => [nodeSource(node), nodeSource(node, 'push')]),
});

/** The registered cluster in the form that the rules use. */
export const inventoryOf = (cluster: ClusterWithNodes): Inventory => ({
  clusterName: cluster.name as ClusterName,
  nodes: cluster.nodes.map((node) => ({
    id: node.id,
    nodeId: node.nodeId === null ? null : nodeId(node.nodeId),
    address: node.address,
    isRouted: node.via !== null,
    ...(node.wayIn === null || node.wayIn === node.address ? {} : { wayIn: node.wayIn }),
    ...(node.name === null ? {} : { name: node.name }),
  })),
  device: cluster.device,
  ...formerQnetdsOf(cluster),
  hasJob: cluster.jobId !== null,
});

const formerQnetdsOf = ({ dependencies }: ClusterWithNodes): Pick<Inventory, 'formerQnetds'> => {
  const left = dependencies.filter(({ kind }) => kind === 'left-behind');
  return left.length > 0 ? { formerQnetds: left.map(({ address, unit }) => ({ address, unit })) } : {};
};

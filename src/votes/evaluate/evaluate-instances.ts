import { Injectable } from '@nestjs/common';
import { hasElapsed, isInFuture } from '../../kernel/clock-change.ts';
import { DependenciesStore } from '../../inventory/arbiters/dependencies.store.ts';
import type { ClusterAtInstance } from '../../inventory/clusters/clusters-at-instance.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { comesFrom, outsideAddressOf } from '../rules/addresses.ts';
import { foreignAddressesIn } from '../rules/client-addresses.ts';
import type { RegisteredCluster } from '../rules/imposters.ts';
import { instanceState, type ArbiterViewContent } from '../rules/instance-state.ts';
import { foldedName, changedClusters } from '../rules/changed-clusters.ts';
import { Clock, MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { findingsKey } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { NewestViews, type ViewContent } from '../store/newest-views.ts';
import { isStock, type InstanceSource, type Source } from '../store/source.ts';
import { EvaluateVotes } from './evaluate-votes.ts';
import type { InstanceStateRow } from '../store/vote.entity.ts';
import { VotesStore } from '../store/votes.store.ts';
import { clustersIn } from '../rules/views.ts';

/** A healthy instance is evaluated again after this time even if its readings are the same, because the registered clusters may have changed. */
const REEVALUATE_AFTER_MS = MINUTE_MS;

/** An instance that was read again. */
export interface ReadInstance {
  readonly source: InstanceSource;
  readonly isChanged: boolean;
  /** The folded names of the clusters whose data changed; `all` if the state of qnetd itself changed. */
  readonly clusters: ReadonlySet<string> | 'all';
}

/** What a batch of readings changes. Only the clusters affected are evaluated again. */
export class ReadingChanges {
  readonly clusterIds: Set<string>;
  /** Clusters for which only the agents on their nodes reported a change. */
  readonly reported = new Set<string>();
  /** Clusters with a node that said the same as before. */
  readonly repeated = new Set<string>();
  private readonly byInstance = new Map<string, ReadInstance>();

  /** @param clusterIds clusters to evaluate again in any case */
  constructor(clusterIds: readonly string[]) {
    this.clusterIds = new Set(clusterIds);
  }

  /** Leaves out a stock qnetd, which has neither a stored state nor alerts. */
  get instances(): readonly ReadInstance[] {
    return [...this.byInstance.values()].filter(({ source }) => !isStock(source));
  }

  addUnchanged(source: Source): void {
    if (source.kind !== 'arbiter') this.repeated.add(source.clusterId);
    else if (!this.byInstance.has(source.instanceId))
      this.byInstance.set(source.instanceId, { source, isChanged: false, clusters: new Set() });
  }

  /** @param before the previous view; null if there was none or it had expired */
  addChanged(source: Source, before: ViewContent | null, now: ViewContent): void {
    if (source.kind !== 'arbiter') {
      (source.kind === 'push' ? this.reported : this.clusterIds).add(source.clusterId);
      return;
    }
    const changed = changedClusters(before as ArbiterViewContent | null, now as ArbiterViewContent);
    const earlier = this.byInstance.get(source.instanceId)?.clusters ?? new Set<string>();
    const clusters = changed === 'all' || earlier === 'all' ? 'all' : new Set([...earlier, ...changed]);
    this.byInstance.set(source.instanceId, { source, isChanged: true, clusters });
  }
}

/** Evaluates each qnetd instance from its newest view: whether it answers, and whether unauthorised clients are connected. */
@Injectable()
export class EvaluateInstances {
  private readonly evaluated = new Map<string, { readonly at: Instant; readonly isSettled: boolean }>();

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly views: NewestViews,
    private readonly evaluate: EvaluateVotes,
    private readonly votes: VotesStore,
    private readonly clock: Clock,
  ) {}

  /** @returns the rows that have changed; `evaluateAt` is null if no alert can have (see `VotesStore.putInstanceStates`) */
  async run(instances: readonly ReadInstance[]): Promise<readonly InstanceStateRow[]> {
    const rows: InstanceStateRow[] = [];
    for (const { source } of instances.filter((instance) => this.isDue(instance))) {
      const row = await this.changedStateOf(source);
      if (row) rows.push(row);
    }
    return rows;
  }

  /** The ids of the clusters to evaluate again. */
  async changedClusterIds({ clusterIds, instances }: ReadingChanges): Promise<ReadonlySet<string>> {
    const changed = new Set(clusterIds);
    for (const { source, clusters } of instances) {
      if (clusters !== 'all' && clusters.size === 0) continue;
      const names = await this.clusters.namesAtInstance(this.database.read, EVERYTHING, source.instanceId);
      for (const { id, name } of names) if (clusters === 'all' || clusters.has(foldedName(name))) changed.add(id);
    }
    return changed;
  }

  private isDue({ source, isChanged }: ReadInstance): boolean {
    const last = this.evaluated.get(source.instanceId);
    return isChanged || !last?.isSettled || hasElapsed(last.at, REEVALUATE_AFTER_MS, this.clock.now());
  }

  /** @returns null if the stored row says the same */
  private async changedStateOf(source: InstanceSource): Promise<InstanceStateRow | null> {
    const session = this.database.read;
    const view = await this.views.of(source);
    if (!view) throw new Error(`qnetd ${source.instanceId} has never been read`);
    const { registered, awaitsVote } = await this.registeredAt(source, view.content);
    const unit = await this.evaluate.stoppedUnitOf(source.instanceId, view.content);
    const { state, findings, clients } = instanceState(view.content, registered, unit);
    const at = this.clock.now();
    const known = await this.votes.findInstanceState(session, source.instanceId);
    this.evaluated.set(source.instanceId, { at, isSettled: state === 'ok' && !awaitsVote });
    const isChanged =
      known?.state !== state || findingsKey(known.findings) !== findingsKey(findings) || isInFuture(known.judgedAt, at);
    const shown = JSON.stringify([source.arbiterId, clients, findings]);
    if (!isChanged && shown === JSON.stringify([known.arbiterId, known.clients, known.findings])) return null;
    return {
      instanceId: source.instanceId,
      arbiterId: source.arbiterId,
      state,
      findings,
      clients,
      judgedAt: at,
      since: known?.state === state ? (Math.min(known.since, at) as Instant) : at,
      evaluateAt: isChanged ? at : null,
    };
  }

  /**
   * Loads the other addresses of a node only if its client does not come from the registered one. If it comes from none of them, the
   * vote decides whose it is. For a node that is known to be behind a router, only the vote reports that.
   */
  private async registeredAt(
    { instanceId }: InstanceSource,
    { reading }: ArbiterViewContent,
  ): Promise<{ registered: RegisteredCluster[]; awaitsVote: boolean }> {
    const listed = new Map(clustersIn(reading).map(({ name, clients }) => [name, clients]));
    const registered: RegisteredCluster[] = [];
    let awaitsVote = false;
    const yielder = new EventLoopYielder();
    for (const { id, name, nodes } of await this.clustersAt(instanceId, [...listed.keys()])) {
      await yielder.yieldIfDue();
      const known: RegisteredCluster['nodes'][number][] = [];
      let isInDoubt = false;
      for (const node of nodes) {
        const clients = listed.get(name)?.filter(({ nodeId }) => nodeId === node.nodeId) ?? [];
        const isElsewhere = clients.some((client) => !comesFrom(client, [node.address]));
        const heard = isElsewhere ? await this.views.addressesOf(node) : [];
        const one = { nodeId: node.nodeId, wayIn: node.wayIn, addresses: [node.address, ...heard] };
        known.push(one);
        isInDoubt ||=
          outsideAddressOf(one) === null && clients.some((client) => comesFrom(client, one.addresses) === false);
      }
      const vote = isInDoubt ? await this.votes.findState(this.database.read, EVERYTHING, id) : null;
      registered.push({ name, nodes: known, foreignAddresses: foreignAddressesIn(vote) });
      awaitsVote ||= isInDoubt;
    }
    return { registered, awaitsVote };
  }

  /** A node at the other qnetd of a move may have nothing but that vote, and must not be reported as a stranger (invariant 40). */
  private async clustersAt(instanceId: string, listed: readonly string[]): Promise<ClusterAtInstance[]> {
    const session = this.database.read;
    const own = await this.clusters.atInstance(session, EVERYTHING, instanceId);
    const names = new Set(own.map(({ name }) => name));
    if (listed.every((name) => names.has(name))) return own;
    const visitorIds = await this.dependencies.visitorIdsOf(session, instanceId);
    return [...(await this.clusters.findAll(session, EVERYTHING, visitorIds)), ...own];
  }
}

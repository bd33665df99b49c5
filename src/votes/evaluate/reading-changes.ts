import type { ViewContent } from '../store/newest-view.ts';
import type { ArbiterViewContent } from '../rules/instance-state.ts';
import { changedClusters } from '../rules/changed-clusters.ts';
import { isStock, type InstanceSource, type Source } from '../store/source.ts';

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

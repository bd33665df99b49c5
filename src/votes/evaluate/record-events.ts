import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { eventsAfter } from '../rules/events/checked-events.ts';
import { ofCluster, type Condition } from '../rules/events/event.ts';
import { withSavedByVote } from '../rules/events/saved-by-vote.ts';
import { ClusterEventsStore, type Revision } from '../store/events/cluster-events.store.ts';

/** What a check has shown of a cluster. */
export interface Checked extends Pick<Revision, 'cluster'> {
  /** Null if the cluster is no longer watched. */
  readonly nodeCount: number | null;
  readonly conditions: readonly Condition[];
  readonly at: Instant;
  /** Since when the service had not watched the cluster before this check. */
  readonly unwatchedSince?: Instant;
}

/** Begins and ends the events of clusters as the checks show them. */
@Injectable()
export class RecordEvents {
  constructor(private readonly events: ClusterEventsStore) {}

  async run(tx: Transaction, checks: readonly Checked[], now: Instant): Promise<void> {
    if (checks.length === 0) return;
    const clusterIds = checks.map(({ cluster }) => cluster.id);
    const openOf = Map.groupBy(await this.events.open(tx, clusterIds), ({ clusterId }) => clusterId);
    const revisions: Revision[] = [];
    for (const { cluster, nodeCount, conditions, at, unwatchedSince } of checks) {
      const open = openOf.get(cluster.id) ?? [];
      // Whether the vote has saved a cluster depends on all that happened while its node was down.
      const downSince = open.filter(({ kind }) => kind === 'node_down').map(({ from }) => from);
      const since = Math.min(at, ...downSince) as Instant;
      const before = downSince.length > 0 ? await this.events.since(tx, cluster.id, since) : open;
      const watched = unwatchedSince ? eventsAfter(before, [ofCluster('unchecked')], unwatchedSince) : before;
      const after = eventsAfter(watched, conditions, at);
      revisions.push({ cluster, before, after: nodeCount ? withSavedByVote(after, since, nodeCount) : after });
    }
    await this.events.revise(tx, revisions, now);
  }
}

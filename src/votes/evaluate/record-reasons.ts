import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import { Database, type Session } from '../../platform/database/database.ts';
import type { VoteReason } from '../rules/events/event.ts';
import { withSeenReasons } from '../rules/events/reasons.ts';
import { ClusterEventsStore, type Revision } from '../store/events/cluster-events.store.ts';
import { VotesStore } from '../store/votes.store.ts';

/** By the id of the cluster. */
export type SeenReasons = ReadonlyMap<string, readonly VoteReason[]>;

/** Notes on the events that last why the vote is missing. */
@Injectable()
export class RecordReasons {
  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly events: ClusterEventsStore,
  ) {}

  async run(seen: SeenReasons, now: Instant): Promise<void> {
    // Most rounds add nothing, and need no write transaction.
    const clusterIds = (await this.revisions(this.database.read, seen, [...seen.keys()], now)).map(
      ({ cluster }) => cluster.id,
    );
    if (clusterIds.length === 0) return;
    await this.database.write(async (tx) => {
      // Keeps evaluations and corrections out.
      await this.votes.statesForChange(tx, clusterIds);
      await this.events.revise(tx, await this.revisions(tx, seen, clusterIds, now), now);
    });
  }

  private async revisions(
    session: Session,
    seen: SeenReasons,
    clusterIds: string[],
    now: Instant,
  ): Promise<Revision[]> {
    const open = clusterIds.length === 0 ? [] : await this.events.open(session, clusterIds);
    return open.flatMap((event) => {
      const after = withSeenReasons([event], seen.get(event.clusterId) ?? [], now);
      return after[0] === event
        ? []
        : { cluster: { id: event.clusterId, customerId: event.customerId }, before: [event], after };
    });
  }
}

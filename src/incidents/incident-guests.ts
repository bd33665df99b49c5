import { Injectable } from '@nestjs/common';
import { recoveriesIn } from '../guests/rules/recovery.ts';
import { MINUTE_MS, plus } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import type { GuestRecovery } from '../votes/rules/events/guest-recovery.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import type { Incident } from './incident.entity.ts';
import { mayBeAboutNodes } from './rules/guest-news.ts';

/** Umpire notices a failure up to a minute late, and the journals may then date it earlier. */
const SLACK_MS = MINUTE_MS;

/** What has become of the guests whose nodes were down during an incident. */
@Injectable()
export class IncidentGuests {
  constructor(private readonly events: ClusterEventsStore) {}

  async of(session: Session, incident: Incident): Promise<GuestRecovery[]> {
    const { clusterId, key, since, clearedAt, resolvedAt } = incident;
    if (clusterId === null || !mayBeAboutNodes(key)) return [];
    const [from, to] = [plus(since, -SLACK_MS), clearedAt ?? resolvedAt];
    return recoveriesIn(
      await (to === null
        ? this.events.since(session, clusterId, from)
        : this.events.during(session, clusterId, { from, to })),
    );
  }
}

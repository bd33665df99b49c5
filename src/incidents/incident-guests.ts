import { Injectable } from '@nestjs/common';
import { recoveriesIn } from '../guests/rules/recovery.ts';
import { MINUTE_MS, plus } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import type { GuestRecovery } from '../votes/rules/events/guest-recovery.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import type { Incident } from './incident.entity.ts';

/** Certificates, disks and bad connections have other keys. */
const mayBeAboutNodes = (key: string): boolean => /^(?:cluster|quorum|site|outage|guest_down:cluster):[^:]+$/.test(key);

/** A guest that stays down counts from the return of its node, and the journals may date that earlier. */
const slackOf = (key: string): number => (key.startsWith('guest_down:') ? MINUTE_MS : 0);

/** What has become of the guests whose nodes were down during an incident. */
@Injectable()
export class IncidentGuests {
  constructor(private readonly events: ClusterEventsStore) {}

  async of(session: Session, incident: Incident): Promise<GuestRecovery[]> {
    const { clusterId, key, since, clearedAt, resolvedAt } = incident;
    if (clusterId === null || !mayBeAboutNodes(key)) return [];
    const [from, to] = [plus(since, -slackOf(key)), clearedAt ?? resolvedAt];
    return recoveriesIn(
      await (to === null
        ? this.events.since(session, clusterId, from)
        : this.events.during(session, clusterId, { from, to })),
    );
  }
}

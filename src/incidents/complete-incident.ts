import { Injectable } from '@nestjs/common';
import type { Assessment } from '../diagnosis/rules/cause.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import type { Incident } from './incident.entity.ts';
import { MembersStore } from './members.store.ts';
import { dated, explained } from './rules/by-events.ts';

/** Makes an incident agree with the events of its clusters, before its first message and at its end. */
@Injectable()
export class CompleteIncident {
  constructor(
    private readonly members: MembersStore,
    private readonly events: ClusterEventsStore,
  ) {}

  /** @param remaining what was still wrong before it ended */
  async run(session: Session, incident: Incident, now: Instant, remaining?: Assessment): Promise<Incident> {
    const { customerId, since, state } = incident;
    if (customerId === null) return incident;
    const clusterIds = (await this.members.affected(session, incident, null, now)).map(({ clusterId }) => clusterId);
    const byCluster: ClusterEvent[][] = [];
    for (const id of clusterIds) byCluster.push(await this.events.since(session, id, since));
    const corrected = dated(incident, byCluster.flat(), now);
    return state === 'resolved' ? explained(corrected, byCluster, remaining) : corrected;
  }
}

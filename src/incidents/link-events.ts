import { Injectable, type OnModuleInit } from '@nestjs/common';
import { chunksOf } from '../kernel/chunks.ts';
import { instant } from '../kernel/time.ts';
import type { Transaction } from '../platform/database/database.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { EventLinksStore } from './event-links.store.ts';
import type { Incident } from './incident.entity.ts';
import { isAbout, mayBeAboutEvents } from './rules/event-links.ts';
import type { Sighting } from './rules/sighting.ts';

/** Stores on each event which incidents are about it. Either may come first, and the journals correct the times of both. */
@Injectable()
export class LinkEvents implements OnModuleInit {
  constructor(
    private readonly store: EventLinksStore,
    private readonly events: ClusterEventsStore,
  ) {}

  onModuleInit(): void {
    this.events.onChange((tx, events) => this.afterEvents(tx, events));
  }

  async afterEvents(tx: Transaction, events: readonly ClusterEvent[]): Promise<void> {
    for (const some of chunksOf(events)) {
      const clusterIds = [...new Set(some.map(({ clusterId }) => clusterId))];
      const incidents = await this.store.incidents(tx, clusterIds, Math.min(...some.map(({ from }) => from)));
      const links = new Map<string, string[]>();
      for (const event of some) {
        const own = (incidents.get(event.clusterId) ?? []).filter((incident) => isAbout(incident, event));
        const ids = own.map(({ id }) => id).toSorted();
        if (ids.join() !== (event.incidentIds ?? []).join()) links.set(event.id, ids);
      }
      await this.store.put(tx, links);
    }
  }

  /** @param incidents as they were and as they are now, because a start can move either way */
  async afterIncidents(tx: Transaction, incidents: readonly Incident[], sightings: readonly Sighting[]): Promise<void> {
    const starts = new Map<string, number>();
    const note = (clusterId: string, since: number) =>
      starts.set(clusterId, Math.min(since, starts.get(clusterId) ?? since));
    for (const [id, versions] of Map.groupBy(incidents.filter(mayBeAboutEvents), (incident) => incident.id)) {
      const since = Math.min(...versions.map((version) => version.since));
      for (const clusterId of await this.store.clustersOf(tx, id)) note(clusterId, since);
    }
    for (const { clusterId, since } of sightings.filter(mayBeAboutEvents)) if (clusterId) note(clusterId, since);
    for (const some of chunksOf([...starts])) {
      const clusterIds = some.map(([clusterId]) => clusterId);
      const since = instant(Math.min(...some.map(([, start]) => start)));
      await this.afterEvents(tx, await this.store.events(tx, clusterIds, since));
    }
  }
}

import { Injectable } from '@nestjs/common';
import type { Transaction } from '../platform/database/database.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { GuestsStore, type Owner } from './guests.store.ts';
import { eventsNeededSince, firstState, nextState, type Reading } from './rules/next-state.ts';

const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);

/** Stores what a reading has changed: the evidence, the state, and the guests of the nodes that were down. */
@Injectable()
export class StoreReading {
  constructor(
    private readonly guests: GuestsStore,
    private readonly events: ClusterEventsStore,
  ) {}

  async run(tx: Transaction, cluster: Owner, reading: Reading): Promise<void> {
    const row = await this.guests.stateForChange(tx, cluster.id);
    // Somebody has asked for a reading while this one waited for the others of its batch.
    if (row && row.triedAt > reading.at) return;
    const before = row ?? firstState(reading.at);
    const stored = await this.guests.evidence(tx, cluster.id);
    const known = await this.events.since(tx, cluster.id, eventsNeededSince(before));
    const { state, evidence, events } = nextState(before, stored, reading, known);
    if (evidence && differ(evidence, stored)) await this.guests.putEvidence(tx, cluster, evidence);
    for (const [index, { id, guests }] of events.entries())
      if (guests && differ(guests, known[index]?.guests)) await this.events.setGuests(tx, id, guests);
    await this.guests.putState(tx, cluster, row, state, reading.at);
  }
}

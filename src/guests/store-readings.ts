import { Injectable } from '@nestjs/common';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { GuestsStore, type Owner } from './guests.store.ts';
import type { GuestEvidence } from './rules/evidence/evidence.ts';
import { eventsNeededSince, firstState, nextState, type Reading, type State } from './rules/next-state.ts';

export interface ClusterReading {
  readonly cluster: Owner;
  readonly reading: Reading;
}

/** What a reading changes. The evidence is null, and an event is left out, if it stays as it is. */
interface Change {
  readonly cluster: Owner;
  readonly before: State | null;
  readonly state: State;
  readonly evidence: GuestEvidence | null;
  readonly events: readonly ClusterEvent[];
}

const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);
const versionOf = (state: State | null): unknown => state && [state.triedAt, state.notNeeded, state.confirmations];

/** Stores what readings have changed: the evidence, the state, and the guests of the nodes that were down. */
@Injectable()
export class StoreReadings {
  constructor(
    private readonly database: Database,
    private readonly guests: GuestsStore,
    private readonly events: ClusterEventsStore,
  ) {}

  /** They share one commit. The predictions are made before it, so that a large cluster holds up no other writer. */
  async run(readings: readonly ClusterReading[]): Promise<void> {
    const yielder = new EventLoopYielder();
    const changes: Change[] = [];
    for (const one of readings) {
      await yielder.yieldIfDue();
      changes.push(await this.changeBy(one));
    }
    await this.database.write(async (tx) => {
      for (const change of changes) await this.store(tx, change);
    });
  }

  private async changeBy({ cluster, reading }: ClusterReading): Promise<Change> {
    const session = this.database.read;
    const before = await this.guests.state(session, cluster.id);
    const start = before ?? firstState(reading.at);
    const stored = await this.guests.evidence(session, cluster.id);
    const known = await this.events.since(session, cluster.id, eventsNeededSince(start));
    const { state, evidence, events } = nextState(start, stored, reading, known);
    const changed = events.filter(({ guests }, index) => differ(guests, known[index]?.guests));
    return { cluster, before, state, evidence: differ(evidence, stored) ? evidence : null, events: changed };
  }

  /** Meanwhile, somebody may have marked a guest, or asked for a later reading. The cluster then is still due, or no longer. */
  private async store(tx: Transaction, { cluster, before, state, evidence, events }: Change): Promise<void> {
    const row = await this.guests.stateForChange(tx, cluster.id);
    if (differ(versionOf(row), versionOf(before)) || (row && row.triedAt > state.triedAt)) return;
    if (evidence) await this.guests.putEvidence(tx, cluster, evidence);
    for (const { id, guests } of events) await this.events.setGuests(tx, id, guests ?? []);
    await this.guests.putState(tx, cluster, row, state, state.triedAt);
  }
}

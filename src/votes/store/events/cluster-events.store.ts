import { Injectable } from '@nestjs/common';
import { In, LessThan, Raw } from 'typeorm';
import { narrowed, ownedBy, type Scope } from '../../../kernel/scope.ts';
import { DAY_MS, MINUTE_MS, type Instant, type Period } from '../../../kernel/time.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { eachRow } from '../../../platform/database/each-row.ts';
import { entityRows, rowsWhere } from '../../../platform/database/rows.ts';
import { definedOnly, findPageByTime, type Page, type PageRequest } from '../../../platform/database/page.ts';
import { broadFilters } from '../../../platform/database/index-choice.ts';
import type { ClusterEvent, EventDraft, EventKind } from '../../rules/events/event.ts';
import type { GuestRecovery } from '../../rules/events/guest-recovery.ts';
import { ClusterEventRow } from './cluster-event.entity.ts';
import { inPeriod, notEndedBy, type List } from '../../../platform/database/list.ts';
import type { ListFilter } from '../../../kernel/list-filter.ts';

export interface EventFilter extends ListFilter {
  readonly arbiterId?: string;
  readonly kind?: EventKind;
  /** If false, split brains are listed only if they are asked for by their kind. */
  readonly withSplitBrains?: boolean;
}

/** What the events of a cluster were, and what they are to be. */
export interface Revision {
  readonly cluster: { readonly id: string; readonly customerId: string };
  readonly before: readonly ClusterEvent[];
  readonly after: readonly EventDraft[];
}

/** A state or an event that has lasted this long is kept, however many others the day has had. */
export const LASTING_MS = 10 * MINUTE_MS;
/** Of the briefer events of one kind that a cluster has ended in a day, the first ones and the last one stay. */
const DAILY_EVENTS = 100;
const MAKE_ROOM = `DELETE FROM cluster_events WHERE to_at - from_at < ${LASTING_MS} AND id IN (SELECT id FROM cluster_events
  WHERE cluster_id = ? AND to_at > ? AND kind = ? AND id <> ? ORDER BY from_at LIMIT 100000 OFFSET ${DAILY_EVENTS})`;

const EVENTS: List<ClusterEvent> = { table: ClusterEventRow, begin: 'from', end: 'to' };

const FIELDS = ['nodeName', 'cause', 'from', 'fromLatest', 'to', 'savedByVote', 'source'] as const;
const PUT = `INSERT INTO cluster_events
    (id, cluster_id, customer_id, kind, address, learned_at, node_name, cause, from_at, from_latest, to_at, saved_by_vote, source, reasons)
  VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? = 1, ?, ?)
  ON CONFLICT (id) DO UPDATE SET learned_at = excluded.learned_at, node_name = excluded.node_name, cause = excluded.cause,
    from_at = excluded.from_at, from_latest = excluded.from_latest, to_at = excluded.to_at,
    saved_by_vote = excluded.saved_by_vote, source = excluded.source, reasons = excluded.reasons`;

const reasonsText = (event: EventDraft | undefined): string | null =>
  event?.reasons ? JSON.stringify(event.reasons) : null;

const differs = (event: EventDraft, stored: ClusterEvent | undefined): boolean =>
  FIELDS.some((field) => event[field] !== stored?.[field]) || reasonsText(event) !== reasonsText(stored);

const changedIn = ({ cluster, before, after }: Revision, now: Instant): ClusterEvent[] => {
  const stored = new Map<string | undefined, ClusterEvent>(before.map((event) => [event.id, event]));
  return after
    .filter((event) => differs(event, stored.get(event.id)))
    .map(({ id = randomUUIDv7(), ...event }) => ({
      ...event,
      id,
      clusterId: cluster.id,
      customerId: cluster.customerId,
      learnedAt: now,
      incidentIds: stored.get(id)?.incidentIds,
    }));
};

const removedIn = ({ before, after }: Revision): string[][] => {
  const ids = new Set(after.map(({ id }) => id));
  return before.filter(({ id }) => !ids.has(id)).map(({ id }) => [id]);
};

type Listener = (tx: Transaction, changed: readonly ClusterEvent[]) => Promise<void>;

@Injectable()
export class ClusterEventsStore {
  private readonly listeners: Listener[] = [];

  /** The listener runs in the transaction that has stored the events. */
  onChange(listener: Listener): void {
    this.listeners.push(listener);
  }

  /** Writes only what differs. */
  async revise(tx: Transaction, revisions: readonly Revision[], now: Instant): Promise<void> {
    const changed = revisions.flatMap((revision) => changedIn(revision, now));
    const rows = changed.map((event) => [
      event.id,
      event.clusterId,
      event.customerId,
      event.kind,
      event.address,
      event.learnedAt,
      ...FIELDS.map((field) => (field === 'savedByVote' ? Number(event[field]) : event[field])),
      reasonsText(event),
    ]);
    const ended = changed.filter(({ to }) => to !== null).toSorted((a, b) => a.from - b.from);
    const lastOfKind = new Map(
      ended.map(({ clusterId, kind, id }) => [clusterId + kind, [clusterId, now - DAY_MS, kind, id]]),
    );
    await eachRow(tx, 'DELETE FROM cluster_events WHERE id = ?', revisions.flatMap(removedIn));
    await eachRow(tx, PUT, rows);
    await eachRow(tx, MAKE_ROOM, [...lastOfKind.values()]);
    for (const listener of this.listeners) await listener(tx, changed);
  }

  async setGuests(tx: Transaction, id: string, guests: readonly GuestRecovery[]): Promise<void> {
    await eachRow(tx, 'UPDATE cluster_events SET guests = ? WHERE id = ?', [[JSON.stringify(guests), id]]);
  }

  /** The events of these clusters that have not ended. */
  open(session: Session, clusterIds: readonly string[]): Promise<ClusterEvent[]> {
    return rowsWhere(session, ClusterEventRow, { clusterId: clusterIds }, 'AND to_at IS NULL');
  }

  /** The events of a cluster that had not ended before this time, oldest first. */
  async since(session: Session, clusterId: string, at: Instant): Promise<ClusterEvent[]> {
    const ended = await entityRows(session, ClusterEventRow, 'WHERE cluster_id = ? AND to_at >= ?', [clusterId, at]);
    return [...ended, ...(await this.open(session, [clusterId]))].toSorted((a, b) => a.from - b.from);
  }

  /** The events of a cluster that overlap a period, oldest first. */
  async during(session: Session, clusterId: string, { from, to }: Period): Promise<ClusterEvent[]> {
    const where = 'WHERE cluster_id = ? AND to_at > ? AND +from_at < ?';
    const ended = await entityRows(session, ClusterEventRow, where, [clusterId, from, to]);
    const open = (await this.open(session, [clusterId])).filter((event) => event.from < to);
    return from < to ? [...ended, ...open].sort((a, b) => a.from - b.from) : [];
  }

  /** The losses of quorum and the crashes that are over, and have changed since then. */
  stopsAndCrashes(session: Session, since: Instant): Promise<ClusterEvent[]> {
    const where = "WHERE learned_at >= ? AND to_at IS NOT NULL AND (kind = 'no_quorum' OR cause = 'crashed')";
    return entityRows(session, ClusterEventRow, where, [since]);
  }

  /** The latest to begin come first. */
  async page(session: Session, scope: Scope, filter: EventFilter, request: PageRequest): Promise<Page<ClusterEvent>> {
    const { clusterId, arbiterId, kind, from, withSplitBrains = true } = filter;
    const visible = narrowed(scope, filter.customerId);
    if (visible === null) return { items: [], next: null };
    const isNarrowed = (clusterId ?? arbiterId) !== undefined || visible.kind !== 'all';
    const atArbiter = (column: string): string =>
      `${column} IN (SELECT id FROM clusters WHERE arbiter_id = :arbiterId${clusterId ? ' AND id = :clusterId' : ''})`;
    const where = definedOnly({
      clusterId: arbiterId === undefined ? clusterId : Raw(atArbiter, { arbiterId, clusterId }),
      ...inPeriod(EVENTS, filter),
      ...(!isNarrowed && notEndedBy(EVENTS, filter)),
      ...broadFilters({ kind }, { isNarrowed: isNarrowed || from !== undefined, common: [] }),
    });
    const page = await findPageByTime(
      session.manager,
      ClusterEventRow,
      'from',
      { ...where, ...ownedBy(visible) },
      request,
    );
    const isWanted = (event: ClusterEvent): boolean =>
      event.kind !== 'split_brain' || kind === event.kind || withSplitBrains;
    return { ...page, items: page.items.filter(isWanted) };
  }

  /** @returns the number of deleted rows */
  async prune(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager.find(ClusterEventRow, {
      select: { id: true },
      where: { from: LessThan(before), to: LessThan(before) },
      take: limit,
    });
    if (old.length > 0) await tx.manager.delete(ClusterEventRow, { id: In(old.map(({ id }) => id)) });
    return old.length;
  }
}

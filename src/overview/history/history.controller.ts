import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { EventLinksStore } from '../../incidents/event-links.store.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { IncidentsStore, isReplaced } from '../../incidents/incidents.store.ts';
import { presentIncident, shownSince } from '../../incidents/incidents.ts';
import { endedAt } from '../../incidents/rules/event-links.ts';
import type { RebootLock } from '../../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { parseJson } from '../../kernel/json.ts';
import type { Scope } from '../../kernel/scope.ts';
import { instant, earliestOf, iso, isoOrNull, plus } from '../../kernel/time.ts';
import { lockSchema, presentLock } from '../../patching/reboot-locks.schema.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { by } from '../../platform/http/filters.ts';
import { invalidCursor, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { clusterEventSchema, presentClusterEvent } from '../../votes/serve/events/cluster-events.schema.ts';
import { ClusterEventsStore, type EventFilter } from '../../votes/store/events/cluster-events.store.ts';
import { asPeopleRead, DEVICE_MS, isPartOfStop, newestFirst, type Place } from './rules/rows.ts';

const historyQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.period,
  arbiterId: uuid.optional().describe('Of this arbiter and its clusters.'),
});
type HistoryQuery = z.output<typeof historyQuery>;

const incidentInHistory = incidentSchema.omit({ affected: true, guests: true }).meta({ id: 'IncidentInHistory' });

const rowSchema = resource('HistoryRow', {
  from: time.describe('When the event or the lock began, or else the last cause of the incident.'),
  to: time.nullable().describe('null while it lasts.'),
  event: clusterEventSchema
    .nullable()
    .describe('null for a reboot lock, and for an incident that no event shows, such as a full disk.'),
  incident: incidentInHistory
    .nullable()
    .describe('The one that is about the event; of several, one that has sent a message. null if there was none.'),
  rebootLock: lockSchema.nullable().describe('A lock has a row of its own, without an event or an incident.'),
});
const historyPageSchema = pageOf(rowSchema);

const cursorAt = ({ from, id }: Place): string => Buffer.from(JSON.stringify([from, id])).toString('base64url');

const LATEST_MS = Date.UTC(10_000);

/** @throws Refusal `invalid_cursor` */
const placeIn = (cursor: string): Place => {
  const read = z
    .tuple([z.int().min(0).max(LATEST_MS), uuid])
    .safeParse(parseJson(Buffer.from(cursor, 'base64url').toString()));
  if (!read.success) throw invalidCursor();
  return { from: instant(read.data[0]), id: read.data[1] };
};

type Row = Place &
  (
    | { event: ClusterEvent; incident: Incident | null; lock?: never }
    | { event: null; incident: Incident; lock?: never }
    | { event: null; incident: null; lock: RebootLock }
  );

interface Search {
  readonly scope: Scope;
  readonly filter: Pick<EventFilter, 'customerId' | 'clusterId' | 'arbiterId' | 'from' | 'to'>;
  /** By their ids. When an arbiter fails, thousands of events have the same one. */
  readonly linked: Map<string, Promise<Incident | null>>;
}

const presentRow = (scope: Scope, { from, event, incident, lock }: Row) => ({
  from: iso(from),
  to: isoOrNull(event ? event.to : lock ? lock.endedAt : endedAt(incident)),
  event: event && presentClusterEvent(event),
  incident: incident && presentIncident(scope, incident),
  rebootLock: lock ? presentLock(lock) : null,
});

/** The events, the incidents and the reboot locks as one list. Its work depends on the size of a page, and not on that of the fleet. */
@Controller('v1/history')
export class HistoryController {
  constructor(
    private readonly database: Database,
    private readonly events: ClusterEventsStore,
    private readonly incidents: IncidentsStore,
    private readonly links: EventLinksStore,
    private readonly locks: RebootLocksStore,
  ) {}

  @Get()
  @Operation(
    'history.list',
    'List what has happened',
    'Events, incidents and reboot locks as one list, in which each fault appears once. `umpire history` and the dashboard show it.',
  )
  @Requires('read')
  @Answers(200, 'The rows. The latest to begin comes first.', historyPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: historyQuery }) query: HistoryQuery) {
    const { limit, cursor, ...filter } = query;
    const search: Search = { scope, filter, linked: new Map() };
    const rows: Row[] = [];
    for await (const candidate of this.candidates(search, cursor === undefined ? null : placeIn(cursor), limit)) {
      const row = await this.listed(search, candidate);
      if (row && rows.push(row) > limit) break;
    }
    const last = rows.length > limit ? rows[limit - 1] : undefined;
    const shown = rows.slice(0, limit).toSorted(asPeopleRead);
    return { items: shown.map((row) => presentRow(scope, row)), nextCursor: last ? cursorAt(last) : null };
  }

  /** Each event, incident and lock after a place, newest first. Many may get no row, so it reads more and more of them. */
  private async *candidates(search: Search, after: Place | null, limit: number): AsyncGenerator<Row> {
    for (let last = after, most = 2 * limit + 1; ; most *= 2) {
      const { rows, end } = await this.latest(search, last, most);
      for (const row of rows) {
        if (end && newestFirst(row, end) > 0) break;
        if (last === null || newestFirst(last, row) < 0) yield (last = row);
      }
      if (end === undefined) return;
    }
  }

  /** @returns also the place after which some may be missing */
  private async latest({ scope, filter }: Search, after: Place | null, limit: number) {
    const session = this.database.read;
    const to = earliestOf([filter.to ?? null, after && plus(after.from, 1)]) ?? undefined;
    const events = await this.events.page(session, scope, { ...filter, to }, { limit, after: null });
    const locks = await this.locks.latest(session, scope, { ...filter, to }, limit);
    const lockRows = locks.items.map((lock) => ({
      id: lock.id,
      from: lock.createdAt,
      event: null,
      incident: null,
      lock,
    }));
    const resolved = await this.incidents.lastResolved(session, scope, { ...filter, to }, limit);
    const { from = -Infinity, to: _, ...subject } = filter;
    const incidents = [...(await this.incidents.allOpen(session, scope, subject)), ...resolved.items].filter(
      (one) => !isReplaced(one) && (endedAt(one) ?? Infinity) >= from && shownSince(one) < (to ?? Infinity),
    );
    const rows: Row[] = [
      ...events.items.map((event) => ({ id: event.id, from: event.from, event, incident: null })),
      ...incidents.map((incident) => ({ id: incident.id, from: shownSince(incident), event: null, incident })),
      ...lockRows,
    ];
    // An incident that was not read began no later than the last one that was read was resolved.
    const unreadUntil = resolved.next === null ? null : resolved.items.at(-1)?.resolvedAt;
    const ends: Place[] = [
      ...(events.next === null ? [] : events.items.slice(-1)),
      ...(locks.next === null ? [] : lockRows.slice(-1)),
      ...(unreadUntil ? [{ from: instant(unreadUntil + 1), id: '' }] : []),
    ];
    return { rows: rows.toSorted(newestFirst), end: ends.toSorted(newestFirst)[0] };
  }

  /** @returns null if another row tells the same */
  private async listed({ scope, filter, linked }: Search, row: Row): Promise<Row | null> {
    const session = this.database.read;
    if (row.lock) return row;
    const { event } = row;
    if (event === null) return (await this.links.hasFirstEvent(session, scope, row.incident, filter)) ? null : row;
    if (event.kind === 'no_vote') {
      const start = { from: event.from, to: plus(event.from, DEVICE_MS + 1) };
      if (isPartOfStop(event, await this.events.during(session, event.clusterId, start))) return null;
    }
    const own: Incident[] = [];
    for (const id of event.incidentIds ?? []) {
      const incident = await linked.getOrInsertComputed(id, () => this.incidents.find(session, scope, id));
      if (incident && !isReplaced(incident)) own.push(incident);
    }
    // An incident says why nothing was checked. The history of an arbiter has no row for that of a site.
    const hasRow = ({ arbiterId }: Incident): boolean => arbiterId === (filter.arbiterId ?? arbiterId);
    if (event.kind === 'unchecked' && own.some(hasRow)) return null;
    return { ...row, event, incident: own.findLast(({ notified }) => notified) ?? own.at(-1) ?? null };
  }
}

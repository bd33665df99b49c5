import { z } from 'zod';
import { incidentSchema } from '../../incidents/incidents.schema.ts';
import { parseJson } from '../../kernel/json.ts';
import { instant } from '../../kernel/time.ts';
import { lockSchema } from '../../patching/reboot-locks.schema.ts';
import { by } from '../../platform/http/filters.ts';
import { invalidCursor, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import { clusterEventSchema } from '../../votes/serve/events/cluster-events.schema.ts';
import type { Place } from './rules/rows.ts';

export const historyQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.period,
  arbiterId: uuid.optional().describe('Of this arbiter and its clusters.'),
});
export type HistoryQuery = z.output<typeof historyQuery>;

const incidentInHistory = incidentSchema.omit({ affected: true, guests: true }).meta({ id: 'IncidentInHistory' });

const row = resource('HistoryRow', {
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
export const historyPageSchema = pageOf(row);

export const cursorAt = ({ from, id }: Place): string => Buffer.from(JSON.stringify([from, id])).toString('base64url');

const LATEST_MS = Date.UTC(10_000);

/** @throws Refusal `invalid_cursor` */
export const placeIn = (cursor: string): Place => {
  const read = z
    .tuple([z.int().min(0).max(LATEST_MS), uuid])
    .safeParse(parseJson(Buffer.from(cursor, 'base64url').toString()));
  if (!read.success) throw invalidCursor();
  return { from: instant(read.data[0]), id: read.data[1] };
};

import type { Assessment } from '../diagnosis/rules/cause.ts';
import { count, id, instant, json, word } from '../platform/database/columns.ts';
import { table, type Row } from '../platform/database/table.ts';
import type { Sighting } from './rules/sighting.ts';

/** One row stays for each cluster of a shared incident, as long as that incident is stored. */
export const SightingRow = table('sightings', {
  id: id().primary(),
  key: word().named('cause_key'),
  /** Its subject and its key while it counts, null afterwards. Its unique index prevents a second one. */
  openKey: word().nullable().indexed({ unique: true }),
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable(),
  incidentId: id().nullable().indexed(),
  assessment: json<Assessment>(),
  timers: json<Sighting['timers']>(),
  alerts: json<Sighting['alerts']>(),
  since: instant(),
  endedAt: instant().nullable(),
  heldUntil: instant().nullable(),
  version: count(),
});
export type SightingRow = Row<typeof SightingRow>;

import type { Assessment } from '../diagnosis/rules/cause.ts';
import type { Actor } from '../kernel/actor.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';
import { optional } from '../platform/database/index-choice.ts';
import { NO_NOTES } from '../alerts/rules/notes.ts';
import type { Ticket } from '../alerts/rules/notice.ts';
import type { AlertSeverity } from '../alerts/rules/rule.ts';
import type { Outage } from './rules/outages.ts';
import type { IncidentResolution, IncidentState, Notified, Waiting } from './rules/incident-state.ts';
import type { Sighting } from './rules/sighting.ts';
import type { WrittenNote } from './rules/written-notes.ts';

/** One cause, on all clusters that show it. People hear of incidents, and not of alerts. */
export const Incident = table('incidents', {
  id: id().primary(),
  /** That of its cause. */
  key: word().named('cause_key').indexed(),
  /** The key while it is open, null afterwards. Its unique index prevents a second open incident. */
  openKey: word().nullable().indexed({ unique: true }),
  state: word<'open' | 'resolved'>(),
  severity: word<AlertSeverity>(),
  /** The last one that showed its cause, with what has become of that. */
  assessment: json<IncidentState['assessment']>(),
  /** null if the cause is the provider's. It can then affect many customers. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable(),
  arbiterId: id().nullable(),
  since: instant(),
  openedAt: instant(),
  /** When its severity or its causes last changed. */
  changedAt: instant(),
  /** Since when its cause is gone; null while it is not, or while that is unknown. */
  clearedAt: instant().nullable(),
  resolvedAt: instant().nullable().indexed(),
  resolution: word<IncidentResolution>().nullable(),
  /** null once its first notice was sent. */
  waiting: json<Waiting>().nullable().optional(),
  /** null before the first notice, and for good if it ends within its grace period. */
  notified: json<Notified>().nullable(),
  /** Nobody had subscribed to its first notice. */
  hadNoReceiver: flag().nullable().optional(),
  /** When the last update was sent; null before the first. */
  updateSentAt: instant().nullable(),
  /** The customers that were told of their part in an incident of the provider, and not yet of its end. */
  notifiedCustomerIds: json<readonly string[]>(),
  /** The stops and crashes that it has reported afterwards, or will with its last notice. */
  outages: json<readonly Outage[]>().nullable().optional(),
  /** The incident that says what really happened in its time. If it ends without a message, only that one is listed. */
  replacedBy: id().nullable().optional(),
  ticket: json<Ticket>().nullable(),
  takenBy: json<Actor>().nullable(),
  takenAt: instant().nullable(),
  /** The provider's, which no customer reads. */
  note: text().nullable(),
  customerNote: text().nullable().optional(),
  /** Oldest first. The two fields above have the latest of each side. */
  notes: json<readonly WrittenNote[]>().nullable().optional(),
  /** No update is sent before this, unless the severity rises. */
  mutedUntil: instant().nullable(),
  version: count(),
})
  .index(['clusterId'], { name: 'incidents_by_cluster' })
  .index(['arbiterId', 'id'], { name: 'incidents_by_arbiter', where: optional('arbiter_id') })
  .index(['since'], { name: 'incidents_by_begin' })
  .index(['state', 'id']);
export type Incident = Row<typeof Incident>;

/** What a new incident does not have yet. */
export const BLANK = {
  clearedAt: null,
  resolvedAt: null,
  resolution: null,
  notified: null,
  updateSentAt: null,
  notifiedCustomerIds: [],
  ...NO_NOTES,
  version: 0,
} as const;

/** It was inserted in this transaction, and has not been reviewed yet. */
export const isNew = ({ version }: Incident): boolean => version === 0;

/** Whether those who listen to this customer, or with null to all, were sent its first notice. */
export const wasSentTo = (
  { notified, customerId, notifiedCustomerIds }: Incident,
  listensTo: string | null,
): boolean => {
  if (notified === null) return false;
  if (listensTo === null) return true;
  return !notified.isForProviderOnly && (listensTo === customerId || notifiedCustomerIds.includes(listensTo));
};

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

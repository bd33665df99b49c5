import { z } from 'zod';
import { ALERT_RULE_NAMES, ALERT_SEVERITIES } from './rules/rule.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { findingSchema, idList, label, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { Alert } from './alert.entity.ts';
import { actorSchema } from '../audit/audit.schema.ts';
import type { Scope } from '../kernel/scope.ts';
import { notesFor } from './rules/notes.ts';
import { by } from '../platform/http/filters.ts';

export const ruleName = z.enum(ALERT_RULE_NAMES);
export const severity = z.enum(ALERT_SEVERITIES);
const state = z.enum(['open', 'resolved']);

export const alertQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  ...by.state(state),
  ...by.period,
  rule: ruleName.optional(),
  severity: severity.optional(),
  clusterIds: idList.optional(),
  arbiterId: uuid.optional(),
  incidentId: uuid.optional(),
});

const ticket = z.strictObject({
  system: z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'is 1 to 63 lower-case letters, digits or "-"'),
  id: label,
  state: z.enum(['open', 'closed']).optional().describe('As the ticket system has last reported it.'),
  url: z
    .string()
    .regex(/^https?:\/\/[!-~]{1,1000}$/, 'must begin with https://')
    .optional(),
});

export const alertNotes = z
  .strictObject({
    ticket: ticket.nullable().describe('The ticket for this alert; null removes the link.'),
    taken: z.boolean().describe('true: you are working on it; false: nobody is.'),
    note: z
      .string()
      .trim()
      .min(1)
      .max(2_000)
      .nullable()
      .describe(
        'It is added to the incident’s `notes`; null removes yours, and one without an author. No customer reads the provider’s.',
      ),
    mutedUntil: time
      .nullable()
      .describe('No update is sent before this. The notice that it is resolved is always sent.'),
  })
  .partial()
  .refine((notes) => Object.keys(notes).length > 0, 'give at least one of ticket, taken, note and mutedUntil')
  .meta({ id: 'AlertChange' });
export type AlertNotes = z.output<typeof alertNotes>;

export const alertSchema = resource('Alert', {
  id: uuid,
  dedupKey: z.string().describe('Identifies the rule and the subject. At most one alert with the same key is open.'),
  rule: ruleName,
  severity,
  state,
  subject: z.object({ kind: z.enum(['cluster', 'instance', 'arbiter', 'job', 'service']), id: uuid }),
  customerId: uuid.nullable().describe('null for an arbiter or a job on one, which belong to the MSP.'),
  clusterId: uuid.nullable(),
  arbiterId: uuid.nullable(),
  jobId: uuid.nullable(),
  incidentId: uuid
    .nullable()
    .describe('null in its first seconds, and for alerts that were resolved before Umpire had incidents.'),
  summary: z.string(),
  findings: z.array(findingSchema),
  details: z
    .record(z.string(), z.unknown())
    .describe('Data about the vote, qnetd, certificates or job, depending on the rule.'),
  since: time.describe('When the problem began. The alert was opened after the delay of its rule.'),
  openedAt: time,
  updatedAt: time,
  clearedAt: time.nullable().describe('Since when everything is healthy again.'),
  resolvedAt: time.nullable(),
  resolution: z
    .enum(['healthy', 'disabled', 'gone'])
    .nullable()
    .describe(
      'healthy: the problem is over; disabled: the rule was disabled; gone: the subject is no longer monitored.',
    ),
  updates: z.int().describe('How many updates were sent.'),
  recurrences: z.int().describe('How often the problem returned before the alert was resolved.'),
  ticket: ticket.nullable(),
  takenBy: actorSchema.nullable().describe('Who is working on it.'),
  takenAt: time.nullable(),
  note: z.string().nullable().describe('The provider’s latest note; for a customer’s token, the customer’s.'),
  customerNote: z
    .string()
    .nullable()
    .describe('The customer’s latest note, for the provider; null for a customer’s token.'),
  mutedUntil: time.nullable(),
  version: z.int(),
});
export const alertPageSchema = pageOf(alertSchema);

export const presentAlert = (scope: Scope, alert: Alert) => ({
  ...withIsoTimes(alert, 'since', 'openedAt', 'updatedAt', 'clearedAt', 'resolvedAt', 'takenAt', 'mutedUntil'),
  ...notesFor(scope, alert),
  subject: { kind: alert.subjectKind, id: alert.subjectId },
});

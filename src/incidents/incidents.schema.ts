import { z } from 'zod';
import { actorSchema } from '../audit/audit.schema.ts';
import { diagnosisSchema } from '../diagnosis/diagnosis.schema.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import { guestRecoverySchema } from '../votes/serve/events/cluster-events.schema.ts';
import { alertNotes, alertSchema, severity } from '../alerts/alerts.schema.ts';
import { by } from '../platform/http/filters.ts';

const { state, ticket, takenBy, takenAt, note, customerNote, mutedUntil } = alertSchema.shape;

export const incidentChange = alertNotes
  .safeExtend({
    removeNoteAt: time
      .optional()
      .describe(
        'Removes the note with this `at`, also a colleague’s. The provider and the customer cannot remove each other’s.',
      ),
  })
  .meta({ id: 'IncidentChange' });
export type IncidentChange = z.output<typeof incidentChange>;

export const incidentQuery = pageQuery.extend({
  ...by.state(state),
  ...by.period,
  customerId: by.customer.customerId.describe('Those that affect this customer.'),
  clusterId: by.cluster.clusterId.describe('Those that affect this cluster.'),
  arbiterId: uuid.optional().describe('Those about this arbiter or one of its clusters.'),
});

const affectedCluster = z
  .object({
    customerId: uuid,
    customerName: z.string(),
    clusterId: uuid,
    clusterName: z.string(),
    survivesAnotherFailure: z
      .boolean()
      .nullable()
      .describe('Whether it keeps quorum if a node fails now. null if unknown.'),
  })
  .meta({ id: 'AffectedCluster' });

export const incidentSchema = resource('Incident', {
  id: uuid,
  key: z.string().describe('What its cause belongs to. At most one incident with the same key is open.'),
  state,
  severity: severity.describe('That of its worst alert, or `error` if it has none.'),
  diagnosis: diagnosisSchema.describe(
    'The last one that showed its cause. If that has ended but another fault remains, that of this fault.',
  ),
  customerId: uuid.nullable().describe('null if the cause is the provider’s, such as an arbiter.'),
  clusterId: uuid.nullable(),
  arbiterId: uuid.nullable(),
  affected: z.object({
    customers: z.int(),
    clusters: z.int(),
    first: z
      .array(affectedCluster)
      .describe('At most 50, beginning with those that would not survive another failure.'),
  }),
  guests: z
    .array(guestRecoverySchema)
    .describe('What has become of the guests of the nodes that were down. Empty if none were, or they are not known.'),
  since: time.describe('When the problem began.'),
  causeSince: time.describe('When the cause in `diagnosis` began. Later than `since` if it followed another one.'),
  openedAt: time,
  clearedAt: time
    .nullable()
    .describe('Since when its cause is gone; null while another fault remains. It is resolved a little later.'),
  resolvedAt: time.nullable(),
  resolution: z
    .enum(['healthy', 'disabled', 'gone', 'merged'])
    .nullable()
    .describe('As for alerts. merged: the problem is not over, and goes on in another incident.'),
  notified: z
    .boolean()
    .describe('Whether its first message was sent. One that ends within its grace period sends none.'),
  hadNoReceiver: z.boolean().describe('Its first message was due, but nobody had subscribed to it.'),
  notifyAt: time
    .nullable()
    .describe(
      'When the first message is due if the problem lasts. null if it was sent, the problem is over, or a maintenance window covers it.',
    ),
  ticket,
  takenBy,
  takenAt,
  note,
  customerNote,
  notes: z
    .array(resource('Note', { at: time, actor: actorSchema.nullable(), text: z.string(), byCustomer: z.boolean() }))
    .describe('The last 100 of each side, oldest first. A customer’s token sees only the customer’s.'),
  mutedUntil,
  version: z.int(),
});
export const incidentPageSchema = pageOf(incidentSchema);

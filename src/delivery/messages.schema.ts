import { z } from 'zod';
import { alertSchema } from '../alerts/alerts.schema.ts';
import { campaignSchema } from '../campaigns/campaigns.schema.ts';
import { jobSchema } from '../changes/engine/records/jobs.schema.ts';
import { incidentSchema } from '../incidents/incidents.schema.ts';
import { APPROVED_KINDS } from '../kernel/approval.ts';
import { capitalised } from '../kernel/capitalised.ts';
import { NOTICE_EVENTS, type NoticeEvent } from '../kernel/notice.ts';
import { lockSchema } from '../patching/reboot-locks.schema.ts';
import { findingSchema, time, uuid } from '../platform/http/schemas.ts';

/* The bodies that a webhook in the format `umpire` gets, for the API document. */

const named = z.object({ id: uuid, name: z.string() });
const externalRefs = z.array(z.object({ system: z.string(), id: z.string() }));

const about = {
  customer: named.extend({ externalRefs }).nullable(),
  cluster: named.nullable(),
  arbiter: named.nullable().describe('Always null for a webhook with a customer.'),
  links: z.record(z.string(), z.string()).describe('Paths in the API; `page` is a URL of the dashboard.'),
};

const { code, severity, subject, message, params } = findingSchema.shape;
const finding = z.object({ code, severity, subject, message, params });
const findingCode = code.nullable().describe('Why it did not end `done`. The API has the whole finding.');

const alert = alertSchema.shape;
const incident = incidentSchema.shape;

const problem = {
  ...about,
  action: z.enum(['open', 'update', 'resolve']),
  dedupKey: z.string().describe('The same whenever a problem returns. Messages with one key arrive in order.'),
  rule: alert.rule,
  severity: alert.severity,
  summary: z.string(),
  description: z.string(),
  findings: z.array(finding),
  since: time,
  openedAt: time,
  resolvedAt: time.nullable(),
  ticket: alert.ticket,
};

const alertData = z
  .object({
    ...problem,
    alertId: uuid,
    subject: alert.subject,
    updatedAt: time,
    resolution: alert.resolution,
    updates: alert.updates,
    recurrences: alert.recurrences,
  })
  .meta({ id: 'AlertNews', description: 'Also has the `details` of the alert, such as `vote`.' });

const incidentData = z
  .object({
    ...problem,
    incidentId: uuid,
    diagnosis: incident.diagnosis,
    affected: incident.affected,
    clearedAt: time.nullable(),
    resolution: incident.resolution,
  })
  .meta({ id: 'IncidentNews', description: 'Also has the other fields of its most urgent alert, if it has one.' });

const report = {
  reportId: uuid,
  scheduleId: uuid,
  customerId: uuid.nullable(),
  kind: z.string(),
  format: z.string(),
  from: time,
  to: time,
};

const auditEvent = z.object({
  seq: z.int(),
  id: uuid,
  at: time,
  kind: z.string(),
  customerId: uuid.nullable(),
  data: z.record(z.string(), z.unknown()),
});

const DATA: Readonly<Record<NoticeEvent, z.ZodType>> = {
  'alert.opened': alertData,
  'alert.updated': alertData,
  'alert.resolved': alertData,
  'incident.opened': incidentData,
  'incident.updated': incidentData,
  'incident.resolved': incidentData,
  'job.ended': z
    .object({ jobId: uuid, kind: jobSchema.shape.kind, state: jobSchema.shape.state, findingCode, ...about })
    .describe('A frozen job ends again after it is continued. Scheduled tests that pass send nothing.'),
  'onboarding.done': z
    .object({ onboardingId: uuid, jobId: uuid, ...about })
    .describe('Its last job is done. If that fails, only `job.ended` is sent.'),
  'campaign.ended': z
    .object({
      campaignId: uuid,
      kind: campaignSchema.shape.kind,
      state: campaignSchema.shape.state,
      findingCode,
      ...about,
    })
    .describe('It is `done`, `aborted` or `stopped`. A stopped campaign ends again after it is resumed.'),
  'certificate.renewed': z
    .object({
      certificateId: uuid,
      jobId: uuid,
      purpose: z.enum(['server', 'client']),
      serial: z.string(),
      notAfter: time,
      ...about,
    })
    .describe('One for each new certificate of a `rotate` job that is done.'),
  'approval.requested': z.object({ approvalId: uuid, kind: z.enum(APPROVED_KINDS), expiresAt: time, ...about }),
  'reboot-lock.changed': z
    .object({
      lockId: uuid,
      ...lockSchema.pick({ nodeName: true, state: true, owner: true, isBroken: true }).shape,
      findingCode: code.nullable().describe('Why its drain has failed. The API has the whole finding.'),
      ...about,
    })
    .describe('One for each state of a lock, in order. Its jobs send `job.ended` only if they freeze.'),
  'report.ready': z.object({
    ...report,
    fileName: z.string(),
    bytes: z.int(),
    sha256: z.string(),
    signature: z.object({ signature: z.string(), keyId: z.string(), publicKey: z.string() }),
    file: z.string().describe('Its path in the API.'),
  }),
  'report.failed': z.object({ ...report, finding }),
  'audit.events': z.object({ events: z.array(auditEvent) }),
  'audit.checkpoint': z.object({ size: z.int(), rootHash: z.string(), checkpoint: z.string() }),
  'audit.damaged': z.object({ detail: z.string() }),
  'restore.digest': z.object({ outages: z.int(), unreadClusters: z.int() }),
  test: z.object({ message: z.string() }),
};

const sequence = z.int().describe('Counts the messages to this receiver.');

const messageOf = (event: NoticeEvent) =>
  z
    .object({ type: z.literal(event), timestamp: time, sequence, data: DATA[event] })
    .meta({ id: `${event.split(/[.-]/).map(capitalised).join('')}Message` });

export const webhookMessage = z.union(NOTICE_EVENTS.map(messageOf)).meta({ id: 'WebhookMessage' });

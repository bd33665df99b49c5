import { z } from 'zod';
import { AUDIT_KINDS } from './rules/event.ts';
import { iso } from '../kernel/time.ts';
import { pageOf, pageQuery, resource, time, uuid, withNames } from '../platform/http/schemas.ts';
import type { AuditEventRow } from './audit-event.entity.ts';
import type { Scope } from '../kernel/scope.ts';
import { eventFor } from './rules/withheld.ts';
import { detailsOf } from './rules/details.ts';
import { by } from '../platform/http/filters.ts';

const kinds = z.enum(AUDIT_KINDS);

export const auditQuery = pageQuery.extend({
  ...by.customer,
  clusterId: by.cluster.clusterId.describe('Only those about this cluster, or its jobs, alerts and incidents.'),
  ...by.period,
  kind: kinds.optional(),
  tokenId: uuid.optional().describe('Only what was done with this token, or by this user of the identity provider.'),
  jobId: uuid.optional().describe('Only what this job did.'),
});

export const actorSchema = z
  .discriminatedUnion('kind', [
    withNames({
      kind: z.literal('token'),
      tokenId: z.string(),
      requestId: z.string(),
      remoteAddress: z.string(),
      issuer: z.string().optional().describe('Only for tokens from an identity provider.'),
      subject: z
        .string()
        .optional()
        .describe('The user at the identity provider, or the holder of the first admin token.'),
      userName: z
        .string()
        .optional()
        .describe('A readable name for a user of an identity provider. Only `subject` is unique and stable.'),
      campaignId: uuid.optional().describe('Only for what a campaign does on behalf of the person who requested it.'),
    }),
    z.object({ kind: z.literal('job'), jobId: uuid }),
    z.object({ kind: z.literal('service') }),
  ])
  .meta({ id: 'Actor', description: 'A token, a job, or Umpire itself.' });

const label = z
  .object({ en: z.string(), de: z.string(), fr: z.string() })
  .describe('The name of a changed field in the dashboard’s forms.');

export const auditEventSchema = resource('AuditEvent', {
  id: uuid,
  seq: z.int().describe('Its position in the log: 0, 1, 2 … without gaps.'),
  leafHash: z
    .string()
    .describe('The hash of its leaf in the log’s Merkle tree, in base64; see /manual/formats#the-audit-log.'),
  at: time,
  kind: kinds,
  customerId: uuid.nullable(),
  actor: actorSchema,
  data: z.record(z.string(), z.unknown()),
  details: z
    .array(z.object({ field: z.string(), text: z.string().nullable(), label: label.optional() }))
    .describe('`data` for people: each value, or `old → new`. `text` is null for a secret or a note that has changed.'),
});

export const auditPageSchema = pageOf(auditEventSchema);

export const presentAuditEvent = (scope: Scope, row: AuditEventRow) => {
  const event = eventFor(scope, row);
  return { ...event, at: iso(row.at), details: detailsOf(event.kind, event.data) };
};

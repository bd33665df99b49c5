import { z } from 'zod';
import { APPROVAL_STATES, APPROVED_KINDS, stateAt } from '../../kernel/approval.ts';
import type { Instant } from '../../kernel/time.ts';
import { findingSchema, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import type { Approval, Party } from './approval.entity.ts';
import { WITHHELD } from '../../kernel/own-words.ts';
import type { Scope } from '../../kernel/scope.ts';
import { by } from '../../platform/http/filters.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';

const state = z.enum([...APPROVAL_STATES, 'expired']);

export const approvalQuery = pageQuery.extend({ ...by.customer, ...by.state(state), ...by.period });

export const rejection = z
  .strictObject({
    reason: z
      .string()
      .trim()
      .min(1)
      .max(500)
      .describe('Why, for the person who requested the job. No customer reads the provider’s.'),
  })
  .meta({ id: 'Rejection' });

const party = resource('Party', {
  tokenId: z.string(),
  issuer: z.string().nullable().describe('Only for tokens from an identity provider.'),
  subject: z.string().nullable(),
  userName: z
    .string()
    .nullable()
    .describe('A readable name for a user of an identity provider. Only `subject` is unique and stable.'),
  requestId: z.string(),
  remoteAddress: z.string(),
});

export const approvalSchema = resource('Approval', {
  id: uuid.describe('The job or campaign that it starts has the same id.'),
  kind: z.enum(APPROVED_KINDS),
  customerId: uuid.nullable(),
  subject: z.string(),
  request: z.record(z.string(), z.unknown()).describe('The original request.'),
  plan: z.record(z.string(), z.unknown()).describe('The result of the dry run.'),
  digest: z.string().describe('SHA-256 of the plan. An approval is only valid for this plan.'),
  state: state.describe(
    '`refused`: approved, but the job could not begin, for example because the plan has changed. `expired`: nobody decided in time.',
  ),
  askedBy: party,
  askedAt: time,
  expiresAt: time,
  decidedBy: party.nullable(),
  decidedAt: time.nullable(),
  reason: z.string().nullable(),
  resultId: uuid
    .nullable()
    .describe('The job or campaign that it started; the approval’s own id if it started neither.'),
  finding: findingSchema.nullable(),
  obstacle: findingSchema
    .optional()
    .describe('Why the caller cannot approve it. Only from `approvals.get`, and only while it is awaiting.'),
  version: z.int(),
});
export const approvalPageSchema = pageOf(approvalSchema);

const presentParty = ({ actor: { tokenId, issuer, subject, userName, requestId, remoteAddress } }: Party) => ({
  tokenId,
  issuer: issuer ?? null,
  subject: subject ?? null,
  userName: userName ?? null,
  requestId,
  remoteAddress,
});

/** As in the audit log, the id of the request is withheld together with the reason. */
const rejectionFor = (scope: Scope, { reason, decidedBy }: Approval) =>
  scope.kind === 'customer' && reason !== null && decidedBy?.customerId === null
    ? { reason: WITHHELD, decidedBy: { ...presentParty(decidedBy), requestId: '' } }
    : { reason, decidedBy: decidedBy && presentParty(decidedBy) };

export const presentApproval = (scope: Scope, approval: Approval, now: Instant) => ({
  ...withIsoTimes(approval, 'askedAt', 'expiresAt', 'decidedAt'),
  ...rejectionFor(scope, approval),
  state: stateAt(approval.state, approval.expiresAt, now),
  askedBy: presentParty(approval.askedBy),
});

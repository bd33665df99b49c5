import { z } from 'zod';
import { iso } from '../kernel/time.ts';
import { pageOf, resource, time, uuid } from '../platform/http/schemas.ts';
import type { RefusedSubject } from './refused-subject.entity.ts';

export const newRefusal = z
  .strictObject({
    subject: z
      .string()
      .min(1)
      .max(255)
      .describe('The `sub` claim of their tokens, exactly as written. The audit log shows it for everything they did.'),
    reason: z.string().trim().min(1).max(500).describe('Why, for other administrators.'),
  })
  .meta({ id: 'NewRefusedSubject' });
export type NewRefusal = z.output<typeof newRefusal>;

export const refusedSubjectSchema = resource('RefusedSubject', {
  id: uuid,
  tokenId: z.string().describe('The id of all their tokens in the audit log and in approvals.'),
  issuer: z.string(),
  subject: z.string(),
  reason: z.string(),
  version: z.int(),
  createdAt: time,
});
export const refusedSubjectPageSchema = pageOf(refusedSubjectSchema);

export const presentRefusedSubject = (refused: RefusedSubject) => ({ ...refused, createdAt: iso(refused.createdAt) });

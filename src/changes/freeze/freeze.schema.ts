import { z } from 'zod';
import { iso } from '../../kernel/time.ts';
import type { Scope } from '../../kernel/scope.ts';
import { resource, time, withNames } from '../../platform/http/schemas.ts';
import type { Freeze } from './freeze.entity.ts';

export const newFreeze = z
  .strictObject({
    reason: z.string().trim().min(1).max(500).describe('Why, for your colleagues. No customer reads it.'),
  })
  .meta({ id: 'NewFreeze' });
export type NewFreeze = z.output<typeof newFreeze>;

const nullUnlessMsp = 'null without a change freeze, and for customers’ tokens.';

export const freezeSchema = resource('Freeze', {
  frozen: z.boolean(),
  reason: z.string().nullable().describe(nullUnlessMsp),
  since: time.nullable(),
  by: withNames({
    tokenId: z.string(),
    requestId: z.string(),
    remoteAddress: z.string(),
    subject: z.string().optional().describe('As in the audit log.'),
    userName: z.string().optional().describe('As in the audit log.'),
  })
    .nullable()
    .describe(nullUnlessMsp),
  version: z.int(),
});

/** Customers do not see why the service is frozen, or by whom: that would disclose the MSP's tokens. */
export const presentFreeze = ({ frozen, reason, since, by, version }: Freeze, scope: Scope) => ({
  frozen,
  reason: scope.kind === 'all' ? reason : null,
  since: since === null ? null : iso(since),
  by:
    scope.kind === 'customer' || by?.kind !== 'token'
      ? null
      : {
          tokenId: by.tokenId,
          requestId: by.requestId,
          remoteAddress: by.remoteAddress,
          subject: by.subject,
          userName: by.userName,
        },
  version,
});

import { z } from 'zod';
import { TOKEN_SCOPES } from '../kernel/token-scopes.ts';
import { label, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { Token } from './token.entity.ts';
import { valuesAsShown } from '../audit/rules/values.ts';
import { by } from '../platform/http/filters.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';

const scope = z.enum(TOKEN_SCOPES);

export const newToken = z
  .strictObject({
    name: label,
    scopes: z
      .array(scope)
      .min(1)
      .max(TOKEN_SCOPES.length)
      .refine((scopes) => new Set(scopes).size === scopes.length, 'names a scope twice')
      .describe(
        'What the token can do. admin: everything; operate: operate and read; read: only read; report: only reports.',
      ),
    customerId: uuid
      .optional()
      .describe('Restricts the token to one customer. Without it, the token covers all customers.'),
    expiresAt: time.optional().describe('When the token expires. Without it, the token never expires.'),
    colleague: z.boolean().optional().describe('The token is for a person. No other token can then have its name.'),
  })
  .meta({ id: 'NewToken' });
export type NewToken = z.output<typeof newToken>;

export const tokenSchema = resource('Token', {
  id: uuid,
  name: z.string(),
  scopes: z.array(scope),
  customerId: uuid.nullable(),
  origin: z
    .enum(['issued', 'colleague', 'boot'])
    .describe(
      'colleague: for a person. boot: the first admin token, from the environment or created at the first start.',
    ),
  expiresAt: time.nullable(),
  oldSecretUntil: time.nullable().describe('After a rotation, the previous secret stays valid until then.'),
  lastUsedAt: time.nullable().describe('To the minute.'),
  suspended: z.boolean().describe('It is refused since a restore, until `restore.keep` keeps it.'),
  expired: z.boolean().optional().describe('Only in the list.'),
  keptBy: z
    .enum(['token_of_environment', 'last_admin'])
    .optional()
    .describe('The code with which revoking it would be refused. Only in the list.'),
  version: z.int(),
  createdAt: time,
});
const LONGEST_OVERLAP_MINUTES = 7 * 24 * 60;

export const tokenRotation = z
  .strictObject({
    overlapMinutes: z
      .int()
      .min(0)
      .max(LONGEST_OVERLAP_MINUTES)
      .default(60)
      .describe('How long the previous secret stays valid; 0 ends it at once.'),
  })
  .meta({ id: 'TokenRotation' });
export type TokenRotation = z.output<typeof tokenRotation>;

export const issuedTokenSchema = tokenSchema
  .extend({
    token: z.string().describe('Send it as `Authorization: Bearer …`. It is shown only this once.'),
  })
  .meta({ id: 'IssuedToken' });
export const tokenQuery = pageQuery.extend({
  ...by.customer,
  ...by.name,
  seenBy: uuid
    .optional()
    .describe(
      'The id of a token, or the `tokenId` of a blocked user. Only the tokens that it created or rotated, directly or through others.',
    ),
});
export const tokenPageSchema = pageOf(tokenSchema);

/** Leaves out the hashes. */
export const presentToken = ({ secretHash: _, oldSecretHash: __, lineage: ___, isSuspended, ...token }: Token) => ({
  ...withIsoTimes(token, 'oldSecretUntil', 'expiresAt', 'lastUsedAt', 'createdAt'),
  suspended: isSuspended,
});

export const tokenValues = valuesAsShown(tokenSchema, presentToken);

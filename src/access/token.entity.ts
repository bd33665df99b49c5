import { FIRST_ADMIN_TOKEN, type Bearer } from '../kernel/bearer.ts';
import type { TokenScope } from '../kernel/token-scopes.ts';
import { count, flag, id, instant, json, table, word, type Row } from '../platform/database/table.ts';
import type { Instant } from '../kernel/time.ts';

/** A bearer token. Only the hash of its secret is stored. */
export const Token = table('tokens', {
  id: id().primary(),
  name: word(),
  /** SHA-256 of the whole token, hexadecimal. The token has 256 random bits, so no slow hash is needed. */
  secretHash: word().indexed({ unique: true }),
  /** After a rotation, the previous secret, which stays valid until `oldSecretUntil`. */
  oldSecretHash: word().nullable().indexed({ unique: true }),
  oldSecretUntil: instant().nullable(),
  scopes: json<readonly TokenScope[]>(),
  /** See `Bearer.lineage`. */
  lineage: json<readonly string[]>().default('[]'),
  /** The customer that the token is restricted to, or null for all. */
  customerId: id().nullable(),
  /** `issued` through the API, the same for a `colleague`, or `boot`: the first admin token, from the environment or created at the first start. */
  origin: word<'issued' | 'colleague' | 'boot'>(),
  expiresAt: instant().nullable(),
  /** Since a restore, until a person keeps it. */
  isSuspended: flag().default(false),
  lastUsedAt: instant().nullable(),
  version: count(),
  createdAt: instant(),
});
export type Token = Row<typeof Token>;

export const hasExpired = ({ expiresAt }: Token, now: Instant): boolean => expiresAt !== null && expiresAt <= now;

export const bearerOf = ({ id, origin, lineage }: Token): Bearer => ({
  id: origin === 'boot' ? FIRST_ADMIN_TOKEN : id,
  lineage,
});

/** The name of a token that no longer exists, so that the audit log can still say who did what. */
export const RevokedToken = table('revoked_tokens', {
  id: id().primary(),
  name: word(),
  customerId: id().nullable(),
}).index(['customerId'], { name: 'revoked_tokens_by_customer' });
export type RevokedToken = Row<typeof RevokedToken>;

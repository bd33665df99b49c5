import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { shownTo } from '../kernel/bearer.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch } from '../kernel/expected-version.ts';
import { error } from '../kernel/finding.ts';
import { conflict, forbidden, invalid, notFound } from '../kernel/refusal.ts';
import { Clock, iso, MINUTE_MS, parseInstant, plus, type Instant } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import type { Secret } from '../platform/crypto/secret.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { mapPage, type Page } from '../platform/database/page.ts';
import { lockNameIfShared } from '../platform/database/rows.ts';
import { RevocationHooks } from './revocation-hooks.ts';
import { cannotGrant } from './rules/permission.ts';
import { posesAsAnother } from './rules/token-names.ts';
import { mintToken } from './token-text.ts';
import { type Token, hasExpired } from './token.entity.ts';
import { presentToken, tokenValues, type NewToken, type TokenRotation } from './tokens.schema.ts';
import { TokensStore } from './tokens.store.ts';

export interface IssuedToken {
  readonly token: Token;
  /** Shown to the caller once, and not stored. */
  readonly text: Secret;
}

@Injectable()
export class Tokens {
  constructor(
    private readonly database: Database,
    private readonly tokens: TokensStore,
    private readonly customers: CustomersStore,
    private readonly hooks: RevocationHooks,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** @throws a problem: `scope_not_yours`, `token_name_taken`, `invalid_request` for an expiry in the past, 404 for a customer outside the caller's scope */
  async issue(caller: Caller, asked: NewToken): Promise<IssuedToken> {
    const before = await findFromEarlierAttempt(caller, (scope, id) => this.tokens.find(this.database.read, scope, id));
    // Nobody has seen its secret.
    if (before) return this.rotate(caller, before.id, { overlapMinutes: 0 });
    const { name, scopes } = asked;
    const missing = cannotGrant(caller.scopes, scopes);
    if (missing.length > 0) throw forbidden('scope_not_yours', { reason: 'grant', missing });
    const now = this.clock.now();
    const expiresAt = expiryOf(asked, now);
    const customerId = ownerFor(caller, asked.customerId);
    const { id, text, hash } = mintToken(caller.newResourceId ?? undefined);
    const token: Token = {
      id,
      name,
      scopes,
      customerId,
      expiresAt,
      secretHash: hash,
      oldSecretHash: null,
      oldSecretUntil: null,
      lineage: shownTo(caller.bearer),
      origin: asked.colleague ? 'colleague' : 'issued',
      isSuspended: false,
      lastUsedAt: null,
      version: 1,
      createdAt: now,
    };
    await this.database.write(async (tx) => {
      if (customerId !== null) await this.customers.require(tx, caller.scope, customerId);
      if (posesAsAnother(token, await this.tokens.ofMspAnd(tx, customerId)))
        throw conflict('token_name_taken', { name }).atField('name');
      await this.tokens.insert(tx, token);
      const data = { tokenId: id, name, scopes, expiresAt: asked.expiresAt ?? null };
      await this.audit.record(tx, caller.actor, customerId, {
        kind: 'token.created',
        data,
        values: tokenValues(null, token),
      });
    });
    return { token, text };
  }

  /**
   * Gives a token a new secret. The previous one stays valid for the overlap; an older one ends now.
   * A person who sees the secret of a colleague's token can act as that colleague, so approvals treat the two as one.
   * @throws a problem: 404; 403 `scope_not_yours`; 409 `token_of_environment`
   */
  async rotate(caller: Caller, id: string, { overlapMinutes }: TokenRotation): Promise<IssuedToken> {
    const { text, hash } = mintToken(id);
    const token = await this.database.write(async (tx) => {
      const before = await this.tokens.require(tx, caller.scope, id);
      if (cannotGrant(caller.scopes, before.scopes).length > 0)
        throw forbidden('scope_not_yours', { reason: 'rotate' });
      if (this.isOfEnvironment(before)) throw conflict('token_of_environment');
      const oldSecretUntil = plus(this.clock.now(), overlapMinutes * MINUTE_MS);
      const after: Token = {
        ...before,
        secretHash: hash,
        oldSecretHash: before.secretHash,
        oldSecretUntil,
        version: before.version + 1,
        lineage: id === caller.tokenId ? before.lineage : shownTo(caller.bearer, before.lineage),
      };
      await this.replace(tx, caller.actor, before, after);
      return after;
    });
    return { token, text };
  }

  /** Ends a token at once: the next request with it is refused. @throws a problem: 404; 412; 409 `token_of_environment` or `last_admin` */
  async revoke(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      // Or two admins could revoke each other at the same moment.
      await lockNameIfShared(tx, 'admins');
      const token = await this.tokens.require(tx, caller.scope, id);
      requireMatch(ifMatch, token.version);
      const keptBy = this.keptBy(token, await this.lastAdminId(tx, caller));
      if (keptBy) throw conflict(keptBy);
      await this.end(tx, caller.actor, token);
    });
  }

  async presentPage(caller: Caller, page: Page<Token>) {
    const lastAdminId = await this.lastAdminId(this.database.read, caller);
    return mapPage(page, (token) => ({
      ...presentToken(token),
      expired: hasExpired(token, this.clock.now()),
      keptBy: this.keptBy(token, lastAdminId),
    }));
  }

  /** The writing part of a rotation. */
  async replace(tx: Transaction, actor: Actor, before: Token, after: Token): Promise<void> {
    if (!(await this.tokens.update(tx, after, before.version)))
      throw conflict('changed_meanwhile', { reason: 'token-changed' });
    const data = { tokenId: before.id, name: before.name, oldUntil: iso(after.oldSecretUntil ?? this.clock.now()) };
    await this.audit.record(tx, actor, before.customerId, { kind: 'token.rotated', data });
  }

  /** The writing part of a revocation. */
  async end(tx: Transaction, actor: Actor, token: Token): Promise<void> {
    const { id, name, customerId, lastUsedAt, version } = token;
    if (!(await this.tokens.delete(tx, id, version))) throw notFound('token');
    const data = { tokenId: id, name, ...(lastUsedAt !== null && { lastUsedAt: iso(lastUsedAt) }) };
    await this.audit.record(tx, actor, customerId, { kind: 'token.revoked', data, values: tokenValues(token, null) });
    await this.hooks.run(tx, actor, id);
  }

  /** The next start would undo any change to the token from the environment. */
  private isOfEnvironment({ origin }: Token): boolean {
    return origin === 'boot' && this.config.adminToken !== null;
  }

  private keptBy(token: Token, lastAdminId: string | undefined): 'token_of_environment' | 'last_admin' | undefined {
    if (this.isOfEnvironment(token)) return 'token_of_environment';
    return token.id === lastAdminId ? 'last_admin' : undefined;
  }

  /** An admin who comes from the identity provider needs no token. */
  private async lastAdminId(session: Session, { actor }: Caller): Promise<string | undefined> {
    if (actor.kind === 'token' && actor.issuer !== undefined) return undefined;
    const [first, second] = await this.tokens.ableTo(session, 'admin', this.clock.now());
    return second ? undefined : first?.id;
  }
}

const expiryOf = ({ expiresAt }: NewToken, now: Instant): Instant | null => {
  if (expiresAt === undefined) return null;
  const expiry = parseInstant(expiresAt);
  if (expiry !== null && expiry > now) return expiry;
  const finding = error('invalid_field', 'expiresAt', { detail: 'must be in the future' });
  throw invalid('invalid_request', { detail: finding.message }).withFindings([finding]);
};

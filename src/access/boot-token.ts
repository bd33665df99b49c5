import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { Clock } from '../kernel/time.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { hashToken } from '../platform/crypto/token-hash.ts';
import { retryIfDuplicate } from '../platform/database/constraint.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { mintToken, type MintedToken } from './token-text.ts';
import type { Token } from './token.entity.ts';
import { TokensStore } from './tokens.store.ts';
import { Tokens } from './tokens.ts';

/** Makes sure that there is an admin token. */
@Injectable()
export class BootToken {
  constructor(
    private readonly database: Database,
    private readonly tokens: TokensStore,
    private readonly issued: Tokens,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * @param configured `UMPIRE_ADMIN_TOKEN`, which replaces the previous boot token; or null to keep the existing tokens, and to create
   *   one if there is no admin token
   * @returns the new token, to be shown once; null if none was created
   */
  async ensure(configured: string | null): Promise<Secret | null> {
    // Another process may start at the same time and store the same token.
    return retryIfDuplicate(() => this.attempt(configured));
  }

  private attempt(configured: string | null): Promise<Secret | null> {
    return this.database.write(async (tx) => {
      if (configured === null)
        return (await this.tokens.hasAdmin(tx, this.clock.now())) ? null : this.put(tx, mintToken());
      const existing = await this.tokens.bootTokens(tx);
      const hash = hashToken(configured);
      const outdated = existing.filter((token) => token.secretHash !== hash);
      for (const token of outdated) await this.issued.end(tx, THE_SERVICE, token);
      if (outdated.length === existing.length)
        await this.put(tx, { id: randomUUIDv7(), text: new Secret(configured), hash });
      return null;
    });
  }

  private async put(tx: Transaction, { id, text, hash }: MintedToken): Promise<Secret> {
    const token: Token = {
      id,
      name: 'boot',
      scopes: ['admin'],
      customerId: null,
      expiresAt: null,
      secretHash: hash,
      oldSecretHash: null,
      oldSecretUntil: null,
      lineage: [],
      origin: 'boot',
      isSuspended: false,
      lastUsedAt: null,
      version: 1,
      createdAt: this.clock.now(),
    };
    await this.tokens.insert(tx, token);
    const data = { tokenId: id, name: token.name, scopes: token.scopes, expiresAt: null };
    await this.audit.record(tx, THE_SERVICE, null, { kind: 'token.created', data });
    return text;
  }
}

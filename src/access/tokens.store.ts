import { Injectable } from '@nestjs/common';
import { IsNull, Raw } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { TokenScope } from '../kernel/token-scopes.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows } from '../platform/database/rows.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { covers, type Scope } from '../kernel/scope.ts';
import { IdempotentAnswer } from './idempotency.entity.ts';
import { mayDo } from './rules/permission.ts';
import { RevokedToken, Token, hasExpired } from './token.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';
import { notFound } from '../kernel/refusal.ts';

interface TokenFilter extends ListFilter {
  readonly seenBy?: string;
}

@Injectable()
export class TokensStore {
  async find(session: Session, scope: Scope, id: string): Promise<Token | null> {
    const token = await session.manager.findOneBy(Token, { id });
    return token && covers(scope, token.customerId) ? token : null;
  }

  /** @throws a refusal: 404 */
  async require(session: Session, scope: Scope, id: string): Promise<Token> {
    const token = await this.find(session, scope, id);
    if (!token) throw notFound('token');
    return token;
  }

  page(session: Session, scope: Scope, { seenBy, ...filter }: TokenFilter, request: PageRequest): Promise<Page<Token>> {
    const lineage =
      seenBy === undefined ? undefined : Raw((column) => `${column} LIKE :seenBy`, { seenBy: `%"${seenBy}"%` });
    return listPage(session, { table: Token }, scope, filter, request, { other: { lineage } });
  }

  /** By its current or previous secret. Takes no scope, because the scope follows from the token. */
  async findByHash(session: Session, hash: string): Promise<Token | null> {
    return (await entityRows(session, Token, 'WHERE secret_hash = ? OR old_secret_hash = ?', [hash, hash]))[0] ?? null;
  }

  /** The tokens of the MSP, and those of this customer. */
  ofMspAnd(session: Session, customerId: string | null): Promise<Token[]> {
    return session.manager.findBy(Token, [{ customerId: IsNull() }, ...(customerId === null ? [] : [{ customerId }])]);
  }

  /** Those of all customers too, oldest first. */
  all(session: Session): Promise<Token[]> {
    return session.manager.find(Token, { order: { id: 'ASC' } });
  }

  async unexpired(session: Session, now: Instant): Promise<Token[]> {
    return (await this.all(session)).filter((token) => !hasExpired(token, now));
  }

  bootTokens(session: Session): Promise<Token[]> {
    return session.manager.findBy(Token, { origin: 'boot' });
  }

  /** The valid tokens for all customers that may do this. */
  async ableTo(session: Session, needed: TokenScope, now: Instant): Promise<Token[]> {
    const tokens = await session.manager.findBy(Token, { customerId: IsNull(), isSuspended: false });
    return tokens.filter((token) => mayDo(token.scopes, needed) && !hasExpired(token, now));
  }

  async hasAdmin(session: Session, now: Instant): Promise<boolean> {
    return (await this.ableTo(session, 'admin', now)).length > 0;
  }

  insert(tx: Transaction, token: Token): Promise<void> {
    return insertRows(tx, Token, token);
  }

  /** Keeps the version, because the owner changed nothing. */
  async noteUse(tx: Transaction, id: string, at: Instant): Promise<void> {
    await tx.manager.update(Token, { id }, { lastUsedAt: at });
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async update(tx: Transaction, token: Token, expectedVersion: number): Promise<boolean> {
    const { id, secretHash, oldSecretHash, oldSecretUntil, lineage, scopes, expiresAt, version } = token;
    const change = { secretHash, oldSecretHash, oldSecretUntil, lineage, scopes, expiresAt, version };
    return (await tx.manager.update(Token, { id, version: expectedVersion }, change)).affected === 1;
  }

  findRevoked(session: Session, id: string): Promise<RevokedToken | null> {
    return session.manager.findOneBy(RevokedToken, { id });
  }

  /** Deletes a token and its stored answers, and keeps its name. @returns false when the row no longer has the version that was read */
  async delete(tx: Transaction, id: string, expectedVersion: number): Promise<boolean> {
    await tx.manager.delete(IdempotentAnswer, { tokenId: id });
    const token = await tx.manager.findOneBy(Token, { id });
    const result = await tx.manager.delete(Token, { id, version: expectedVersion });
    if (!token || result.affected !== 1) return false;
    await insertRows(tx, RevokedToken, { id, name: token.name, customerId: token.customerId });
    return true;
  }
}

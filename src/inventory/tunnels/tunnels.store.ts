import { Injectable } from '@nestjs/common';
import { IsNull, LessThan, MoreThan } from 'typeorm';
import { narrowed, ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, rowWhere } from '../../platform/database/entity-rows.ts';
import { pageInScope, type Filter } from '../../platform/database/filters.ts';
import { pageFrom, type Page, type PageRequest } from '../../platform/database/page.ts';
import { plainRows } from '../../platform/database/plain-rows.ts';
import { insertRows, lockIfShared, lockNameIfShared, updateRow } from '../../platform/database/rows.ts';
import { InvitationLine, Tunnel } from './tunnel.entity.ts';

const ROUTES_OF_NODES = '(SELECT via FROM nodes WHERE via IS NOT NULL)';

export type LinesToRevoke = { readonly invitationId: string } | { readonly tokenId: string };

/** Tunnels, and the lines of invitations. */
@Injectable()
export class TunnelsStore {
  find(session: Session, scope: Scope, id: string): Promise<Tunnel | null> {
    return session.manager.findOneBy(Tunnel, { id, ...ownedBy(scope) });
  }

  withKey(session: Session, fingerprint: string): Promise<Tunnel | null> {
    return rowWhere(session, Tunnel, { fingerprint });
  }

  page(session: Session, scope: Scope, filter: Filter<Tunnel, 'customerId'>, of: PageRequest): Promise<Page<Tunnel>> {
    return pageInScope(session, Tunnel, scope, filter, of);
  }

  /** Oldest first. */
  matching(session: Session, where: Filter<Tunnel, 'customerId' | 'invitationId'>): Promise<Tunnel[]> {
    return session.manager.find(Tunnel, { where, order: { id: 'ASC' } });
  }

  async allIds(session: Session): Promise<Set<string>> {
    return new Set((await plainRows<{ id: string }>(session, 'SELECT id FROM tunnels', [])).map(({ id }) => id));
  }

  async isInUse(session: Session, id: string): Promise<boolean> {
    return (await plainRows(session, 'SELECT id FROM nodes WHERE via = ? LIMIT 1', [id])).length > 0;
  }

  async isUsedByOthers(session: Session, id: string, clusterId: string): Promise<boolean> {
    const sql = 'SELECT id FROM nodes WHERE via = ? AND cluster_id <> ? LIMIT 1';
    return (await plainRows(session, sql, [id, clusterId])).length > 0;
  }

  newlyUsed(session: Session): Promise<Tunnel[]> {
    return entityRows(session, Tunnel, `WHERE NOT was_used AND id IN ${ROUTES_OF_NODES}`, []);
  }

  /** Those that no node uses any more, or that none has used although they were enrolled before this time. */
  abandoned(session: Session, before: Instant): Promise<Tunnel[]> {
    const isUnused = `id IN (SELECT id FROM tunnels EXCEPT SELECT via FROM nodes)`;
    return entityRows(session, Tunnel, `WHERE (was_used OR enrolled_at < ?) AND ${isUnused}`, [before]);
  }

  /** The ports of the tunnel server that hosts call; null for a host of an earlier version. */
  async calledPorts(session: Session): Promise<(number | null)[]> {
    const rows = await plainRows(session, 'SELECT DISTINCT called_port AS port FROM tunnels', []);
    return rows.map(({ port }) => (port === null ? null : Number(port)));
  }

  fillCalledPorts(tx: Transaction, calledPort: number): Promise<void> {
    return updateRow(tx, Tunnel, { calledPort: IsNull() }, { calledPort });
  }

  insert(tx: Transaction, tunnel: Tunnel): Promise<void> {
    return insertRows(tx, Tunnel, tunnel);
  }

  update(tx: Transaction, id: string, change: Partial<Tunnel>): Promise<void> {
    return updateRow(tx, Tunnel, { id }, change);
  }

  /** @returns false if it was gone already */
  async delete(tx: Transaction, id: string): Promise<boolean> {
    return (await tx.manager.delete(Tunnel, { id })).affected === 1;
  }

  findLine(session: Session, tokenHash: string): Promise<InvitationLine | null> {
    return rowWhere(session, InvitationLine, { tokenHash });
  }

  /** Reads the line and locks it until this transaction ends. */
  holdLine(tx: Transaction, tokenHash: string): Promise<InvitationLine | null> {
    return tx.manager.findOne(InvitationLine, { where: { tokenHash }, ...lockIfShared(tx) });
  }

  linesOf(session: Session, scope: Scope, invitationId: string): Promise<InvitationLine[]> {
    return session.manager.findBy(InvitationLine, { invitationId, ...ownedBy(scope) });
  }

  /** The lines of each invitation on a page, newest first. */
  async pageOfLines(
    session: Session,
    scope: Scope,
    customerId: string | undefined,
    { limit, after }: PageRequest,
  ): Promise<Page<{ readonly id: string; readonly lines: readonly InvitationLine[] }>> {
    const visible = narrowed(scope, customerId);
    if (visible === null) return { items: [], next: null };
    // Lines stay for a week, so there are few.
    const where = { ...ownedBy(visible), ...(after !== null && { invitationId: LessThan(after) }) };
    const all = await session.manager.find(InvitationLine, { where, order: { invitationId: 'DESC' } });
    const invitations = [...Map.groupBy(all, ({ invitationId }) => invitationId)].map(([id, lines]) => ({ id, lines }));
    return pageFrom(invitations, limit);
  }

  /** Until this transaction ends, no other one adds or revokes lines of this token. */
  holdLinesOfToken(tx: Transaction, tokenId: string): Promise<void> {
    return lockNameIfShared(tx, `invitations of ${tokenId}`);
  }

  /** Waits for a host that is enrolling with one of them. @returns the lines that were valid until now */
  async revokeLines(tx: Transaction, which: LinesToRevoke, now: Instant): Promise<InvitationLine[]> {
    const where = { ...which, isRevoked: false, expiresAt: MoreThan(now) };
    const lines = await tx.manager.find(InvitationLine, { where, order: { tokenHash: 'ASC' }, ...lockIfShared(tx) });
    if (lines.length > 0) await updateRow(tx, InvitationLine, where, { isRevoked: true });
    return lines;
  }

  insertLines(tx: Transaction, lines: readonly InvitationLine[]): Promise<void> {
    return insertRows(tx, InvitationLine, ...lines);
  }

  spendLine(tx: Transaction, tokenHash: string, tunnelId: string): Promise<void> {
    return updateRow(tx, InvitationLine, { tokenHash }, { tunnelId });
  }

  async deleteLines(tx: Transaction, where: { invitationId: string } | { customerId: string }): Promise<void> {
    await tx.manager.delete(InvitationLine, where);
  }

  hasLinesExpired(session: Session, before: Instant): Promise<boolean> {
    return session.manager.existsBy(InvitationLine, { expiresAt: LessThan(before) });
  }

  async deleteLinesExpired(tx: Transaction, before: Instant): Promise<void> {
    await tx.manager.delete(InvitationLine, { expiresAt: LessThan(before) });
  }
}

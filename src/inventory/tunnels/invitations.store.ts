import { Injectable } from '@nestjs/common';
import { LessThan, MoreThan } from 'typeorm';
import { narrowed, ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { insertRows, lockIfShared, lockNameIfShared, rowWhere, updateRow } from '../../platform/database/rows.ts';
import { pageFrom, type Page, type PageRequest } from '../../platform/database/page.ts';
import { InvitationLine, SetupScript } from './tunnel.entity.ts';

export type LinesToRevoke = { readonly invitationId: string } | { readonly tokenId: string };

/** The lines of invitations, and the scripts that they download. */
@Injectable()
export class InvitationsStore {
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

  linesOfCustomer(session: Session, customerId: string): Promise<InvitationLine[]> {
    return session.manager.findBy(InvitationLine, { customerId });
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
    // Lines stay for a week after they have expired, so there are few.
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

  countHost(tx: Transaction, { tokenHash, hostCount }: InvitationLine): Promise<void> {
    return updateRow(tx, InvitationLine, { tokenHash }, { hostCount: hostCount + 1 });
  }

  findScript(session: Session, id: string): Promise<SetupScript | null> {
    return rowWhere(session, SetupScript, { id });
  }

  /** Many invitations share a script. It stays for the one that lasts longest. */
  async storeScript(tx: Transaction, script: SetupScript): Promise<void> {
    const { id, expiresAt } = script;
    await lockNameIfShared(tx, `setup script ${id}`);
    if (await this.findScript(tx, id))
      await updateRow(tx, SetupScript, { id, expiresAt: LessThan(expiresAt) }, { expiresAt });
    else await insertRows(tx, SetupScript, script);
  }

  async deleteLines(tx: Transaction, where: { invitationId: string } | { customerId: string }): Promise<void> {
    await tx.manager.delete(InvitationLine, where);
  }

  hasLinesExpired(session: Session, before: Instant): Promise<boolean> {
    return session.manager.existsBy(InvitationLine, { expiresAt: LessThan(before) });
  }

  /** With the scripts that only they needed. */
  async deleteLinesExpired(tx: Transaction, before: Instant): Promise<void> {
    await tx.manager.delete(InvitationLine, { expiresAt: LessThan(before) });
    await tx.manager.delete(SetupScript, { expiresAt: LessThan(before) });
  }
}

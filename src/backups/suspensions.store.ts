import { Injectable } from '@nestjs/common';
import { In, IsNull, MoreThan, Not } from 'typeorm';
import { AgentToken } from '../access/agent-token.entity.ts';
import { Token } from '../access/token.entity.ts';
import { InvitationLine, Tunnel } from '../inventory/tunnels/tunnel.entity.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { changeRows } from '../platform/database/each-row.ts';
import { entityRows, plainRows, updateRow } from '../platform/database/rows.ts';

const ROUTES = 'SELECT via FROM nodes WHERE via IS NOT NULL';
const WITH_VOTE = `cluster_id IN (SELECT id FROM clusters WHERE state = 'onboarded')`;
const TUNNELS = {
  unused: `id NOT IN (${ROUTES})`,
  waiting: `waits_until IS NOT NULL AND id NOT IN (${ROUTES} AND ${WITH_VOTE})`,
};
const STATUS_PAGES = `SELECT customer_id AS "customerId", name, key_hash AS "keyHash"
  FROM status_pages JOIN customers ON customers.id = customer_id`;

/** An invitation, or the tunnel of a host. */
export interface Suspended {
  readonly id: string;
  readonly customerId: string;
  /** null for an invitation. */
  readonly hostname: string | null;
  readonly outsideAddress: string | null;
}

/** The access that a restore suspends or ends. Only the provider sees it, so there is no scope. */
@Injectable()
export class SuspensionsStore {
  /** A line that is spent works only for its host, and is suspended with that host's tunnel. */
  suspendInvitations(tx: Transaction): Promise<void> {
    return updateRow(tx, InvitationLine, { tunnelId: IsNull(), isRevoked: false }, { isSuspended: true });
  }

  async suspendTunnels(tx: Transaction, which: keyof typeof TUNNELS): Promise<void> {
    for (const { id } of await entityRows(tx, Tunnel, `WHERE ${TUNNELS[which]}`, []))
      await updateRow(tx, Tunnel, { id }, { isSuspended: true });
  }

  /** Never the first admin token, because somebody has to keep the others. @param ids by default all */
  async suspendTokens(tx: Transaction, ids?: readonly string[]): Promise<void> {
    const which = { isSuspended: false, ...(ids && { id: In(ids) }) };
    await updateRow(tx, Token, { ...which, origin: Not('boot') }, { isSuspended: true });
    await updateRow(tx, AgentToken, which, { isSuspended: true });
  }

  /** Without the invitations that have ended anyway. */
  async all({ manager }: Session, now: Instant): Promise<Suspended[]> {
    const where = { isSuspended: true, isRevoked: false, expiresAt: MoreThan(now) };
    const lines = await manager.find(InvitationLine, { where, order: { invitationId: 'ASC' } });
    const invitations = new Map(lines.map(({ invitationId, customerId }) => [invitationId, customerId]));
    const tunnels = await manager.find(Tunnel, { where: { isSuspended: true }, order: { id: 'ASC' } });
    return [
      ...[...invitations].map(([id, customerId]) => ({ id, customerId, hostname: null, outsideAddress: null })),
      ...tunnels.map(({ id, customerId, hostname, outsideAddress = null }) => ({
        id,
        customerId,
        hostname,
        outsideAddress,
      })),
    ];
  }

  async keep(tx: Transaction, ids: readonly string[]): Promise<void> {
    await updateRow(tx, InvitationLine, { invitationId: In(ids) }, { isSuspended: false });
    await updateRow(tx, Tunnel, { id: In(ids) }, { isSuspended: false });
    await updateRow(tx, Token, { id: In(ids) }, { isSuspended: false });
    await updateRow(tx, AgentToken, { id: In(ids) }, { isSuspended: false });
  }

  statusPages(session: Session): Promise<Record<'customerId' | 'name' | 'keyHash', string>[]> {
    return plainRows(session, STATUS_PAGES, []);
  }

  /** @param keyHash null to withdraw the page */
  replaceStatusKey(tx: Transaction, customerId: string, keyHash: string | null): Promise<number> {
    return keyHash === null
      ? changeRows(tx, 'DELETE FROM status_pages WHERE customer_id = ?', [customerId])
      : changeRows(tx, 'UPDATE status_pages SET key_hash = ? WHERE customer_id = ?', [keyHash, customerId]);
  }
}

import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, insertRows, plainRows, rowWhere, updateRow } from '../../platform/database/rows.ts';
import type { Filter, Page, PageRequest } from '../../platform/database/page.ts';
import { Node } from '../clusters/cluster.entity.ts';
import { Tunnel } from './tunnel.entity.ts';
import { listPage } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';

const ROUTES_OF_NODES = '(SELECT via FROM nodes WHERE via IS NOT NULL)';

@Injectable()
export class TunnelsStore {
  find(session: Session, scope: Scope, id: string): Promise<Tunnel | null> {
    return session.manager.findOneBy(Tunnel, { id, ...ownedBy(scope) });
  }

  withKey(session: Session, fingerprint: string): Promise<Tunnel | null> {
    return rowWhere(session, Tunnel, { fingerprint });
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<Tunnel>> {
    return listPage(session, { table: Tunnel }, scope, filter, request);
  }

  /** Oldest first. */
  matching(session: Session, where: Filter<Tunnel, 'customerId' | 'invitationId'>): Promise<Tunnel[]> {
    return session.manager.find(Tunnel, { where, order: { id: 'ASC' } });
  }

  /** Of those that may be connected. */
  async admittedIds(session: Session): Promise<Set<string>> {
    const rows = await plainRows<{ id: string }>(session, 'SELECT id FROM tunnels WHERE NOT is_suspended', []);
    return new Set(rows.map(({ id }) => id));
  }

  async isInUse(session: Session, id: string): Promise<boolean> {
    return (await plainRows(session, 'SELECT id FROM nodes WHERE via = ? LIMIT 1', [id])).length > 0;
  }

  /** The registered node behind a host's tunnel; for a host without one, that with its key. */
  async nodeOfHost(session: Session, fingerprint: string, tunnelId: string | undefined): Promise<Node | null> {
    if (tunnelId) return rowWhere(session, Node, { via: tunnelId });
    const where = 'WHERE host_key_id IN (SELECT id FROM host_keys WHERE fingerprint = ?)';
    return (await entityRows(session, Node, where, [fingerprint]))[0] ?? null;
  }

  async isUsedByOthers(session: Session, id: string, clusterId: string): Promise<boolean> {
    const sql = 'SELECT id FROM nodes WHERE via = ? AND cluster_id <> ? LIMIT 1';
    return (await plainRows(session, sql, [id, clusterId])).length > 0;
  }

  newlyUsed(session: Session): Promise<Tunnel[]> {
    return entityRows(session, Tunnel, `WHERE NOT was_used AND id IN ${ROUTES_OF_NODES}`, []);
  }

  /** Those that no node uses any more, or that none has used although they were enrolled before this time. None that waits. */
  abandoned(session: Session, before: Instant): Promise<Tunnel[]> {
    const isUnused = `id IN (SELECT id FROM tunnels EXCEPT SELECT via FROM nodes)`;
    return entityRows(session, Tunnel, `WHERE (was_used OR enrolled_at < ?) AND waits_until IS NULL AND ${isUnused}`, [
      before,
    ]);
  }

  /** Those whose cluster nobody has approved yet, oldest first. */
  async waiting(session: Session, scope: Scope): Promise<Tunnel[]> {
    const customerIds = scope.kind === 'customer' ? [scope.customerId] : [];
    const where = `WHERE waits_until IS NOT NULL ${customerIds.length > 0 ? 'AND customer_id = ?' : ''}`;
    const tunnels = await entityRows(session, Tunnel, where, customerIds);
    return tunnels.toSorted((a, b) => a.id.localeCompare(b.id));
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
}

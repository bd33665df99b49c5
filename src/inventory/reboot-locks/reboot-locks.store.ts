import { Injectable } from '@nestjs/common';
import { Raw } from 'typeorm';
import type { ListFilter } from '../../kernel/list-filter.ts';
import { notFound } from '../../kernel/refusal.ts';
import { narrowed, ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Period } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { inPeriod, listPage, notEndedBy, type List } from '../../platform/database/list.ts';
import { definedOnly, findPageByTime, type Page, type PageRequest } from '../../platform/database/page.ts';
import { entityRows, insertRows, replaceRow, rowWhere } from '../../platform/database/rows.ts';
import { RebootLock } from './reboot-lock.entity.ts';

const LOCKS: List<RebootLock> = { table: RebootLock, begin: 'createdAt', end: 'endedAt', common: ['released'] };

@Injectable()
export class RebootLocksStore {
  find(session: Session, scope: Scope, id: string): Promise<RebootLock | null> {
    return session.manager.findOneBy(RebootLock, { id, ...ownedBy(scope) });
  }

  async require(session: Session, scope: Scope, id: string): Promise<RebootLock> {
    const lock = await this.find(session, scope, id);
    if (!lock) throw notFound('reboot lock');
    return lock;
  }

  /** Reads it, and keeps others from changing it until this transaction ends. */
  async hold(tx: Transaction, scope: Scope, id: string): Promise<RebootLock> {
    await tx.manager.update(RebootLock, { id }, { id });
    return this.require(tx, scope, id);
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<RebootLock>> {
    return listPage(session, LOCKS, scope, filter, request);
  }

  /** For the history: the latest to begin come first. */
  async latest(
    session: Session,
    scope: Scope,
    filter: ListFilter & { readonly arbiterId?: string },
    limit: number,
  ): Promise<Page<RebootLock>> {
    const { clusterId, arbiterId } = filter;
    const visible = narrowed(scope, filter.customerId);
    if (visible === null) return { items: [], next: null };
    const isNarrowed = (clusterId ?? arbiterId) !== undefined || visible.kind !== 'all';
    const atArbiter = (column: string): string =>
      `${column} IN (SELECT id FROM clusters WHERE arbiter_id = :arbiterId${clusterId ? ' AND id = :clusterId' : ''})`;
    const where = definedOnly({
      clusterId: arbiterId === undefined ? clusterId : Raw(atArbiter, { arbiterId, clusterId }),
      ...inPeriod(LOCKS, filter, !isNarrowed),
      ...(!isNarrowed && notEndedBy(LOCKS, filter)),
      ...ownedBy(visible),
    });
    return findPageByTime(session.manager, RebootLock, 'createdAt', where, { limit, after: null });
  }

  /** Those of a cluster that were held at some time of the period. */
  during(session: Session, clusterId: string, { from, to }: Period): Promise<RebootLock[]> {
    const where = 'WHERE cluster_id = ? AND +created_at <= ? AND COALESCE(ended_at, ?) >= ?';
    return entityRows(session, RebootLock, where, [clusterId, to, to, from]);
  }

  heldOn(session: Session, clusterId: string): Promise<RebootLock | null> {
    return rowWhere(session, RebootLock, { heldClusterId: clusterId });
  }

  held(session: Session): Promise<RebootLock[]> {
    return entityRows(session, RebootLock, 'WHERE ended_at IS NULL', []);
  }

  /** Those of the clusters that this qnetd serves. */
  heldAt(session: Session, instanceId: string): Promise<RebootLock[]> {
    const where = 'WHERE held_cluster_id IN (SELECT id FROM clusters WHERE instance_id = ?)';
    return entityRows(session, RebootLock, where, [instanceId]);
  }

  insert(tx: Transaction, lock: RebootLock): Promise<void> {
    return insertRows(tx, RebootLock, lock);
  }

  /** @returns false if the row no longer has that version */
  replace(tx: Transaction, lock: RebootLock, expectedVersion: number): Promise<boolean> {
    return replaceRow(tx, RebootLock, lock, expectedVersion);
  }
}

import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import type { ListFilter } from '../../kernel/list-filter.ts';
import { notFound } from '../../kernel/refusal.ts';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { listPage, type List } from '../../platform/database/list.ts';
import type { Page, PageRequest } from '../../platform/database/page.ts';
import { entityRows, insertRows, replaceRow, rowWhere } from '../../platform/database/rows.ts';
import { RebootLock } from './reboot-lock.entity.ts';
import { isHeld } from './rules/states.ts';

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
    // Without this, each state that is held would be searched for in the whole history.
    const own = filter.state !== undefined && isHeld(filter.state) ? { narrow: { endedAt: IsNull() } } : {};
    return listPage(session, LOCKS, scope, filter, request, own);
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

import { Injectable } from '@nestjs/common';
import { plus, instant, type Instant, type Period } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { mapPage, type Filter, type Page, type PageRequest } from '../../platform/database/page.ts';
import { entityRows, insertRows } from '../../platform/database/rows.ts';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import { MaintenanceWindowRow } from './maintenance-window.entity.ts';
import { isSameSubject, repeats, stateOfWindow } from './rules/window.ts';
import { listPage, pageMatching, type List } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';

type WindowFilter = ListFilter & Filter<MaintenanceWindowRow, 'arbiterId'>;

const WINDOWS: List<MaintenanceWindowRow> = { table: MaintenanceWindowRow, begin: 'from', end: 'to' };

/** What a window can cover: a cluster with its customer and its arbiter, or an arbiter alone. */
export type WindowSubject =
  | { readonly clusterId: string; readonly customerId: string; readonly arbiterId: string }
  | { readonly arbiterId: string };

/** A cluster's windows are its own, those of its customer as a whole, and those of its arbiter. With `=`, SQLite takes eight times as long. */
const OVER = `WHERE (cluster_id IN (?) OR (customer_id IN (?) AND cluster_id IS NULL) OR arbiter_id IN (?))
  AND +from_at < ? AND to_at > ? ORDER BY id`;

const WORK = ['reason', 'stopsCluster', 'allowsRenewals'] as const;

@Injectable()
export class MaintenanceStore {
  find(session: Session, scope: Scope, id: string): Promise<MaintenanceWindowRow | null> {
    return session.manager.findOneBy(MaintenanceWindowRow, { id, ...ownedBy(scope) });
  }

  page(
    session: Session,
    scope: Scope,
    { state, arbiterId, ...filter }: WindowFilter,
    now: Instant,
    request: PageRequest,
  ): Promise<Page<MaintenanceWindowRow>> {
    // Nearly all windows are over, and the period finds the others without reading those.
    const from = state === undefined || state === 'over' ? filter.from : instant(Math.max(now, filter.from ?? now));
    return pageMatching({ state }, request, async (part) => {
      const page = await listPage(session, WINDOWS, scope, { ...filter, from }, part, { narrow: { arbiterId } });
      return mapPage(page, (window) => ({ ...window, state: stateOfWindow(window, now) }));
    });
  }

  /** The windows for this cluster or arbiter that overlap the period, oldest first. */
  over(session: Session, subject: WindowSubject, { from, to }: Period): Promise<MaintenanceWindowRow[]> {
    const own = 'clusterId' in subject ? [subject.clusterId, subject.customerId] : [null, null];
    return entityRows(session, MaintenanceWindowRow, OVER, [...own, subject.arbiterId, to, from]);
  }

  /** The windows for this cluster or arbiter that are open at a moment. */
  windowsOf(session: Session, subject: WindowSubject, at: Instant): Promise<MaintenanceWindowRow[]> {
    return this.over(session, subject, { from: at, to: plus(at, 1) });
  }

  /** The windows of all subjects that are open at a moment. */
  openAt(session: Session, at: Instant): Promise<MaintenanceWindowRow[]> {
    return entityRows(session, MaintenanceWindowRow, 'WHERE +from_at <= ? AND to_at > ?', [at, at]);
  }

  /** The windows that people have planned for the same subject and period, or for the same work a moment ago; oldest first. */
  async twinsOf(session: Session, window: MaintenanceWindowRow): Promise<MaintenanceWindowRow[]> {
    const { from, to, customerId, clusterId, arbiterId } = window;
    const subject = [clusterId, customerId, arbiterId];
    const overlapping = await entityRows(session, MaintenanceWindowRow, OVER, [...subject, to, from]);
    const isSameWork = (other: MaintenanceWindowRow): boolean => WORK.every((field) => other[field] === window[field]);
    return overlapping
      .filter((other) => other.haNode === null && isSameSubject(window, other))
      .filter((other) => (other.from === from && other.to === to) || (isSameWork(other) && repeats(window, other)));
  }

  async insert(tx: Transaction, window: MaintenanceWindowRow): Promise<void> {
    await insertRows(tx, MaintenanceWindowRow, window);
  }

  /** @returns false when the row no longer has the version that was read */
  async end(tx: Transaction, { id, version }: MaintenanceWindowRow, at: Instant): Promise<boolean> {
    const result = await tx.manager.update(MaintenanceWindowRow, { id, version }, { to: at, version: version + 1 });
    return result.affected === 1;
  }

  /** @returns false when the row no longer has the version that was read */
  async delete(tx: Transaction, { id, version }: MaintenanceWindowRow): Promise<boolean> {
    const result = await tx.manager.delete(MaintenanceWindowRow, { id, version });
    return result.affected === 1;
  }
}

/** What only the windows need that Umpire opens for reboot locks and for HA's maintenance mode. */
@Injectable()
export class HaWindowsStore {
  /** The newest window of each node that still has its lock, or is in that mode. Even a large fleet has few. */
  requested(session: Session): Promise<MaintenanceWindowRow[]> {
    return entityRows(session, MaintenanceWindowRow, `WHERE ha_request IN ('followed', 'dismissed')`, []);
  }

  /** @returns false when the row no longer has the version that was read */
  async change(
    tx: Transaction,
    { id, version }: MaintenanceWindowRow,
    change: Pick<MaintenanceWindowRow, 'to' | 'haRequest'>,
  ): Promise<boolean> {
    const result = await tx.manager.update(MaintenanceWindowRow, { id, version }, { ...change, version: version + 1 });
    return result.affected === 1;
  }
}

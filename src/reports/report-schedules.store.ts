import { Injectable } from '@nestjs/common';
import { IsNull, LessThanOrEqual, MoreThan } from 'typeorm';
import type { Bound } from '../platform/database/prepared.ts';
import type { Moments } from '../kernel/schedule.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { insertRows, plainRows } from '../platform/database/rows.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import { ReportSchedule } from './report.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

@Injectable()
export class ReportSchedulesStore {
  find(session: Session, scope: Scope, id: string): Promise<ReportSchedule | null> {
    return session.manager.findOneBy(ReportSchedule, { id, ...ownedBy(scope) });
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<ReportSchedule>> {
    return listPage(session, { table: ReportSchedule }, scope, filter, request);
  }

  async latestProvider(session: Session): Promise<string | null> {
    const sql = 'SELECT provider FROM report_schedules WHERE provider IS NOT NULL ORDER BY id DESC LIMIT 1';
    return (await plainRows<{ provider: string }>(session, sql, []))[0]?.provider ?? null;
  }

  /** The schedules that make the same files, oldest first. */
  twinsOf(session: Session, schedule: ReportSchedule): Promise<ReportSchedule[]> {
    const { customerId, forEachCustomer, kind, covers, format, language } = schedule;
    const where = { customerId: customerId ?? IsNull(), forEachCustomer, kind, covers, format, language };
    return session.manager.find(ReportSchedule, { where, order: { id: 'ASC' } });
  }

  countOf(session: Session, customerId: string): Promise<number> {
    return session.manager.countBy(ReportSchedule, { customerId });
  }

  due(session: Session, now: Instant, limit: number): Promise<ReportSchedule[]> {
    const where = { nextAt: LessThanOrEqual(now) };
    return session.manager.find(ReportSchedule, { where, order: { nextAt: 'ASC', id: 'ASC' }, take: limit });
  }

  /** The latest next date of the schedules with each expression and time zone. */
  async latestDates(session: Session): Promise<(Moments & { readonly latest: number })[]> {
    const sql = 'SELECT cron, time_zone, MAX(next_at) AS latest FROM report_schedules GROUP BY cron, time_zone';
    const rows = await plainRows<{ cron: string; time_zone: string; latest: Bound }>(session, sql, []);
    return rows.map((row) => ({ cron: row.cron, timeZone: row.time_zone, latest: Number(row.latest) }));
  }

  async bringForward(tx: Transaction, { cron, timeZone }: Moments, nextAt: Instant): Promise<void> {
    await tx.manager.update(ReportSchedule, { cron, timeZone, nextAt: MoreThan(nextAt) }, { nextAt });
  }

  /** The customers with an onboarded cluster who do not get such a report from a schedule of their own. */
  async customersFor(session: Session, { kind, covers }: ReportSchedule): Promise<string[]> {
    const sql = `SELECT customer_id FROM clusters WHERE state = 'onboarded'
      EXCEPT SELECT customer_id FROM report_schedules WHERE kind = ? AND covers = ? ORDER BY 1`;
    return (await plainRows(session, sql, [kind, covers])).map((row) => String(row['customer_id']));
  }

  async insert(tx: Transaction, schedule: ReportSchedule): Promise<void> {
    await insertRows(tx, ReportSchedule, schedule);
  }

  /** @returns false when the row no longer has the expected version */
  async update(tx: Transaction, { id, ...values }: ReportSchedule, version: number): Promise<boolean> {
    return (await tx.manager.update(ReportSchedule, { id, version }, values)).affected === 1;
  }

  /** Sets the next date. @returns false when another process was faster or the schedule was deleted */
  async advance(tx: Transaction, { id, nextAt }: ReportSchedule, next: Instant | null): Promise<boolean> {
    const unchanged = nextAt === null ? { id } : { id, nextAt };
    return (await tx.manager.update(ReportSchedule, unchanged, { nextAt: next })).affected === 1;
  }

  /** @returns false when the row no longer has the expected version */
  async delete(tx: Transaction, { id, version }: ReportSchedule): Promise<boolean> {
    return (await tx.manager.delete(ReportSchedule, { id, version })).affected === 1;
  }
}

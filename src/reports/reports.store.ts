import { Injectable } from '@nestjs/common';
import { In, IsNull, LessThan, LessThanOrEqual, Not, Raw } from 'typeorm';
import type { Undelivered } from '../kernel/findings/reports.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest, Filter } from '../platform/database/page.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { insertRows } from '../platform/database/rows.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import { Report, ReportPart } from './report.entity.ts';
import { listPage, type List } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

type ReportFilter = ListFilter & Filter<Report, 'kind' | 'scheduleId'>;

/** A report is in the period that it covers. */
const REPORTS: List<Report> = { table: Report, begin: 'from', end: 'to', common: ['done'] };

@Injectable()
export class ReportsStore {
  find(session: Session, scope: Scope, id: string): Promise<Report | null> {
    return session.manager.findOneBy(Report, { id, ...ownedBy(scope) });
  }

  page(session: Session, scope: Scope, filter: ReportFilter, request: PageRequest): Promise<Page<Report>> {
    const { scheduleId, kind } = filter;
    return listPage(session, REPORTS, scope, filter, request, { narrow: { scheduleId }, broad: { kind } });
  }

  /** @param customerId null for reports about all customers */
  async countUnfinished(session: Session, customerId: string | null): Promise<number> {
    const where = { state: indexed(In<Report['state']>(['queued', 'running'])) };
    const unfinished = await session.manager.find(Report, { select: { id: true, customerId: true }, where });
    return unfinished.filter((report) => report.customerId === customerId).length;
  }

  /** The longest waiting first. */
  due(session: Session, now: Instant, isAboutFleet: boolean, limit: number): Promise<Report[]> {
    // With the index of customers, SQLite would read every report about the fleet.
    const customerId = Raw((id) => `(${id} || '') IS ${isAboutFleet ? '' : 'NOT '}NULL`);
    const where = { dueAt: LessThanOrEqual(now), customerId };
    return session.manager.find(Report, { where, order: { dueAt: 'ASC', id: 'ASC' }, take: limit });
  }

  async insert(tx: Transaction, report: Report): Promise<void> {
    await insertRows(tx, Report, report);
  }

  /**
   * Assigns a report to a run and deletes the parts of the previous run.
   * @returns null when another run was faster
   */
  async take(tx: Transaction, report: Report, run: string, until: Instant): Promise<Report | null> {
    const { id, run: before, dueAt, attempts, version } = report;
    const change = { run, dueAt: until, state: 'running' as const, attempts: attempts + 1, version: version + 1 };
    const taken = await tx.manager.update(Report, { id, dueAt: dueAt ?? IsNull(), version }, change);
    if (taken.affected !== 1) return null;
    if (before !== null) await this.dropParts(tx, [before]);
    return { ...report, ...change };
  }

  /** @returns false when the run has lost the report */
  async extend(tx: Transaction, id: string, run: string, until: Instant): Promise<boolean> {
    return (await tx.manager.update(Report, { id, run, state: 'running' }, { dueAt: until })).affected === 1;
  }

  /** Makes an unfinished report available to the next run. */
  async release(tx: Transaction, { id, run }: Report, change: Pick<Report, 'dueAt' | 'attempts'>): Promise<void> {
    await tx.manager.update(Report, { id, run: run ?? IsNull(), state: 'running' }, change);
  }

  /** Makes all running reports due again. Only for a database that no other process uses. */
  async releaseAll(tx: Transaction, now: Instant): Promise<void> {
    await tx.manager.update(Report, { state: indexed('running') }, { dueAt: now });
  }

  async keepParts(tx: Transaction, parts: readonly ReportPart[]): Promise<void> {
    await insertRows(tx, ReportPart, ...parts);
  }

  /** @returns false when the run has lost the report or it was deleted */
  async end(tx: Transaction, { id, run, version }: Report, outcome: Partial<Report>): Promise<boolean> {
    const change = { ...outcome, dueAt: null, version: version + 1 };
    return (await tx.manager.update(Report, { id, run: run ?? IsNull(), state: 'running' }, change)).affected === 1;
  }

  async noteUndelivered(tx: Transaction, id: string, undelivered: Undelivered): Promise<void> {
    await tx.manager.update(Report, { id }, { undelivered });
  }

  /** Whether a report from this run of a schedule had no receiver. */
  hasUnsent(session: Session, scheduleId: string, to: Instant): Promise<boolean> {
    return session.manager.existsBy(Report, { scheduleId, to, undelivered: Not(In(['pending', 'failed'])) });
  }

  /** One delivery that has arrived is enough, whatever becomes of the others. */
  async noteDelivery(tx: Transaction, id: string, hasArrived: boolean): Promise<void> {
    if (hasArrived) await tx.manager.update(Report, { id, undelivered: Not(IsNull()) }, { undelivered: null });
    else await tx.manager.update(Report, { id, undelivered: 'pending' }, { undelivered: 'failed' });
  }

  /** Whether all deliveries of a report from the schedule's last run have failed. */
  async hasLastRunFailed(session: Session, scheduleId: string): Promise<boolean> {
    const last = await session.manager.findOne(Report, { where: { scheduleId }, order: { id: 'DESC' } });
    return last !== null && session.manager.existsBy(Report, { scheduleId, to: last.to, undelivered: 'failed' });
  }

  async findPart(session: Session, run: string, position: number): Promise<string | null> {
    return (await session.manager.findOneBy(ReportPart, { run, position }))?.content ?? null;
  }

  async dropParts(tx: Transaction, runs: readonly string[]): Promise<void> {
    await tx.manager.delete(ReportPart, { run: In([...runs]) });
  }

  /** @returns false when the row no longer has the expected version */
  async delete(tx: Transaction, { id, run, version }: Report): Promise<boolean> {
    if ((await tx.manager.delete(Report, { id, version })).affected !== 1) return false;
    if (run !== null) await this.dropParts(tx, [run]);
    return true;
  }

  /** Deletes old reports with their files. @returns how many */
  async prune(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager.find(Report, {
      select: { id: true, run: true },
      where: { createdAt: LessThan(before) },
      order: { createdAt: 'ASC' },
      take: limit,
    });
    if (old.length === 0) return 0;
    const runs = old.flatMap(({ run }) => run ?? []);
    await this.dropParts(tx, runs);
    await tx.manager.delete(Report, { id: In(old.map(({ id }) => id)) });
    return old.length;
  }
}

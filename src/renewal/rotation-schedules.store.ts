import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import type { Filter, Page, PageRequest } from '../platform/database/page.ts';
import type { WindowSubject } from '../inventory/maintenance/maintenance.store.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows } from '../platform/database/rows.ts';
import { nameKey } from '../kernel/folded.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import { count, flag, id, instant, table, text, word, type Row } from '../platform/database/table.ts';
import { listPage } from '../platform/database/list.ts';

/** When automatic rotations may begin: for one cluster, one arbiter, all clusters and own qnetds of a customer, or everything. */
export const RotationSchedule = table('rotation_schedules', {
  id: id().primary(),
  /** The customer that it is for, or whose cluster it is for; null for an arbiter and for everything. */
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id().nullable().indexed(),
  reason: text(),
  /** A customer's token has written the reason. */
  byCustomer: flag().nullable().optional(),
  cron: word(),
  timeZone: word(),
  durationMinutes: count(),
  version: count(),
  createdAt: instant(),
});
export type RotationSchedule = Row<typeof RotationSchedule>;

type ScheduleFilter = Filter<RotationSchedule, 'customerId' | 'clusterId' | 'arbiterId'>;

/** A cluster or a qnetd. A shared qnetd has no customer. */
export type ScheduledTarget = WindowSubject & { readonly customerId: string | null };

const PRECEDENCE = ['clusterId', 'customerId', 'arbiterId'] as const;
const FOR_EVERYBODY = { customerId: IsNull(), clusterId: IsNull(), arbiterId: IsNull() };

@Injectable()
export class RotationSchedulesStore {
  find(session: Session, scope: Scope, id: string): Promise<RotationSchedule | null> {
    return session.manager.findOneBy(RotationSchedule, { id, ...ownedBy(scope) });
  }

  page(session: Session, scope: Scope, filter: ScheduleFilter, request: PageRequest): Promise<Page<RotationSchedule>> {
    const narrow = { arbiterId: filter.arbiterId };
    return listPage(session, { table: RotationSchedule }, scope, filter, request, { narrow });
  }

  /** The most specific schedules that exist: the cluster’s, then the customer’s, then for a qnetd its arbiter’s, then the general ones. */
  async inForce(session: Session, target: ScheduledTarget): Promise<RotationSchedule[]> {
    const { customerId, arbiterId } = target;
    const own = 'clusterId' in target ? { clusterId: target.clusterId } : { arbiterId };
    const ofCustomer = customerId === null ? [] : [{ customerId, clusterId: IsNull() }];
    const all = await session.manager.find(RotationSchedule, {
      where: [own, ...ofCustomer, FOR_EVERYBODY],
      order: { id: 'ASC' },
    });
    const levels = PRECEDENCE.map((field) => all.filter((schedule) => schedule[field] !== null));
    return levels.find((some) => some.length > 0) ?? all;
  }

  /** The schedules of the same subject that are open at the same times, oldest first. */
  async twinsOf(session: Session, schedule: RotationSchedule): Promise<RotationSchedule[]> {
    const { customerId, clusterId, arbiterId, cron, timeZone, durationMinutes } = schedule;
    const where = {
      customerId: customerId ?? IsNull(),
      clusterId: clusterId ?? IsNull(),
      arbiterId: arbiterId ?? IsNull(),
      durationMinutes,
    };
    const all = await session.manager.find(RotationSchedule, { where, order: { id: 'ASC' } });
    return all.filter((one) => nameKey(one.cron) === nameKey(cron) && nameKey(one.timeZone) === nameKey(timeZone));
  }

  async insert(tx: Transaction, schedule: RotationSchedule): Promise<void> {
    await insertRows(tx, RotationSchedule, schedule);
  }

  /** @returns false when the row no longer has the version that was read */
  async delete(tx: Transaction, { id, version }: RotationSchedule): Promise<boolean> {
    const result = await tx.manager.delete(RotationSchedule, { id, version });
    return result.affected === 1;
  }
}

import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import { pageInScope, type Filter, type Page, type PageRequest } from '../platform/database/page.ts';
import type { WindowSubject } from '../inventory/maintenance/maintenance.store.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows } from '../platform/database/rows.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import { RotationSchedule } from './rotation-schedule.entity.ts';

type ScheduleFilter = Filter<RotationSchedule, 'customerId' | 'clusterId' | 'arbiterId'>;

const FOR_EVERYBODY = { customerId: IsNull(), clusterId: IsNull(), arbiterId: IsNull() };

@Injectable()
export class RotationSchedulesStore {
  find(session: Session, scope: Scope, id: string): Promise<RotationSchedule | null> {
    return session.manager.findOneBy(RotationSchedule, { id, ...ownedBy(scope) });
  }

  page(session: Session, scope: Scope, filter: ScheduleFilter, request: PageRequest): Promise<Page<RotationSchedule>> {
    return pageInScope(session, RotationSchedule, scope, filter, request);
  }

  /** The most specific schedules that exist: the cluster’s or arbiter’s own, then those of the cluster’s customer, then the general ones. */
  async inForce(session: Session, subject: WindowSubject): Promise<RotationSchedule[]> {
    const specific =
      'clusterId' in subject
        ? [{ clusterId: subject.clusterId }, { customerId: subject.customerId, clusterId: IsNull() }]
        : [{ arbiterId: subject.arbiterId }];
    const all = await session.manager.find(RotationSchedule, {
      where: [...specific, FOR_EVERYBODY],
      order: { id: 'ASC' },
    });
    const own = all.filter(({ clusterId, arbiterId }) => clusterId !== null || arbiterId !== null);
    const customers = all.filter(({ customerId }) => customerId !== null);
    return [own, customers].find((some) => some.length > 0) ?? all;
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

import { Injectable } from '@nestjs/common';
import { Between, IsNull, LessThanOrEqual } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { insertRows, updateRow } from '../platform/database/rows.ts';
import { AuditCheckpointRow, AuditLogKeyRow } from './audit-checkpoint.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';
import { EVERYTHING } from '../kernel/scope.ts';

@Injectable()
export class CheckpointsStore {
  /** The key that signs the checkpoints. */
  findKey(session: Session): Promise<AuditLogKeyRow | null> {
    return session.manager.findOneBy(AuditLogKeyRow, { key: 'this' });
  }

  insertKey(tx: Transaction, row: AuditLogKeyRow): Promise<void> {
    return insertRows(tx, AuditLogKeyRow, row);
  }

  async newest(session: Session): Promise<AuditCheckpointRow | null> {
    const [row] = await session.manager.find(AuditCheckpointRow, { order: { size: 'DESC' }, take: 1 });
    return row ?? null;
  }

  /** @param from the smallest size @param to the largest size */
  between(session: Session, from: number, to: number): Promise<AuditCheckpointRow[]> {
    return session.manager.find(AuditCheckpointRow, { where: { size: Between(from, to) }, order: { size: 'ASC' } });
  }

  /** The size of the last checkpoint that covers at most this many events; 0 without one. */
  async sizeUpTo(session: Session, size: number): Promise<number> {
    const where = { size: LessThanOrEqual(size) };
    return (await session.manager.findOne(AuditCheckpointRow, { where, order: { size: 'DESC' } }))?.size ?? 0;
  }

  page(session: Session, filter: ListFilter, request: PageRequest): Promise<Page<AuditCheckpointRow>> {
    return listPage(session, { table: AuditCheckpointRow, begin: 'createdAt' }, EVERYTHING, filter, request);
  }

  /** Checkpoints that were not written to a file yet, oldest first. */
  unfiled(session: Session, limit: number): Promise<AuditCheckpointRow[]> {
    return session.manager.find(AuditCheckpointRow, {
      where: { filedAt: IsNull() },
      order: { size: 'ASC' },
      take: limit,
    });
  }

  insert(tx: Transaction, row: AuditCheckpointRow): Promise<void> {
    return insertRows(tx, AuditCheckpointRow, row);
  }

  markFiled(tx: Transaction, id: string, filedAt: Instant): Promise<void> {
    return updateRow(tx, AuditCheckpointRow, { id }, { filedAt });
  }
}

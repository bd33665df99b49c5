import { Injectable } from '@nestjs/common';
import { Between, IsNull, MoreThanOrEqual, Not } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { Restore } from './restore.entity.ts';

/** Makes a copy of the database start frozen, however it is put back. An earlier mark is replaced, because its `laterAccess` grows old. */
export const MARK_AS_BACKUP = `REPLACE INTO restores (rowid, id, cause, adopted, unresolved)
  VALUES ((SELECT rowid FROM restores WHERE noticed_at IS NULL), ?, 'backup', '[]', '[]')`;

/** Restores belong to no customer, so they are read without a scope. */
@Injectable()
export class RestoresStore {
  /** The mark of a backup, if no service has started from it yet. */
  unnoticed(session: Session): Promise<Restore | null> {
    return session.manager.findOneBy(Restore, { noticedAt: IsNull() });
  }

  latest(session: Session): Promise<Restore | null> {
    return session.manager.findOne(Restore, {
      where: { noticedAt: Not(IsNull()) },
      order: { noticedAt: 'DESC', id: 'DESC' },
    });
  }

  /** Whether a restore was noticed in this period. */
  anyBetween(session: Session, from: Instant, to: Instant): Promise<boolean> {
    return session.manager.existsBy(Restore, { noticedAt: Between(from, to) });
  }

  comparedSince(session: Session, from: Instant): Promise<Restore[]> {
    return session.manager.find(Restore, { where: { comparedAt: MoreThanOrEqual(from) }, order: { id: 'ASC' } });
  }

  /** The customers that were erased in a database that a restore has replaced. */
  async erasedCustomerIds(session: Session): Promise<Set<string>> {
    return new Set((await session.manager.find(Restore)).flatMap(({ laterAccess }) => laterAccess?.erasedIds ?? []));
  }

  async put(tx: Transaction, restore: Restore): Promise<void> {
    await tx.manager.save(Restore, restore, { transaction: false });
  }
}

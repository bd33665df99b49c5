import { Injectable } from '@nestjs/common';
import { IsNull, Not } from 'typeorm';
import type { Session, Transaction } from '../platform/database/database.ts';
import { Restore } from './restore.entity.ts';

/** Makes a copy of the database start frozen, however it is put back. */
export const MARK_AS_BACKUP = `INSERT INTO restores (id, cause, adopted, unresolved) SELECT ?, 'backup', '[]', '[]'
  WHERE NOT EXISTS (SELECT 1 FROM restores WHERE noticed_at IS NULL)`;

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

  async put(tx: Transaction, restore: Restore): Promise<void> {
    await tx.manager.save(Restore, restore, { transaction: false });
  }
}

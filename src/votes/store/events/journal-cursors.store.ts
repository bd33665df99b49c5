import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { rowWhere } from '../../../platform/database/rows.ts';
import { JournalCursor } from './journal-cursor.entity.ts';

@Injectable()
export class JournalCursorsStore {
  find(session: Session, clusterId: string): Promise<JournalCursor | null> {
    return rowWhere(session, JournalCursor, { clusterId });
  }

  async put(tx: Transaction, cursor: JournalCursor): Promise<void> {
    await tx.manager.upsert(JournalCursor, cursor, ['clusterId']);
  }

  async delete(tx: Transaction, clusterId: string): Promise<void> {
    await tx.manager.delete(JournalCursor, { clusterId });
  }
}

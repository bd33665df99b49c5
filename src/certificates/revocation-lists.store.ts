import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows } from '../platform/database/rows.ts';
import { FoundRevocation } from './found-revocation.entity.ts';
import { RevocationListRow } from './revocation-list.entity.ts';

@Injectable()
export class RevocationListsStore {
  listOf(session: Session, caId: string): Promise<RevocationListRow | null> {
    return session.manager.findOneBy(RevocationListRow, { caId });
  }

  listsOf(session: Session, caIds: readonly string[]): Promise<RevocationListRow[]> {
    return session.manager.findBy(RevocationListRow, { caId: In([...caIds]) });
  }

  /** Reserves a number for a list before it is signed. The caller must have locked the CA. */
  async reserveList(tx: Transaction, row: RevocationListRow): Promise<void> {
    await tx.manager.delete(RevocationListRow, { caId: row.caId });
    await insertRows(tx, RevocationListRow, row);
  }

  /** Updates a list, unless a newer one has replaced it. */
  async updateList(
    tx: Transaction,
    { caId, number }: Pick<RevocationListRow, 'caId' | 'number'>,
    change: Partial<Pick<RevocationListRow, 'entries' | 'pem' | 'sha256' | 'publishedAt'>>,
  ): Promise<void> {
    await tx.manager.update(RevocationListRow, { caId, number }, change);
  }

  foundOf(session: Session, caId: string): Promise<FoundRevocation[]> {
    return session.manager.find(FoundRevocation, { where: { caId }, order: { serial: 'ASC' } });
  }

  hasFound(session: Session, caId: string, serial: string): Promise<boolean> {
    return session.manager.existsBy(FoundRevocation, { caId, serial });
  }

  insertFound(tx: Transaction, row: FoundRevocation): Promise<void> {
    return insertRows(tx, FoundRevocation, row);
  }
}

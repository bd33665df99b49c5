import { Injectable } from '@nestjs/common';
import { LessThanOrEqual } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, insertRows } from '../../platform/database/rows.ts';
import { BrowserSession } from './session.entity.ts';

@Injectable()
export class SessionsStore {
  async find(session: Session, secretHash: string, now: Instant): Promise<BrowserSession | null> {
    const where = 'WHERE secret_hash = ? AND expires_at > ?';
    return (await entityRows(session, BrowserSession, where, [secretHash, now]))[0] ?? null;
  }

  /** Gives the session of a link its cookie. @returns false if another request was faster */
  async useLink(tx: Transaction, codeHash: string, secretHash: string): Promise<boolean> {
    const { affected } = await tx.manager.update(
      BrowserSession,
      { secretHash: codeHash },
      { secretHash, linkUntil: null },
    );
    return affected === 1;
  }

  /** Also deletes those that have expired. */
  async insert(tx: Transaction, row: BrowserSession, now: Instant): Promise<void> {
    await tx.manager.delete(BrowserSession, { expiresAt: LessThanOrEqual(now) });
    await insertRows(tx, BrowserSession, row);
  }

  async deleteAll(tx: Transaction): Promise<void> {
    await tx.manager.deleteAll(BrowserSession);
  }

  async delete(tx: Transaction, secretHash: string): Promise<void> {
    await tx.manager.delete(BrowserSession, { secretHash });
  }
}

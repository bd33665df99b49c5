import { Injectable } from '@nestjs/common';
import { MoreThan } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { lockIfShared, updateRow } from '../platform/database/rows.ts';
import type { AttemptOutcome } from './rules/answer.ts';
import { PaceRow } from './pace.entity.ts';
import { afterPauseRequest, UNUSED_PACE, type ReceiverPace } from './rules/pace.ts';

@Injectable()
export class PacesStore {
  async find(session: Session, id: string): Promise<ReceiverPace> {
    return (await session.manager.findOneBy(PaceRow, { id })) ?? UNUSED_PACE;
  }

  /** Reads a pace and locks it until this transaction ends. */
  async lock(tx: Transaction, id: string): Promise<ReceiverPace> {
    await tx.manager
      .createQueryBuilder()
      .insert()
      .into(PaceRow)
      .values({ id, ...UNUSED_PACE })
      .orIgnore()
      .updateEntity(false)
      .execute();
    return tx.manager.findOneOrFail(PaceRow, { where: { id }, ...lockIfShared(tx) });
  }

  update(tx: Transaction, id: string, { nextAt, pausedUntil, pauses }: ReceiverPace): Promise<void> {
    return updateRow(tx, PaceRow, { id }, { nextAt, pausedUntil, pauses });
  }

  /** Begins the pause that the receiver has asked for, or resets the count of pauses after a success. */
  async recordOutcome(tx: Transaction, id: string, outcome: AttemptOutcome, now: Instant): Promise<void> {
    const { finding, retry, retryAfterMs } = outcome;
    if (finding === null) await updateRow(tx, PaceRow, { id, pauses: MoreThan(0) }, { pauses: 0 });
    else if (retry === 'after-pause' || (retry === 'later' && retryAfterMs !== null))
      await this.update(tx, id, afterPauseRequest(await this.lock(tx, id), retryAfterMs, now));
  }

  async delete(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(PaceRow, { id });
  }
}

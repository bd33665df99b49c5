import { Injectable } from '@nestjs/common';
import { Between, Not } from 'typeorm';
import type { Period } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows } from '../platform/database/rows.ts';
import { Worker } from './worker.entity.ts';

@Injectable()
export class WorkersStore {
  /** Also deletes the workers that were last seen outside this period. */
  async put(tx: Transaction, worker: Worker, { from, to }: Period): Promise<void> {
    await tx.manager.delete(Worker, [{ id: worker.id }, { seenAt: Not(Between(from, to)) }]);
    await insertRows(tx, Worker, worker);
  }

  others(session: Session, id: string, { from, to }: Period): Promise<Worker[]> {
    return session.manager.findBy(Worker, { id: Not(id), seenAt: Between(from, to) });
  }
}

import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../platform/database/database.ts';
import { plainRows } from '../platform/database/rows.ts';
import { StandbyCopy } from './standby-copy.entity.ts';

const NODES = `SELECT COUNT(*) AS total FROM clusters c JOIN nodes n ON n.cluster_id = c.id
  WHERE c.arbiter_id = ? AND c.state = 'onboarded'`;

/** The copy belongs to the MSP. Callers have checked the scope. */
@Injectable()
export class StandbyCopiesStore {
  find(session: Session, standbyId: string): Promise<StandbyCopy | null> {
    return session.manager.findOneBy(StandbyCopy, { standbyId });
  }

  async replace(tx: Transaction, copy: StandbyCopy): Promise<void> {
    await tx.manager.query('DELETE FROM standby_copies');
    await tx.manager.insert(StandbyCopy, copy);
  }

  /** Does nothing if the copy has been requested again since it was read. */
  async update(tx: Transaction, copy: StandbyCopy): Promise<void> {
    const { standbyId, requestedAt, ...rest } = copy;
    await tx.manager.update(StandbyCopy, { standbyId, requestedAt }, rest);
  }

  async countNodes(session: Session, arbiterId: string): Promise<number> {
    const [row] = await plainRows(session, NODES, [arbiterId]);
    return Number(row?.['total']);
  }
}

import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../platform/database/database.ts';
import { plainRows } from '../platform/database/rows.ts';
import type { Finding } from '../kernel/finding.ts';
import { flag, id, instant, json, table, word, type Row } from '../platform/database/table.ts';

/** The standby of Umpire's own server, if that also has a stopped copy of Umpire. There is at most one. */
export const StandbyCopy = table('standby_copies', {
  standbyId: id().primary(),
  /** Whether a person has asked for the key file to be copied. */
  copiesKey: flag(),
  /** Whether it was found there. A former first server has it without being asked. */
  hasKey: flag(),
  /** Earlier backups do not know the standby, so they are not sent. */
  requestedAt: instant(),
  /** When the newest backup there was made. */
  backupAt: instant().nullable(),
  /** A digest of what the last test was about; null if it could not begin. */
  tested: word().nullable(),
  testedAt: instant().nullable(),
  /** An error means that a take-over would fail. */
  finding: json<Finding>().nullable(),
});
export type StandbyCopy = Row<typeof StandbyCopy>;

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

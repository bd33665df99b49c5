import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows } from '../../platform/database/rows.ts';
import { MaintenanceWindowRow } from './maintenance-window.entity.ts';

/** What only the windows need that Umpire opens for HA's maintenance mode. */
@Injectable()
export class HaWindowsStore {
  /** The newest window of each node that is still in that mode. Even a large fleet has few. */
  requested(session: Session): Promise<MaintenanceWindowRow[]> {
    return entityRows(session, MaintenanceWindowRow, `WHERE ha_request IN ('followed', 'dismissed')`, []);
  }

  /** @returns false when the row no longer has the version that was read */
  async change(
    tx: Transaction,
    { id, version }: MaintenanceWindowRow,
    change: Pick<MaintenanceWindowRow, 'to' | 'haRequest'>,
  ): Promise<boolean> {
    const result = await tx.manager.update(MaintenanceWindowRow, { id, version }, { ...change, version: version + 1 });
    return result.affected === 1;
  }
}

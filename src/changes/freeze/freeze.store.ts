import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { rowWhere, updateRow } from '../../platform/database/rows.ts';
import { Freeze } from './freeze.entity.ts';
import { refusedByFreeze } from './service-frozen.ts';

const NAME = 'service';

/** The switch belongs to no customer, so it is read without a scope. */
@Injectable()
export class FreezeStore {
  async find(session: Session): Promise<Freeze> {
    const freeze = await rowWhere(session, Freeze, { name: NAME });
    if (!freeze) throw new Error('the database has no row for the change freeze');
    return freeze;
  }

  /** @throws a refusal: `service_frozen` */
  async requireNone(session: Session): Promise<void> {
    if ((await this.find(session)).frozen) throw refusedByFreeze();
  }

  async update(tx: Transaction, { frozen, reason, since, by, version }: Freeze): Promise<void> {
    await updateRow(tx, Freeze, { name: NAME }, { frozen, reason, since, by, version });
  }
}

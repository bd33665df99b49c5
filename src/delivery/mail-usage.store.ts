import { Injectable } from '@nestjs/common';
import type { Transaction } from '../platform/database/database.ts';
import { lockIfShared, updateRow } from '../platform/database/rows.ts';
import { MailUsage } from './mail-usage.entity.ts';

@Injectable()
export class MailUsageStore {
  /** Reads the row and locks it until this transaction ends. @param unused stored first if there is none */
  async hold(tx: Transaction, unused: MailUsage): Promise<MailUsage> {
    const { customerId, kind } = unused;
    await tx.manager
      .createQueryBuilder()
      .insert()
      .into(MailUsage)
      .values(unused)
      .orIgnore()
      .updateEntity(false)
      .execute();
    return tx.manager.findOneOrFail(MailUsage, { where: { customerId, kind }, ...lockIfShared(tx) });
  }

  update(tx: Transaction, { customerId, kind, since, used }: MailUsage): Promise<void> {
    return updateRow(tx, MailUsage, { customerId, kind }, { since, used });
  }
}

import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../platform/database/database.ts';
import { lockIfShared, updateRow } from '../platform/database/rows.ts';
import { MailRecipient } from './mail-recipient.entity.ts';
import { MailUsage } from './mail-usage.entity.ts';
import { SubscribersStore } from './subscribers.store.ts';

@Injectable()
export class MailRecipientsStore extends SubscribersStore<MailRecipient> {
  protected readonly entity = MailRecipient;
  protected readonly active = 'TRUE';

  async twinsOf(session: Session, { customerId, address }: MailRecipient): Promise<MailRecipient[]> {
    return (await this.of(session, customerId)).filter((one) => one.address.toLowerCase() === address.toLowerCase());
  }

  /** @returns false when the row no longer has the expected version */
  async update(
    tx: Transaction,
    { id, events, language, monthlyTest, version }: MailRecipient,
    expectedVersion: number,
  ): Promise<boolean> {
    const change = { events, language, monthlyTest, version };
    return (await tx.manager.update(MailRecipient, { id, version: expectedVersion }, change)).affected === 1;
  }

  /** Reads what a customer has used of a limit, and locks it until this transaction ends. @param unused stored first if there is none */
  async holdUsage(tx: Transaction, unused: MailUsage): Promise<MailUsage> {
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

  updateUsage(tx: Transaction, { customerId, kind, since, used }: MailUsage): Promise<void> {
    return updateRow(tx, MailUsage, { customerId, kind }, { since, used });
  }
}

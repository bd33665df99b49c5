import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import type { RenewedKind } from './rules/policy.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { count, id, instant, table, word, type Row } from '../platform/database/table.ts';

/** How long certificates live and when they are renewed. Without a row, the defaults apply. */
export const RenewalPolicyRow = table('renewal_policies', {
  kind: word<RenewedKind>().primary(),
  /** The customer's id, or `everybody`, because a key cannot be null. */
  whose: word().primary(),
  customerId: id().nullable(),
  validityMinutes: count(),
  /** null: a third of the validity. */
  renewBeforeMinutes: count().nullable(),
  version: count(),
  updatedAt: instant(),
});
export type RenewalPolicyRow = Row<typeof RenewalPolicyRow>;

export const ownerKey = (customerId: string | null): string => customerId ?? 'everybody';

@Injectable()
export class RenewalPoliciesStore {
  /** The policies set for everybody and for this customer. */
  setFor(session: Session, customerId: string | null): Promise<RenewalPolicyRow[]> {
    const own = customerId === null ? [] : [{ customerId }];
    return session.manager.findBy(RenewalPolicyRow, [{ customerId: IsNull() }, ...own]);
  }

  find(session: Session, kind: RenewedKind, customerId: string | null): Promise<RenewalPolicyRow | null> {
    return session.manager.findOneBy(RenewalPolicyRow, { kind, whose: ownerKey(customerId) });
  }

  async put(tx: Transaction, row: RenewalPolicyRow): Promise<void> {
    await tx.manager.upsert(RenewalPolicyRow, row, ['kind', 'whose']);
  }

  async delete(tx: Transaction, { kind, whose }: RenewalPolicyRow): Promise<void> {
    await tx.manager.delete(RenewalPolicyRow, { kind, whose });
  }
}

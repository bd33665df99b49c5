import type { RenewedKind } from './rules/policy.ts';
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

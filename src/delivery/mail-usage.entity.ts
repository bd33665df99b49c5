import { count, id, instant, table, word, type Row } from '../platform/database/table.ts';
import type { UsageKind } from './rules/mail-limits.ts';

/** How much of a daily limit a customer has used. It is stored apart from recipients and deliveries, because a customer can delete those. */
export const MailUsage = table('mail_usage', {
  customerId: id().primary(),
  kind: word<UsageKind>().primary(),
  since: instant(),
  used: count(),
});
export type MailUsage = Row<typeof MailUsage>;

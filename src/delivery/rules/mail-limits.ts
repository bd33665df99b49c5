import { hasElapsed } from '../../kernel/clock-change.ts';
import type { NoticeEvent } from '../../kernel/notice.ts';
import { DAY_MS, type Instant } from '../../kernel/time.ts';

/* Mail goes through the provider's server, whose daily quota and reputation the provider's own alerts depend on. */

/** A customer's token cannot add a recipient beyond this number. */
export const MAX_RECIPIENTS = 10;

/** What one customer may use in a day. */
export const DAILY_LIMITS = {
  /** Counts additions, so that deleting a recipient does not make room for any number of others. */
  recipients: { limit: 20, what: 'new mail recipients' },
  requests: { limit: 20, what: 'test mails and redeliveries' },
  mails: { limit: 200, what: 'mails' },
} as const;
export type UsageKind = keyof typeof DAILY_LIMITS;

/** The day begins with the first use. */
export interface Usage {
  readonly since: Instant;
  readonly used: number;
}

export const currentUsage = (stored: Usage, now: Instant): Usage =>
  hasElapsed(stored.since, DAY_MS, now) ? { since: now, used: 0 } : stored;

/**
 * The customer against whose limit a mail counts. A customer can cause tests and reports for the provider's recipients too, so these
 * count for any recipient. Alerts for a recipient that the provider has added never count.
 */
export const chargedCustomer = (
  notice: { readonly event: NoticeEvent; readonly customerId: string | null },
  recipient: { readonly customerId: string | null; readonly byCustomer: boolean },
): string | null => {
  if (recipient.byCustomer) return recipient.customerId;
  return /^(alert|incident)\./.test(notice.event) ? null : notice.customerId;
};

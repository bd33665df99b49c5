import { hasElapsed } from '../../kernel/clock-change.ts';
import type { NoticeEvent } from '../../kernel/notice.ts';
import { DAY_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Limit } from './pace.ts';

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

/** The limit of Microsoft 365. It is the lowest of the usual servers, and enough for the others. */
const CONNECTIONS = 3;
/** Never more than 30 in a minute: https://learn.microsoft.com/en-us/exchange/troubleshoot/send-emails/smtp-submission-improvements */
const MICROSOFT_365_RATE = { burst: 10, everyMs: 3 * SECOND_MS };

export const mailLimit = (server: { readonly host: string; readonly oauth?: object } | null): Limit => {
  const isMicrosoft365 = server !== null && (server.oauth !== undefined || /\.office365\.com$/i.test(server.host));
  return { connections: CONNECTIONS, rate: isMicrosoft365 ? MICROSOFT_365_RATE : undefined };
};

/** These are about the server, not about one mail: 421 is "service not available", and 432 Microsoft's "too many connections". */
export const isBusyReply = (status: number | null | undefined): boolean => status === 421 || status === 432;

/** Microsoft 365 answers "550 5.7.30 Basic authentication is not supported", or 535 5.7.139 where the tenant has switched it off. */
export const refusesPasswords = (reply: string): boolean =>
  /^5\d\d[ -]5\.7\.(30\b|139 .*basic authentication)/i.test(reply);

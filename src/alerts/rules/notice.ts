import type { Finding } from '../../kernel/finding.ts';
import { iso, isoOrNull, DAY_MS, type Instant } from '../../kernel/time.ts';
import type { Resolution } from './judge.ts';
import { ALERT_RULE_NAMES, ALERT_SEVERITIES, alertRule, type AlertRuleName, type AlertSeverity } from './rule.ts';
import type { AlertSubject } from './symptom.ts';

export type AlertAction = 'open' | 'update' | 'resolve';

/** A ticket in the MSP's ticket system (PSA). */
export interface Ticket {
  readonly system: string;
  readonly id: string;
  /** If the ticket system has reported them. */
  readonly state?: 'open' | 'closed' | undefined;
  readonly url?: string | undefined;
}

/** A problem that returns this soon reopens its ticket. A later one gets a new ticket. */
const REOPENS_WITHIN_MS = 7 * DAY_MS;

export const mayReopen = (closedAt: Instant, now: Instant): boolean => now - closedAt <= REOPENS_WITHIN_MS;

/** @param last the previous alert or incident with the same key */
export const ticketToReopen = (last: Pick<NoticeAlert, 'resolvedAt' | 'ticket'> | null, now: Instant): Ticket | null =>
  last?.resolvedAt && mayReopen(last.resolvedAt, now) ? last.ticket : null;

/** What a notice needs to know about an alert. */
export interface NoticeAlert {
  readonly id: string;
  readonly dedupKey: string;
  readonly rule: AlertRuleName;
  readonly severity: AlertSeverity;
  readonly subject: AlertSubject;
  readonly jobId: string | null;
  readonly summary: string;
  readonly findings: readonly Finding[];
  readonly details: Readonly<Record<string, unknown>>;
  readonly since: Instant;
  readonly openedAt: Instant;
  readonly updatedAt: Instant;
  readonly resolvedAt: Instant | null;
  readonly resolution: Resolution | null;
  readonly updates: number;
  readonly recurrences: number;
  readonly ticket: Ticket | null;
}

/** null for what is no longer in the inventory. */
export interface Names {
  readonly customer: {
    readonly id: string;
    readonly name: string;
    readonly externalRefs: readonly { readonly system: string; readonly id: string }[];
  } | null;
  readonly cluster: { readonly id: string; readonly name: string } | null;
  readonly arbiter: { readonly id: string; readonly name: string } | null;
}

/** Lower goes first: by severity, then in the order of the rules. */
export const urgencyOf = ({ severity, rule }: Pick<NoticeAlert, 'severity' | 'rule'>): number =>
  ALERT_SEVERITIES.indexOf(severity) * ALERT_RULE_NAMES.length + ALERT_RULE_NAMES.indexOf(rule);

export const RESOLUTIONS: Readonly<Record<Resolution, string>> = {
  healthy: 'The problem is over.',
  disabled: 'The alert rule was disabled.',
  gone: 'Umpire no longer monitors this.',
};

export const describe = ({ rule, summary, findings, resolution }: NoticeAlert): string => {
  if (resolution !== null) return `${RESOLUTIONS[resolution]} The alert was: ${summary}`;
  const { why, remedy } = alertRule(rule);
  const seen = findings.map(({ subject, message }) => `- ${subject}: ${message}`);
  return [`${summary} ${why}`, ...seen, `What to do: ${remedy}`].join('\n');
};

const linksOf = ({ id, jobId }: NoticeAlert, { customer, cluster, arbiter }: Names) => ({
  alert: `/v1/alerts/${id}`,
  ...(customer && { customer: `/v1/customers/${customer.id}` }),
  ...(cluster && {
    cluster: `/v1/clusters/${cluster.id}`,
    vote: `/v1/clusters/${cluster.id}/vote`,
    history: `/v1/clusters/${cluster.id}/vote-history`,
  }),
  ...(arbiter && { arbiter: `/v1/arbiters/${arbiter.id}` }),
  ...(jobId !== null && { job: `/v1/jobs/${jobId}` }),
});

/** All that a ticket system needs to open, change or close a ticket without further requests. */
export const noticeData = (
  action: AlertAction,
  alert: NoticeAlert,
  names: Names,
): Readonly<Record<string, unknown>> => ({
  action,
  alertId: alert.id,
  dedupKey: alert.dedupKey,
  rule: alert.rule,
  severity: alert.severity,
  subject: alert.subject,
  summary: alert.summary,
  description: describe(alert),
  customer: names.customer,
  cluster: names.cluster,
  arbiter: names.arbiter,
  ...alert.details,
  findings: alert.findings,
  since: iso(alert.since),
  openedAt: iso(alert.openedAt),
  updatedAt: iso(alert.updatedAt),
  resolvedAt: isoOrNull(alert.resolvedAt),
  resolution: alert.resolution,
  updates: alert.updates,
  recurrences: alert.recurrences,
  ticket: alert.ticket,
  links: linksOf(alert, names),
});

/** Some pagers show only 130 bytes, which must leave room for the problem. */
const LONGEST_CUSTOMER = 40;

/**
 * Every customer has a "pve-2", and a phone shows only the beginning of a title. So that is where the customer goes.
 * @returns the text as it is if it is about no customer
 */
export const withCustomerFirst = (text: string, { customer, cluster }: Names, colon = ':'): string => {
  if (!customer) return text;
  const letters = Array.from(customer.name);
  const name =
    letters.length > LONGEST_CUSTOMER ? `${letters.slice(0, LONGEST_CUSTOMER - 1).join('')}…` : customer.name;
  return `${name}${cluster ? `/${cluster.name}` : ''}${colon} ${text}`;
};

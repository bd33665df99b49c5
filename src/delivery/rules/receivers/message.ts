import type { Finding } from '../../../kernel/finding.ts';
import type { Notice, NoticeEvent } from '../../../kernel/notice.ts';
import { iso } from '../../../kernel/time.ts';
import { incidentText, isIncidentNews } from '../../../incidents/rules/notice-text.ts';
import {
  headlineOf,
  RESOLUTIONS,
  type AlertAction,
  type Names,
  type NoticeAlert,
} from '../../../alerts/rules/notice.ts';
import { alertRule, type AlertSeverity } from '../../../alerts/rules/rule.ts';

/** A notice in the parts from which every format is put together. All texts are plain. */
export interface Message {
  readonly event: NoticeEvent;
  /** `inform`: it is not about an alert, so nothing will follow. */
  readonly action: AlertAction | 'inform';
  /** The same for all messages about one problem. */
  readonly key: string;
  /** The alert rule, or the event. */
  readonly rule: string;
  readonly severity: AlertSeverity;
  /** The same from opening to resolving. */
  readonly headline: string;
  /** The headline with the severity and the action. */
  readonly title: string;
  readonly text: string;
  readonly remedy: string | null;
  readonly customer: string | null;
  readonly cluster: string | null;
  readonly arbiter: string | null;
  readonly link: string | null;
  readonly since: string;
  readonly at: string;
  readonly data: Notice['data'];
}

type AlertData = Names &
  Pick<NoticeAlert, 'dedupKey' | 'rule' | 'severity' | 'summary' | 'resolution'> & {
    readonly action: AlertAction;
    readonly since: string;
    readonly findings: readonly Finding[];
  };

const MOST_FINDINGS = 5;
const SEVERITIES: Partial<Record<NoticeEvent, AlertSeverity>> = {
  'audit.damaged': 'critical',
  'report.failed': 'warning',
  'restore.digest': 'warning',
};

type Stored = Pick<Notice, 'event' | 'occurredAt' | 'data' | 'subject' | 'text'> & { readonly id: string };

export const messageOf = ({ id, event, occurredAt, data, subject: title, text }: Stored): Message => {
  const link = (data['links'] as { page?: string } | undefined)?.page ?? null;
  const common = { event, title, link, at: iso(occurredAt), data };
  if ('dedupKey' in data) {
    const about = aboutAlert(data as unknown as AlertData);
    if (!isIncidentNews(data)) return { ...common, ...about };
    const { headline, problem, remedy } = incidentText(data, 'en');
    return { ...common, ...about, headline, text: problem, remedy };
  }
  return {
    ...common,
    action: 'inform',
    key: id,
    rule: event,
    severity: SEVERITIES[event] ?? 'info',
    headline: title,
    text,
    remedy: null,
    customer: null,
    cluster: null,
    arbiter: null,
    since: common.at,
  };
};

const aboutAlert = (alert: AlertData): Omit<Message, 'event' | 'title' | 'link' | 'at' | 'data'> => {
  const { action, dedupKey: key, rule, severity, summary, findings, resolution, since } = alert;
  const seen = findings.slice(0, MOST_FINDINGS).map(({ subject, message }) => `• ${subject}: ${message}`);
  return {
    action,
    key,
    rule,
    severity,
    since,
    headline: headlineOf(rule, alert),
    text: resolution === null ? [summary, ...seen].join('\n') : `${RESOLUTIONS[resolution]} The alert was: ${summary}`,
    remedy: resolution === null ? alertRule(rule).remedy : null,
    customer: alert.customer?.name ?? null,
    cluster: alert.cluster?.name ?? null,
    arbiter: alert.arbiter?.name ?? null,
  };
};

export const factsOf = ({ action, customer, cluster, arbiter, since }: Message): (readonly [string, string])[] =>
  Object.entries({
    Customer: customer,
    Cluster: cluster,
    Arbiter: arbiter,
    Since: action === 'inform' ? null : `${since.slice(0, 10)} ${since.slice(11, 19)} UTC`,
  }).filter((fact): fact is [string, string] => fact[1] !== null);

export const OPEN_IN_UMPIRE = 'Open in Umpire';
export const WHAT_TO_DO = 'What to do';

const COLORS: Readonly<Record<AlertSeverity | 'resolved', string>> = {
  critical: '#d1243c',
  error: '#e0560a',
  warning: '#e08a00',
  info: '#4a72e0',
  resolved: '#2a7350',
};

/** What decides the colour and the priority of a message. */
export const moodOf = ({ action, severity }: Message): keyof typeof COLORS =>
  action === 'resolve' ? 'resolved' : severity;

export const colorOf = (message: Message): string => COLORS[moodOf(message)];

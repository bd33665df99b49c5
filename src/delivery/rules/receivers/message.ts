import type { Notice, NoticeEvent } from '../../../kernel/notice.ts';
import { iso } from '../../../kernel/time.ts';
import { incidentText, isIncidentNews, timeText } from '../../../incidents/rules/notice-text.ts';
import type { AlertAction, Names } from '../../../alerts/rules/notice.ts';
import type { AlertSeverity } from '../../../alerts/rules/rule.ts';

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

/** What the data of alerts and of incidents have in common. */
type Problem = Pick<Message, 'action' | 'rule' | 'severity' | 'since'> & { readonly dedupKey: string };

const SEVERITIES: Partial<Record<NoticeEvent, AlertSeverity>> = {
  'audit.damaged': 'critical',
  'report.failed': 'warning',
  'restore.digest': 'warning',
};

type Stored = Pick<Notice, 'event' | 'occurredAt' | 'data' | 'subject' | 'text'> & { readonly id: string };

export const messageOf = ({ id, event, occurredAt, data, subject: title, text }: Stored): Message => {
  const link = (data['links'] as { page?: string } | undefined)?.page ?? null;
  const at = iso(occurredAt);
  const news = isIncidentNews(data) ? incidentText(data, 'en') : null;
  const words = { title, headline: news?.headline ?? title, text: news?.problem ?? text, remedy: news?.remedy ?? null };
  const common = { event, link, at, data, ...words };
  const { customer, cluster, arbiter } = data as Partial<Names>;
  const names = { customer: customer?.name ?? null, cluster: cluster?.name ?? null, arbiter: arbiter?.name ?? null };
  if (!('dedupKey' in data)) {
    const severity = SEVERITIES[event] ?? 'info';
    return { ...common, ...names, action: 'inform', key: id, rule: event, severity, since: at };
  }
  const { action, dedupKey: key, rule, severity, since } = data as unknown as Problem;
  return { ...common, ...names, action, key, rule, severity, since };
};

export const factsOf = ({ action, customer, cluster, arbiter, since }: Message): (readonly [string, string])[] =>
  Object.entries({
    Customer: customer,
    Cluster: cluster,
    Arbiter: arbiter,
    Since: action === 'inform' ? null : timeText(since),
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

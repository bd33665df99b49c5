import { withManualAt } from '../../../kernel/manual.ts';
import type { Instant } from '../../../kernel/time.ts';

/** The events that a target can subscribe to. */
export const CHOSEN_EVENTS = [
  'alert.opened',
  'alert.updated',
  'alert.resolved',
  'incident.opened',
  'incident.updated',
  'incident.resolved',
  'audit.checkpoint',
  'audit.damaged',
  'report.ready',
] as const;
export type ChosenEvent = (typeof CHOSEN_EVENTS)[number];

/** The default for receivers that wake people or open tickets. */
export const ALARMS: readonly ChosenEvent[] = ['alert.opened', 'alert.updated', 'alert.resolved', 'audit.damaged'];

/** `test` is sent to one receiver at a time, and `report.failed` to subscribers of `report.ready`. */
export const NOTICE_EVENTS = [...CHOSEN_EVENTS, 'report.failed', 'test'] as const;
export type NoticeEvent = (typeof NOTICE_EVENTS)[number];

export interface Notice {
  readonly event: NoticeEvent;
  /** null for what belongs to the MSP, such as an arbiter. */
  readonly customerId: string | null;
  readonly occurredAt: Instant;
  /** JSON for webhooks. Never contains secrets. */
  readonly data: Readonly<Record<string, unknown>>;
  readonly subject: string;
  /** Plain text for e-mail. */
  readonly text: string;
  /** What those who listen to one customer get instead, because customers cannot see all that it names. */
  readonly forCustomer?: Pick<Notice, 'data' | 'subject' | 'text'>;
  /** The path of its page in the dashboard. */
  readonly page?: string;
  /** Skips those who listen to all customers, and has no link: its readers need not have an account. */
  readonly isForCustomerOnly?: boolean;
  /** Skips those who listen to one customer. */
  readonly isForProviderOnly?: boolean;
  /** A notice about an alert that also goes to those who get incidents instead. */
  readonly isForPeopleToo?: boolean;
  /** Default: all channels. */
  readonly channels?: readonly ('webhook' | 'mail')[];
  /** Lower goes first when many notices wait. Default: last. */
  readonly urgency?: number;
  /** Notices of one thread reach each receiver in order. Default: independent of all others. */
  readonly thread?: string;
}

/** The notice as this listener may see it. */
export const noticeFor = (notice: Notice, { customerId }: Pick<Listener, 'customerId'>): Notice =>
  customerId === null ? notice : { ...notice, ...notice.forCustomer };

/** The data has the same sentences as the text, in every language. */
const withAbsoluteManual = (notice: Notice, publicUrl: string): Notice => ({
  ...notice,
  data: JSON.parse(withManualAt(publicUrl, JSON.stringify(notice.data))) as Notice['data'],
  text: withManualAt(publicUrl, notice.text),
});

/** Adds the link to its page, and completes those to the manual, if the service knows its own address. */
export const withLink = (plain: Notice, publicUrl: string | null): Notice => {
  if (publicUrl === null) return plain;
  const notice = withAbsoluteManual(plain, publicUrl);
  if (notice.isForCustomerOnly) return notice;
  const { data, text, page: path = '/' } = notice;
  const page = `${publicUrl}${path}`;
  return {
    ...notice,
    data: { ...data, links: { ...(data['links'] as object | undefined), page } },
    // The text of a checkpoint is signed, and must stay as it is.
    text: notice.event === 'audit.checkpoint' ? text : `${text.trimEnd()}\n\n${page}\n`,
  };
};

export const NOT_URGENT = 1_000;

/** null stands for all customers, or all events. */
export interface Listener {
  readonly customerId: string | null;
  readonly events: readonly ChosenEvent[] | null;
  /** Of a webhook. */
  readonly format?: string;
}

/** Interests every customer, but goes only to those who have subscribed to it explicitly. */
export const concernsAll = (event: NoticeEvent): boolean => event === 'audit.checkpoint';

type Addressed = Pick<Notice, 'event' | 'customerId' | 'isForCustomerOnly' | 'isForProviderOnly' | 'isForPeopleToo'>;

const includes = (events: readonly ChosenEvent[] | null, ...wanted: readonly string[]): boolean | undefined =>
  events?.some((event) => wanted.includes(event));

/** Programs get every alert, and incidents only on request. People get incidents, whichever of the two they have chosen. */
const isSubscribed = ({ event, isForPeopleToo = false }: Addressed, { events, format }: Listener): boolean => {
  const [kind, action] = event.split('.');
  if (kind !== 'alert' && kind !== 'incident')
    return includes(events, event === 'report.failed' ? 'report.ready' : event) ?? !concernsAll(event);
  if (format === 'umpire') return includes(events, event) ?? kind === 'alert';
  return (kind === 'incident' || isForPeopleToo) && (includes(events, `alert.${action}`, `incident.${action}`) ?? true);
};

/** A notice about no customer is for those who listen to all customers. */
export const isFor = (notice: Addressed, listener: Listener): boolean => {
  const isOwn =
    listener.customerId === null
      ? !notice.isForCustomerOnly
      : listener.customerId === notice.customerId && !notice.isForProviderOnly;
  return (isOwn || concernsAll(notice.event)) && isSubscribed(notice, listener);
};

import { withManualAt } from '../../kernel/manual.ts';
import type { ChosenEvent, Notice, NoticeEvent } from '../../kernel/notice.ts';
import { FORMATS, type FormatName } from './receivers/formats.ts';

/** The default for receivers that wake people or open tickets. */
export const ALARMS: readonly ChosenEvent[] = ['alert.opened', 'alert.updated', 'alert.resolved', 'audit.damaged'];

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

/** What a receiver gets that has chosen no events, besides alerts or incidents. A new event must not surprise it. */
const DEFAULTS: readonly NoticeEvent[] = ['report.ready', 'report.failed', 'audit.damaged', 'restore.digest'];

/** null stands for all customers, or the default events. */
export interface Listener {
  readonly customerId: string | null;
  readonly events: readonly ChosenEvent[] | null;
  /** Of a webhook. */
  readonly format?: FormatName;
}

/** Concerns all customers, but is sent only to those who have subscribed to it. */
export const concernsAll = (event: NoticeEvent): boolean => event === 'audit.checkpoint';

export type Addressed = Pick<
  Notice,
  'event' | 'customerId' | 'isForCustomerOnly' | 'isForProviderOnly' | 'onlyEndsAlarm'
>;

const includes = (events: readonly ChosenEvent[] | null, ...wanted: readonly string[]): boolean | undefined =>
  events?.some((event) => wanted.includes(event));

/** Programs get every alert, and incidents only on request. People get incidents, whichever of the two they have chosen. */
const isSubscribed = ({ event }: Addressed, { events, format }: Listener): boolean => {
  // It replaces messages about incidents, but a program that has chosen its events does not expect it.
  if (event === 'restore.digest' && format !== 'umpire')
    return includes(events, 'alert.opened', 'incident.opened') ?? true;
  const [kind, action] = event.split('.');
  if (kind !== 'alert' && kind !== 'incident')
    return includes(events, event === 'report.failed' ? 'report.ready' : event) ?? DEFAULTS.includes(event);
  if (format === 'umpire') return includes(events, event) ?? kind === 'alert';
  return kind === 'incident' && (includes(events, `alert.${action}`, `incident.${action}`) ?? true);
};

/** Umpire's own format and templates may be anything, so they count as ticket systems. */
const holdsAlarms = ({ format }: Listener): boolean =>
  format !== undefined && (format === 'umpire' || format === 'template' || FORMATS[format].isForAlarms === true);

/** A notice about no customer is for those who listen to all customers. */
export const isFor = (notice: Addressed, listener: Listener): boolean => {
  if (notice.onlyEndsAlarm && !holdsAlarms(listener)) return false;
  const isOwn =
    listener.customerId === null
      ? !notice.isForCustomerOnly
      : listener.customerId === notice.customerId && !notice.isForProviderOnly;
  return (isOwn || concernsAll(notice.event)) && isSubscribed(notice, listener);
};

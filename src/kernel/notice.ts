import type { Instant } from './time.ts';

/** About finished and waiting work. Nobody gets them unasked. */
export const WORK_EVENTS = [
  'job.ended',
  'onboarding.done',
  'campaign.ended',
  'certificate.renewed',
  'approval.requested',
  'reboot-lock.changed',
] as const;
export type WorkEvent = (typeof WORK_EVENTS)[number];

/** The events that a target can subscribe to. */
export const CHOSEN_EVENTS = [
  'alert.opened',
  'alert.updated',
  'alert.resolved',
  'incident.opened',
  'incident.updated',
  'incident.resolved',
  'audit.events',
  'audit.checkpoint',
  'audit.damaged',
  'report.ready',
  ...WORK_EVENTS,
] as const;
export type ChosenEvent = (typeof CHOSEN_EVENTS)[number];

/** `test` is sent to one receiver at a time, `report.failed` to subscribers of `report.ready`, and `restore.digest` to those of incidents. */
export const NOTICE_EVENTS = [...CHOSEN_EVENTS, 'report.failed', 'restore.digest', 'test'] as const;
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
  /** Goes only to receivers that hold an alarm or a ticket open until they get it. People have read all that it says. */
  readonly onlyEndsAlarm?: boolean;
  /** It is not sent before this. */
  readonly dueAt?: Instant;
  /** Default: all channels. */
  readonly channels?: readonly ('webhook' | 'mail')[];
  /** Lower goes first when many notices wait. Default: last. */
  readonly urgency?: number;
  /** Notices of one thread reach each receiver in order. Default: independent of all others. */
  readonly thread?: string;
}

/** The notice as this listener may see it. */
export const noticeFor = (notice: Notice, { customerId }: Pick<Notice, 'customerId'>): Notice =>
  customerId === null ? notice : { ...notice, ...notice.forCustomer };

import type { Finding } from '../kernel/finding.ts';
import type { NoticeEvent } from '../kernel/notice.ts';
import { count, id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';

export const NoticeRow = table('notices', {
  /** The `webhook-id` of its messages. */
  id: id().primary(),
  event: word<NoticeEvent>(),
  customerId: id().nullable(),
  occurredAt: instant(),
  data: json<Readonly<Record<string, unknown>>>(),
  subject: text(),
  text: text(),
  createdAt: instant().indexed(),
}).index(['customerId'], { name: 'notices_by_customer' });
export type NoticeRow = Row<typeof NoticeRow>;

export type Channel = 'webhook' | 'mail';

/** Keeps the indexes small: most deliveries have ended. */
const PENDING = 'due_at IS NOT NULL';

/** One notice for one webhook or mail recipient. */
export const Delivery = table('deliveries', {
  id: id().primary(),
  noticeId: id(),
  channel: word<Channel>(),
  /** The webhook, or the mail recipient. */
  targetId: id(),
  event: word<NoticeEvent>(),
  /** Counts the notices for this target. */
  sequence: count(),
  /** Lower goes first. */
  urgency: count().default(0),
  /** Deliveries of one thread reach the target in order. null: independent of all others. */
  thread: word().nullable(),
  /** `cancelled`: the target was disabled or deleted first. */
  state: word<'pending' | 'delivered' | 'failed' | 'cancelled'>(),
  /** Attempts since the delivery was created or last sent again. */
  attempts: count(),
  /**
   * When to make the next attempt; null once the delivery has ended. During an attempt this is the end of its lease: if its process
   * has died, another one takes over then.
   */
  dueAt: instant().nullable(),
  /** Identifies the current attempt; null between attempts. */
  claim: id().nullable(),
  /** No attempt is planned after this. */
  giveUpAt: instant(),
  createdAt: instant(),
  endedAt: instant().nullable(),
})
  .index(['targetId', 'id'])
  .index(['noticeId'])
  .index(['channel', 'urgency', 'dueAt', 'targetId'], { where: PENDING })
  .index(['targetId', 'thread'], { where: PENDING });
export type Delivery = Row<typeof Delivery>;

/** The log of deliveries. */
export const DeliveryAttempt = table('delivery_attempts', {
  id: id().primary(),
  deliveryId: id().indexed(),
  at: instant(),
  durationMs: count(),
  /** HTTP or SMTP status; null without an answer. */
  status: count().nullable(),
  /** The beginning of the answer; empty without one. */
  answer: text(),
  /** Why the attempt failed; null if it succeeded. */
  finding: json<Finding>().nullable(),
});
export type DeliveryAttempt = Row<typeof DeliveryAttempt>;

import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Finding } from '../../kernel/finding.ts';
import type { NoticeEvent } from './rules/notice.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json, text, word } from '../../platform/database/columns.ts';

@Entity('notices')
@Index('notices_by_customer', ['customerId'])
export class NoticeRow {
  /** The `webhook-id` of its messages. */
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  event!: NoticeEvent;

  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(instant({ name: 'occurred_at' }))
  occurredAt!: Instant;

  @Column(json())
  data!: Readonly<Record<string, unknown>>;

  @Column(text())
  subject!: string;

  @Column(text())
  text!: string;

  @Index()
  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}

export type Channel = 'webhook' | 'mail';

/** Keeps the indexes small: most deliveries have ended. */
const PENDING = 'due_at IS NOT NULL';

/** One notice for one webhook or mail recipient. */
@Entity('deliveries')
@Index(['targetId', 'id'])
@Index(['noticeId'])
@Index(['channel', 'urgency', 'dueAt', 'targetId'], { where: PENDING })
@Index(['targetId', 'thread'], { where: PENDING })
export class Delivery {
  @PrimaryColumn(id())
  id!: string;

  @Column(id({ name: 'notice_id' }))
  noticeId!: string;

  @Column(word())
  channel!: Channel;

  /** The webhook, or the mail recipient. */
  @Column(id({ name: 'target_id' }))
  targetId!: string;

  @Column(word())
  event!: NoticeEvent;

  /** Counts the notices for this target. */
  @Column(count())
  sequence!: number;

  /** Lower goes first. */
  @Column(count({ default: 0 }))
  urgency!: number;

  /** Deliveries of one thread reach the target in order. null: independent of all others. */
  @Column(word({ nullable: true }))
  thread!: string | null;

  /** `cancelled`: the target was disabled or deleted first. */
  @Column(word())
  state!: 'pending' | 'delivered' | 'failed' | 'cancelled';

  /** Attempts since the delivery was created or last sent again. */
  @Column(count())
  attempts!: number;

  /**
   * When to make the next attempt; null once the delivery has ended. During an attempt this is the end of its lease: if its process
   * has died, another one takes over then.
   */
  @Column(instant({ name: 'due_at', nullable: true }))
  dueAt!: Instant | null;

  /** Identifies the current attempt; null between attempts. */
  @Column(id({ nullable: true }))
  claim!: string | null;

  /** No attempt is planned after this. */
  @Column(instant({ name: 'give_up_at' }))
  giveUpAt!: Instant;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}

/** The log of deliveries. */
@Entity('delivery_attempts')
export class DeliveryAttempt {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'delivery_id' }))
  deliveryId!: string;

  @Column(instant())
  at!: Instant;

  @Column(count({ name: 'duration_ms' }))
  durationMs!: number;

  /** HTTP or SMTP status; null without an answer. */
  @Column(count({ nullable: true }))
  status!: number | null;

  /** The beginning of the answer; empty without one. */
  @Column(text())
  answer!: string;

  /** Why the attempt failed; null if it succeeded. */
  @Column(json({ nullable: true }))
  finding!: Finding | null;
}

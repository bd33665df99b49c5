import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Assessment } from '../../diagnosis/rules/cause.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant, json, text, word } from '../../platform/database/columns.ts';
import { optional } from '../../platform/database/index-choice.ts';
import type { Ticket } from '../rules/notice.ts';
import type { AlertSeverity } from '../rules/rule.ts';
import type { IncidentResolution } from './rules/review.ts';

/** The alerts that have one cause. People hear of incidents, and not of alerts. */
@Entity('incidents')
@Index('incidents_by_cluster', ['clusterId'])
@Index('incidents_by_arbiter', ['arbiterId', 'id'], { where: optional('arbiter_id') })
@Index(['state', 'id'])
export class Incident {
  @PrimaryColumn(id())
  id!: string;

  /** That of its cause. */
  @Index()
  @Column(word({ name: 'cause_key' }))
  key!: string;

  /** The key while it is open, null afterwards. Its unique index prevents a second open incident. */
  @Index({ unique: true })
  @Column(word({ name: 'open_key', nullable: true }))
  openKey!: string | null;

  @Column(word())
  state!: 'open' | 'resolved';

  @Column(word())
  severity!: AlertSeverity;

  /** The last one that showed its cause. */
  @Column(json())
  assessment!: Assessment;

  /** null if the cause is the provider's. It can then affect many customers. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'arbiter_id', nullable: true }))
  arbiterId!: string | null;

  @Column(instant())
  since!: Instant;

  @Column(instant({ name: 'opened_at' }))
  openedAt!: Instant;

  /** When its severity or its causes last changed. */
  @Column(instant({ name: 'changed_at' }))
  changedAt!: Instant;

  /** Since when its cause is gone; null while it is not, or while that is unknown. */
  @Column(instant({ name: 'cleared_at', nullable: true }))
  clearedAt!: Instant | null;

  @Index()
  @Column(instant({ name: 'resolved_at', nullable: true }))
  resolvedAt!: Instant | null;

  @Column(word({ nullable: true }))
  resolution!: IncidentResolution | null;

  /** What the last notice said; null before the first. */
  @Column(json({ nullable: true }))
  notified!: { readonly severity: AlertSeverity; readonly assessment: Assessment } | null;

  /** When the last update was sent; null before the first. */
  @Column(instant({ name: 'update_sent_at', nullable: true }))
  updateSentAt!: Instant | null;

  /** The customers that were told of their part in an incident of the provider. */
  @Column(json({ name: 'notified_customer_ids' }))
  notifiedCustomerIds!: readonly string[];

  @Column(json({ nullable: true }))
  ticket!: Ticket | null;

  @Column(json({ name: 'taken_by', nullable: true }))
  takenBy!: Actor | null;

  @Column(instant({ name: 'taken_at', nullable: true }))
  takenAt!: Instant | null;

  @Column(text({ nullable: true }))
  note!: string | null;

  /** No update is sent before this, unless the severity rises. */
  @Column(instant({ name: 'muted_until', nullable: true }))
  mutedUntil!: Instant | null;

  @Column(count())
  version!: number;
}

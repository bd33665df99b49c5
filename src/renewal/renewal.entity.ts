import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Finding } from '../kernel/finding.ts';
import type { RenewalReason } from './rules/reasons.ts';
import type { Instant } from '../kernel/time.ts';
import { count, id, instant, json, text, word } from '../platform/database/columns.ts';

/** `resting`: no certificate needs replacing. `due`: at least one does. `asked`: a job was requested. */
export type RenewalState = 'resting' | 'due' | 'asked';
/** What a due target waits for: its schedule to open, the pause after a failure, its turn, or its job. */
export type WaitsFor = 'schedule' | 'back_off' | 'turn' | 'job';

/**
 * When the certificates of one target have to be replaced, as of the last evaluation. Each evaluation derives it again from
 * certificates, policies and schedules; only failures, pause and job are stored nowhere else.
 */
@Entity('renewals')
export class Renewal {
  /** The cluster's or the qnetd instance's id. */
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  kind!: 'cluster' | 'instance';

  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Index()
  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Column(word())
  state!: RenewalState;

  /** Why it is due; while it rests, why it will be. */
  @Column(word({ nullable: true }))
  reason!: RenewalReason | null;

  @Column(instant({ nullable: true }))
  since!: Instant | null;

  @Column(instant({ name: 'due_at', nullable: true }))
  dueAt!: Instant | null;

  @Column(text({ nullable: true }))
  message!: string | null;

  /** Serial numbers of the certificates that are due. */
  @Column(json())
  serials!: readonly string[];

  @Column(count({ name: 'due_count' }))
  dueCount!: number;

  /** Lower ranks begin first when not all targets can begin at once. */
  @Column(count())
  rank!: number;

  /** When the first of its certificates expires. */
  @Column(instant({ name: 'ends_at', nullable: true }))
  endsAt!: Instant | null;

  @Column(instant({ name: 'last_call_at', nullable: true }))
  lastCallAt!: Instant | null;

  @Column(count({ name: 'window_ms' }))
  windowMs!: number;

  @Column(word({ name: 'waits_for', nullable: true }))
  waitsFor!: WaitsFor | null;

  /** When a rotation may be requested; null while none is due. */
  @Index()
  @Column(instant({ name: 'ready_at', nullable: true }))
  readyAt!: Instant | null;

  /** When it is evaluated next. */
  @Index()
  @Column(instant({ name: 'look_at' }))
  nextCheckAt!: Instant;

  /** Consecutive rotations that were refused or undone. */
  @Column(count())
  failures!: number;

  @Column(instant({ name: 'held_until', nullable: true }))
  heldUntil!: Instant | null;

  /** Why it is due, and the state of its vote. When this changes, the failures are forgotten. */
  @Column(text({ nullable: true }))
  essence!: string | null;

  /** The last job that was requested. */
  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;

  @Column(instant({ name: 'asked_at', nullable: true }))
  askedAt!: Instant | null;

  /** Why the last one was refused or undone. */
  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;
}

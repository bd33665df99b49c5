import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Resolution } from './rules/judge.ts';
import type { Ticket } from './rules/notice.ts';
import type { AlertRuleName, AlertSeverity, SubjectKind } from './rules/rule.ts';
import type { Finding } from '../kernel/finding.ts';
import type { Instant } from '../kernel/time.ts';
import { count, flag, id, instant, json, text, word } from '../platform/database/columns.ts';
import { optional } from '../platform/database/index-choice.ts';
import type { Actor } from '../kernel/actor.ts';

/** A problem that someone has to deal with. Kept as history after it is resolved. */
@Entity('alerts')
@Index('alerts_by_arbiter', ['arbiterId', 'id'])
@Index('alerts_by_rule', ['rule', 'id'], { where: optional('rule') })
@Index('alerts_by_severity', ['severity', 'id'], { where: optional('severity') })
@Index(['state', 'id'])
export class Alert {
  @PrimaryColumn(id())
  id!: string;

  /** Identifies the rule and the subject. */
  @Index()
  @Column(word({ name: 'dedup_key' }))
  dedupKey!: string;

  /** The dedupKey while the alert is open, null afterwards. Its unique index prevents a second open alert. */
  @Index({ unique: true })
  @Column(word({ name: 'open_key', nullable: true }))
  openKey!: string | null;

  @Column(word())
  rule!: AlertRuleName;

  @Column(word())
  severity!: AlertSeverity;

  @Column(word())
  state!: 'open' | 'resolved';

  @Column(word({ name: 'subject_kind' }))
  subjectKind!: SubjectKind;

  @Column(id({ name: 'subject_id' }))
  subjectId!: string;

  /** null for an arbiter or a job on one, which belong to the MSP. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Index()
  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'arbiter_id', nullable: true }))
  arbiterId!: string | null;

  @Column(id({ name: 'job_id', nullable: true }))
  jobId!: string | null;

  /** null for the moment between its opening and the next round of `UpdateIncidents`, which alone writes it. */
  @Index()
  @Column(id({ name: 'incident_id', nullable: true }))
  incidentId!: string | null;

  /** It was sent to people by itself, before an upgrade, so they are told when it is resolved. */
  @Column(flag({ name: 'predates_incidents', nullable: true }))
  predatesIncidents?: boolean | null;

  @Column(text())
  summary!: string;

  @Column(json())
  findings!: readonly Finding[];

  /** Data that depends on the rule, such as the vote's state. */
  @Column(json())
  details!: Readonly<Record<string, unknown>>;

  /** When the problem began, as far as is known. The alert was opened after the delay of its rule. */
  @Column(instant())
  since!: Instant;

  @Column(instant({ name: 'opened_at' }))
  openedAt!: Instant;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;

  /** Since when everything is healthy again; null while it is not. */
  @Column(instant({ name: 'cleared_at', nullable: true }))
  clearedAt!: Instant | null;

  @Index()
  @Column(instant({ name: 'resolved_at', nullable: true }))
  resolvedAt!: Instant | null;

  @Column(word({ nullable: true }))
  resolution!: Resolution | null;

  /** How many update notices were sent. */
  @Column(count())
  updates!: number;

  /** How often the problem returned before the alert was resolved. */
  @Column(count())
  recurrences!: number;

  /** What the alert says now (`essence`) and what the last notice said (`told`). They differ while an update is delayed. */
  @Column(text())
  essence!: string;

  @Column(text())
  told!: string;

  @Column(instant({ name: 'told_at' }))
  toldAt!: Instant;

  @Column(json({ nullable: true }))
  ticket!: Ticket | null;

  /** Who is working on it. */
  @Column(json({ name: 'taken_by', nullable: true }))
  takenBy!: Actor | null;

  @Column(instant({ name: 'taken_at', nullable: true }))
  takenAt!: Instant | null;

  @Column(text({ nullable: true }))
  note!: string | null;

  /** No update is sent before this. */
  @Column(instant({ name: 'muted_until', nullable: true }))
  mutedUntil!: Instant | null;

  @Column(count())
  version!: number;
}

/** A problem that has not lasted long enough for an alert. */
@Entity('pending_alerts')
export class PendingAlert {
  @PrimaryColumn(word({ name: 'dedup_key' }))
  dedupKey!: string;

  @Column(word())
  rule!: AlertRuleName;

  @Column(word({ name: 'subject_kind' }))
  subjectKind!: SubjectKind;

  @Column(id({ name: 'subject_id' }))
  subjectId!: string;

  @Column(instant())
  since!: Instant;
}

/** Settings that override the defaults of a rule. */
@Entity('alert_rules')
export class AlertRuleRow {
  @PrimaryColumn(word())
  rule!: AlertRuleName;

  /** The customer's id or `everybody`, because a primary key cannot be null. */
  @PrimaryColumn(word())
  whose!: string;

  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(flag())
  enabled!: boolean;

  @Column(word())
  severity!: AlertSeverity;

  @Column(count({ name: 'after_seconds' }))
  afterSeconds!: number;

  @Column(count({ name: 'resolve_after_seconds' }))
  resolveAfterSeconds!: number;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'updated_at' }))
  updatedAt!: Instant;
}

import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Actor } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import type { CheckpointInReport } from './rules/document.ts';
import type { Framework, ReportFormat, ReportKind, ReportLanguage } from './rules/report-kind.ts';
import type { Covered } from './rules/periods.ts';
import type { Instant } from '../kernel/time.ts';
import { count, flag, id, instant, json, text, word } from '../platform/database/columns.ts';
import { optional } from '../platform/database/index-choice.ts';
import type { DetachedSignature } from '../audit/checkpoints.ts';

/** `running` also after a crash, until another run takes over. */
export type ReportState = 'queued' | 'running' | 'done' | 'failed';

/** The columns that reports and their schedules share. */
abstract class ReportDefinition {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  kind!: ReportKind;

  @Column(word())
  format!: ReportFormat;

  @Column(word())
  language!: ReportLanguage;

  @Column(json())
  frameworks!: readonly Framework[];

  /** null: a report about all customers, for the MSP. */
  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Column(count())
  version!: number;
}

/** The file is stored in parts in the database, because processes share nothing else. */
@Entity('reports')
@Index('reports_by_kind', ['kind', 'id'], { where: optional('kind') })
@Index('reports_by_state', ['state', 'id'], { where: optional('state') })
@Index('reports_by_schedule', ['scheduleId', 'id'])
export class Report extends ReportDefinition {
  @Column(instant({ name: 'from_at' }))
  from!: Instant;

  @Column(instant({ name: 'to_at' }))
  to!: Instant;

  @Column(word())
  state!: ReportState;

  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(word({ name: 'file_name' }))
  fileName!: string;

  /** The size of the file; null until it is done. */
  @Column(count({ name: 'byte_count', nullable: true }))
  byteCount!: number | null;

  /** Hexadecimal hash of the file. */
  @Column(word({ nullable: true }))
  sha256!: string | null;

  @Column(json({ nullable: true }))
  checkpoint!: CheckpointInReport | null;

  @Column(json({ nullable: true }))
  signature!: DetachedSignature | null;

  @Column(json({ name: 'asked_by' }))
  askedBy!: Actor;

  @Column(id({ name: 'schedule_id', nullable: true }))
  scheduleId!: string | null;

  /** The run that is creating the file or has created it. Identifies the parts. */
  @Column(id({ nullable: true }))
  run!: string | null;

  @Column(count())
  attempts!: number;

  /** When the next run may take the report: during a run, the end of its lease. null once the report has ended. */
  @Index()
  @Column(instant({ name: 'due_at', nullable: true }))
  dueAt!: Instant | null;

  @Index()
  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}

export interface FinishedReport extends Report {
  run: string;
  byteCount: number;
  sha256: string;
  signature: DetachedSignature;
}

/** A piece of a file in base64, because SQLite and PostgreSQL store text in the same way. */
@Entity('report_parts')
export class ReportPart {
  @PrimaryColumn(id())
  run!: string;

  @PrimaryColumn(count())
  position!: number;

  @Column(text())
  content!: string;
}

@Entity('report_schedules')
export class ReportSchedule extends ReportDefinition {
  @Column(word())
  covers!: Covered;

  @Column(word())
  cron!: string;

  @Column(word({ name: 'time_zone' }))
  timeZone!: string;

  /** Makes one report for each customer, which goes to that customer's own recipients. */
  @Column(flag({ name: 'for_each_customer', default: false }))
  forEachCustomer!: boolean;

  @Column(flag({ name: 'by_webhook' }))
  byWebhook!: boolean;

  @Column(flag({ name: 'by_mail' }))
  byMail!: boolean;

  /** null if the schedule has no further dates. */
  @Index()
  @Column(instant({ name: 'next_at', nullable: true }))
  nextAt!: Instant | null;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}

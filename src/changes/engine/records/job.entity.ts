import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Actor } from '../../../kernel/actor.ts';
import type { SshLogin } from '../../../kernel/ssh-login.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { JobState, StepState } from '../../rules/jobs/progress.ts';
import type { Plan } from '../../rules/jobs/plan.ts';
import { count, flag, id, instant, json, text, word } from '../../../platform/database/columns.ts';
import { optional } from '../../../platform/database/index-choice.ts';

/** The request, its plan and its progress. Together with the steps this is the journal of record; the queue only wakes workers. */
@Entity('jobs')
@Index('jobs_by_arbiter', ['arbiterId', 'id'])
@Index('jobs_by_kind', ['kind', 'id'], { where: optional('kind') })
@Index('jobs_by_end', ['endedAt', 'createdAt'])
export class Job {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  kind!: string;

  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Index()
  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  /** The instance that served the cluster, or that the job was about, at the time of the request; null once it is deleted. */
  @Column(id({ name: 'instance_id', nullable: true }))
  instanceId!: string | null;

  @Column(json())
  options!: Readonly<Record<string, unknown>>;

  /** Who requested the job, and from where; null for old jobs, for which this was not recorded. */
  @Column(json({ name: 'asked_by', nullable: true }))
  askedBy!: Actor | null;

  @Index()
  @Column(word())
  state!: JobState;

  /** `backward` while the job undoes what it did. */
  @Column(word())
  direction!: 'forward' | 'backward';

  @Column(json())
  plan!: Plan;

  /** Why the job did not end `done`, or null. */
  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(flag({ name: 'cancel_requested' }))
  cancelRequested!: boolean;

  /** How often the service has retried the job by itself; null for never. */
  @Column(count({ name: 'automatic_retries', nullable: true }))
  automaticRetries?: number | null;

  @Column(count())
  version!: number;

  @Index()
  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  /** When the facts for the plan were gathered. */
  @Column(instant({ name: 'planned_at' }))
  plannedAt!: Instant;

  @Column(instant({ name: 'started_at', nullable: true }))
  startedAt!: Instant | null;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}

/** One step of a job. It is recorded as begun before it takes effect, and its outcome afterwards. */
@Entity('job_steps')
export class JobStep {
  @PrimaryColumn(id({ name: 'job_id' }))
  jobId!: string;

  @PrimaryColumn(count())
  position!: number;

  /** Steps of one stage have different subjects and run in parallel. */
  @Column(count())
  stage!: number;

  @Column(word())
  name!: string;

  /** The name of the host or cluster, for people. */
  @Column(word())
  subject!: string;

  @Column(id({ name: 'host_id', nullable: true }))
  hostId!: string | null;

  /** The step cannot be undone: once it has begun, the job can only move forward. null for old steps, none of which were lasting. */
  @Column(flag({ nullable: true }))
  lasting!: boolean | null;

  /** From the plan. Never contains a secret. */
  @Column(json())
  input!: Readonly<Record<string, unknown>>;

  /** What later steps, or the undo, need to know. Never contains a secret. */
  @Column(json({ nullable: true }))
  output!: Readonly<Record<string, unknown>> | null;

  @Column(word())
  state!: StepState;

  @Column(count())
  attempts!: number;

  @Column(json({ nullable: true }))
  finding!: Finding | null;

  @Column(instant({ name: 'started_at', nullable: true }))
  startedAt!: Instant | null;

  @Column(instant({ name: 'ended_at', nullable: true }))
  endedAt!: Instant | null;
}

/** The events of a job in order, as streamed to clients. */
@Entity('job_events')
@Index('job_events_first', ['at'], { where: 'sequence = 1' })
export class JobEvent {
  @PrimaryColumn(id({ name: 'job_id' }))
  jobId!: string;

  @PrimaryColumn(count())
  sequence!: number;

  @Column(instant())
  at!: Instant;

  @Column(word())
  kind!: 'job' | 'step';

  @Column(json())
  data!: Readonly<Record<string, unknown>>;
}

/** One remote command with its output. Secrets are masked before they get here. */
@Entity('transcript_entries')
export class TranscriptEntry {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'job_id' }))
  jobId!: string;

  @Column(word())
  host!: string;

  @Column(word({ nullable: true }))
  step!: string | null;

  @Column(text())
  command!: string;

  @Column(count({ name: 'exit_code', nullable: true }))
  exitCode!: number | null;

  @Column(text())
  stdout!: string;

  @Column(text())
  stderr!: string;

  @Column(word({ nullable: true }))
  failure!: string | null;

  @Column(instant({ name: 'started_at' }))
  startedAt!: Instant;

  @Column(count({ name: 'duration_ms' }))
  durationMs!: number;

  /** null for a command without a script, and for old entries. */
  @Column(word({ name: 'script_sha256', nullable: true }))
  scriptSha256!: string | null;

  /** Of the complete output, with secrets masked. */
  @Column(word({ name: 'stdout_sha256', nullable: true }))
  stdoutSha256!: string | null;

  @Column(word({ name: 'stderr_sha256', nullable: true }))
  stderrSha256!: string | null;

  /** The user and key of the login, and the key of the host. */
  @Column(json({ nullable: true }))
  login!: SshLogin | null;
}

/**
 * The exclusive right to change one subject (a cluster or a qnetd instance), held by one runner for a limited time. The fence grows with
 * each holder. Hosts remember the highest fence that they have seen and refuse lower ones, so a runner that was paused and lost its lease
 * cannot change anything.
 */
@Entity('leases')
export class Lease {
  @PrimaryColumn(word())
  subject!: string;

  @Column(id({ name: 'job_id' }))
  jobId!: string;

  /** The process that holds it. */
  @Column(id())
  holder!: string;

  @Column(count())
  fence!: number;

  @Column(instant({ name: 'expires_at' }))
  expiresAt!: Instant;
}

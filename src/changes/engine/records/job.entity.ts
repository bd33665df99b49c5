import type { Actor } from '../../../kernel/actor.ts';
import type { SshLogin } from '../../../kernel/ssh-login.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { JobState, StepState } from '../../rules/jobs/progress.ts';
import type { Plan } from '../../rules/jobs/plan.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../../../platform/database/table.ts';
import { optional } from '../../../platform/database/index-choice.ts';

/** The request, its plan and its progress. Together with the steps this is the journal of record; the queue only wakes workers. */
export const Job = table('jobs', {
  id: id().primary(),
  kind: word(),
  customerId: id().nullable().indexed(),
  clusterId: id().nullable().indexed(),
  arbiterId: id(),
  /** The instance that served the cluster, or that the job was about, at the time of the request; null once it is deleted. */
  instanceId: id().nullable(),
  options: json<Readonly<Record<string, unknown>>>(),
  /** Who requested the job, and from where; null for old jobs, for which this was not recorded. */
  askedBy: json<Actor>().nullable(),
  /** The service has requested it only to test a qnetd or its standby. */
  isScheduledTest: flag().default(false).optional(),
  state: word<JobState>().indexed(),
  /** `backward` while the job undoes what it did. */
  direction: word<'forward' | 'backward'>(),
  plan: json<Plan>(),
  /** Why the job did not end `done`, or null. */
  finding: json<Finding>().nullable(),
  cancelRequested: flag(),
  /** How often the service has retried the job by itself; null for never. */
  automaticRetries: count().nullable().optional(),
  version: count(),
  createdAt: instant().indexed(),
  /** When the facts for the plan were gathered. */
  plannedAt: instant(),
  startedAt: instant().nullable(),
  endedAt: instant().nullable(),
})
  .index(['arbiterId', 'id'], { name: 'jobs_by_arbiter' })
  .index(['kind', 'id'], { name: 'jobs_by_kind', where: optional('kind') })
  .index(['endedAt', 'createdAt'], { name: 'jobs_by_end' });
export type Job = Row<typeof Job>;

/** One step of a job. It is recorded as begun before it takes effect, and its outcome afterwards. */
export const JobStep = table('job_steps', {
  jobId: id().primary(),
  position: count().primary(),
  /** Steps of one stage have different subjects and run in parallel. */
  stage: count(),
  name: word(),
  /** The name of the host or cluster, for people. */
  subject: word(),
  hostId: id().nullable(),
  /** The step cannot be undone: once it has begun, the job can only move forward. */
  lasting: flag(),
  /** From the plan. Never contains a secret. */
  input: json<Readonly<Record<string, unknown>>>(),
  /** What later steps, or the undo, need to know. Never contains a secret. */
  output: json<Readonly<Record<string, unknown>>>().nullable(),
  state: word<StepState>(),
  attempts: count(),
  finding: json<Finding>().nullable(),
  startedAt: instant().nullable(),
  endedAt: instant().nullable(),
});
export type JobStep = Row<typeof JobStep>;

/** The events of a job in order, as streamed to clients. */
export const JobEvent = table('job_events', {
  jobId: id().primary(),
  sequence: count().primary(),
  at: instant(),
  kind: word<'job' | 'step'>(),
  data: json<Readonly<Record<string, unknown>>>(),
}).index(['at'], { name: 'job_events_first', where: 'sequence = 1' });
export type JobEvent = Row<typeof JobEvent>;

/** One remote command with its output. Secrets are masked before they get here. */
export const TranscriptEntry = table('transcript_entries', {
  id: id().primary(),
  jobId: id().indexed(),
  host: word(),
  step: word().nullable(),
  command: text(),
  exitCode: count().nullable(),
  stdout: text(),
  stderr: text(),
  failure: word().nullable(),
  startedAt: instant(),
  durationMs: count(),
  /** null for a command without a script, and for old entries. */
  scriptSha256: word().nullable(),
  /** Of the complete output, with secrets masked. */
  stdoutSha256: word().nullable(),
  stderrSha256: word().nullable(),
  /** The user and key of the login, and the key of the host. */
  login: json<SshLogin>().nullable(),
});
export type TranscriptEntry = Row<typeof TranscriptEntry>;

/**
 * The exclusive right to change one subject (a cluster or a qnetd instance), held by one runner for a limited time. The fence grows with
 * each holder. Hosts remember the highest fence that they have seen and refuse lower ones, so a runner that was paused and lost its lease
 * cannot change anything.
 */
export const Lease = table('leases', {
  subject: word().primary(),
  jobId: id(),
  /** The process that holds it. */
  holder: id(),
  fence: count(),
  expiresAt: instant(),
});
export type Lease = Row<typeof Lease>;

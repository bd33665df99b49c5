import { Injectable } from '@nestjs/common';
import type { Caller } from '../kernel/caller.ts';
import type { Finding } from '../kernel/finding.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import type { Transaction } from '../platform/database/database.ts';
import { WorkQueue } from '../platform/queue/queue.ts';
import { JobContext } from './job-context.ts';
import { JobTools } from './job-tools.ts';
import type { Job, JobStep } from './job.entity.ts';
import { presentJob } from './jobs.schema.ts';
import { advance, type Progress } from './rules/jobs/progress.ts';
import { RUN_JOB } from './waking.ts';
import { reasonForUndo } from './rules/jobs/frozen.ts';

export interface JobWithSteps {
  readonly job: Job;
  readonly steps: readonly JobStep[];
}

const RESUMPTIONS = {
  retried: 'job.retried',
  'undo-requested': 'job.undo-requested',
} as const;

/** Cancels jobs, and resumes frozen ones. */
@Injectable()
export class JobControl {
  constructor(
    private readonly tools: JobTools,
    private readonly context: JobContext,
    private readonly queue: WorkQueue,
  ) {}

  /** Cancels a queued job at once. A running one stops after the current step and undoes what it did. */
  cancel(caller: Caller, id: string): Promise<JobWithSteps> {
    const { database, jobs, audit, clock } = this.tools;
    return database.write(async (tx) => {
      const { job, steps } = await this.demand(tx, caller, id);
      const next = advance({ ...job, steps }, { kind: 'cancel-requested' });
      if (!next.ok) throw notCancellable(job);
      const { state } = next.value;
      const isOver = state === 'cancelled';
      const at = clock.now();
      const changed = { ...job, state, cancelRequested: true, endedAt: isOver ? at : null, version: job.version + 1 };
      if (isOver) {
        await jobs.updateJob(tx, changed);
        await this.context.release(tx, job);
        await jobs.appendEvent(tx, { jobId: id, at, kind: 'job', data: presentJob(changed, steps) });
      } else await jobs.requestCancel(tx, id);
      const data = { jobId: id, jobKind: job.kind };
      await audit.record(tx, caller.actor, job.customerId, { kind: 'job.cancelled', data });
      return { job: changed, steps };
    });
  }

  /** Has a frozen job continue where it stopped, in the same direction. */
  retry(caller: Caller, id: string): Promise<JobWithSteps> {
    return this.resume(caller, id, 'retried');
  }

  /** Has a frozen job undo everything that it began. */
  undo(caller: Caller, id: string): Promise<JobWithSteps> {
    return this.resume(caller, id, 'undo-requested');
  }

  private async resume(caller: Caller, id: string, how: keyof typeof RESUMPTIONS): Promise<JobWithSteps> {
    const { database, jobs, audit, clock, bell } = this.tools;
    const resumed = await database.write(async (tx) => {
      const before = await this.demand(tx, caller, id);
      const { job, steps } = before;
      const next = advance({ ...job, steps }, { kind: how });
      if (!next.ok) throw notFrozen(job, how);
      await this.context.demandUnfrozen(tx);
      const after = resumedRows(before, next.value);
      await jobs.updateJob(tx, after.job);
      for (const step of after.steps) await jobs.updateStep(tx, step);
      const event = presentJob(after.job, after.steps);
      await jobs.appendEvent(tx, { jobId: id, at: clock.now(), kind: 'job', data: event });
      const data = { jobId: id, jobKind: job.kind };
      await audit.record(tx, caller.actor, job.customerId, { kind: RESUMPTIONS[how], data });
      return after;
    });
    bell.ring(id);
    await this.queue.wake(RUN_JOB, id);
    return resumed;
  }

  private async demand(tx: Transaction, { scope }: Caller, id: string): Promise<JobWithSteps> {
    const job = await this.tools.jobs.find(tx, scope, id);
    if (!job) throw notFound('job');
    return { job, steps: await this.tools.jobs.stepsOf(tx, id) };
  }
}

const notCancellable = ({ state, direction }: Job) =>
  conflict(
    'job_not_cancellable',
    state === 'running'
      ? `This job cannot be cancelled: it ${direction === 'backward' ? 'is already being undone' : 'has passed the point of no return'}.`
      : `This job cannot be cancelled: it is already ${state}.`,
  );

const notFrozen = ({ state }: Job, how: keyof typeof RESUMPTIONS) =>
  conflict(
    'job_not_frozen',
    how === 'undo-requested' && state === 'frozen'
      ? 'This job has passed the point of no return and can no longer be undone. Retry it instead.'
      : `Only a frozen job can be ${how === 'retried' ? 'retried' : 'undone'}. This one is ${state}. Request a new job instead.`,
  );

const resumedRows = ({ job, steps }: JobWithSteps, next: Progress): JobWithSteps => ({
  job: {
    ...job,
    state: next.state,
    direction: next.direction,
    finding: findingAfter(job, steps, next),
    endedAt: null,
    version: job.version + 1,
  },
  steps: steps.map((step) => ({
    ...step,
    state: next.steps.find(({ position }) => position === step.position)?.state ?? step.state,
  })),
});

/**
 * A job that moves forward again has nothing to explain. If its undo was interrupted, it shows again why it was being undone. If a
 * person requested the undo, it shows what stopped it.
 */
const findingAfter = (job: Job, steps: readonly JobStep[], next: Progress): Finding | null => {
  if (next.direction === 'forward') return null;
  // Jobs frozen by earlier releases have no stored reason, and only a cancelled job may end without a finding.
  if (job.finding?.code === 'job_frozen')
    return reasonForUndo(job.finding) ?? (job.cancelRequested ? null : job.finding);
  if (job.direction === 'forward' || job.finding?.code !== 'service_frozen') return job.finding;
  return steps.find((step) => step.finding !== null)?.finding ?? job.finding;
};

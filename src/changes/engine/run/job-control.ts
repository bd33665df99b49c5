import { Injectable } from '@nestjs/common';
import { THE_SERVICE, type Actor } from '../../../kernel/actor.ts';
import type { Caller } from '../../../kernel/caller.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { conflict, notFound } from '../../../kernel/refusal.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Transaction } from '../../../platform/database/database.ts';
import { WorkQueue } from '../../../platform/queue/queue.ts';
import { AbandonJob } from './abandon-job.ts';
import { FreezeStore } from '../../freeze/freeze.store.ts';
import { JobContext } from '../plan/job-context.ts';
import { JobEnds } from '../records/job-ends.ts';
import { JobTools } from '../job-tools.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import { presentJob } from '../records/jobs.schema.ts';
import { actionsOf, EVENT_OF, whyRefused, type JobAction } from '../../rules/jobs/actions.ts';
import { advance, type JobProgress } from '../../rules/jobs/progress.ts';
import { RUN_JOB } from '../waking.ts';
import { awaitedPermit, reasonForUndo } from '../../rules/jobs/frozen.ts';

export interface JobWithSteps {
  readonly job: Job;
  readonly steps: readonly JobStep[];
}

const RESUMPTIONS = { retry: 'job.retried', undo: 'job.undo-requested' } as const;
type Resumption = keyof typeof RESUMPTIONS;

/** Cancels jobs, and resumes or gives up frozen ones. */
@Injectable()
export class JobControl {
  constructor(
    private readonly tools: JobTools,
    private readonly context: JobContext,
    private readonly queue: WorkQueue,
    private readonly abandonJob: AbandonJob,
    private readonly ends: JobEnds,
    private readonly freezes: FreezeStore,
  ) {}

  /** Cancels a queued job at once. A running one stops after the current step and undoes what it did. */
  cancel(caller: Caller, id: string): Promise<JobWithSteps> {
    const { database, jobs, audit, clock } = this.tools;
    return database.write(async (tx) => {
      const { job, steps } = await this.require(tx, caller, id);
      const { state } = progressAfter({ job, steps }, 'cancel');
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
    return this.resume(caller, id, 'retry');
  }

  /** Has a frozen job undo everything that it began. */
  undo(caller: Caller, id: string): Promise<JobWithSteps> {
    return this.resume(caller, id, 'undo');
  }

  /** Ends a frozen job as it is. This touches no host, so it is allowed during a freeze. */
  async abandon(caller: Caller, id: string): Promise<JobWithSteps> {
    const ended = await this.tools.database.write(async (tx) => {
      const { job, steps } = await this.require(tx, caller, id);
      progressAfter({ job, steps }, 'abandon');
      return { job: await this.abandonJob.onRequest(tx, caller.actor, job, steps), steps };
    });
    this.tools.bell.ring(id);
    this.ends.notify(ended.job);
    return ended;
  }

  /** Does nothing if somebody has acted on the job since it was read, or has frozen the service. */
  async retryAutomatically(frozen: Job): Promise<void> {
    const { database, jobs } = this.tools;
    const isResumed = await database.write(async (tx) => {
      const before = await this.require(tx, { scope: EVERYTHING }, frozen.id);
      if (before.job.version !== frozen.version || (await this.freezes.find(tx)).frozen) return false;
      await this.storeResumption(tx, THE_SERVICE, before, 'retry');
      // Each of those retries takes a new signature or another answer of a gate, so they need no limit.
      if (!awaitedPermit(frozen.finding)) await jobs.countAutomaticRetry(tx, frozen);
      return true;
    });
    if (isResumed) await this.wake(frozen.id);
  }

  private async resume(caller: Caller, id: string, how: Resumption): Promise<JobWithSteps> {
    const resumed = await this.tools.database.write(async (tx) =>
      this.storeResumption(tx, caller.actor, await this.require(tx, caller, id), how),
    );
    await this.wake(id);
    return resumed;
  }

  private async storeResumption(
    tx: Transaction,
    actor: Actor,
    before: JobWithSteps,
    how: Resumption,
  ): Promise<JobWithSteps> {
    const { jobs, audit, clock } = this.tools;
    const { id: jobId, kind: jobKind, customerId } = before.job;
    const after = resumedRows(before, progressAfter(before, how));
    await this.context.requireUnfrozen(tx);
    await jobs.updateJob(tx, after.job);
    for (const step of after.steps) await jobs.updateStep(tx, step);
    await jobs.appendEvent(tx, { jobId, at: clock.now(), kind: 'job', data: presentJob(after.job, after.steps) });
    await audit.record(tx, actor, customerId, { kind: RESUMPTIONS[how], data: { jobId, jobKind } });
    return after;
  }

  private async wake(id: string): Promise<void> {
    this.tools.bell.ring(id);
    await this.queue.wake(RUN_JOB, id);
  }

  private async require(tx: Transaction, { scope }: Pick<Caller, 'scope'>, id: string): Promise<JobWithSteps> {
    const job = await this.tools.jobs.find(tx, scope, id);
    if (!job) throw notFound('job');
    return { job, steps: await this.tools.jobs.stepsOf(tx, id) };
  }
}

/** @throws a refusal: 409 with the actions that the job accepts instead */
const progressAfter = ({ job, steps }: JobWithSteps, action: JobAction): JobProgress => {
  const status = { ...job, steps };
  const next = advance(status, { kind: EVENT_OF[action] });
  if (next.ok && actionsOf(status).includes(action)) return next.value;
  const code = action === 'cancel' ? 'job_not_cancellable' : 'job_not_frozen';
  throw conflict(code, { detail: whyRefused(status, action) });
};

const resumedRows = ({ job, steps }: JobWithSteps, next: JobProgress): JobWithSteps => ({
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
const findingAfter = (job: Job, steps: readonly JobStep[], next: JobProgress): Finding | null => {
  if (next.direction === 'forward') return null;
  if (job.finding?.code === 'job_frozen') return reasonForUndo(job.finding);
  if (job.direction === 'forward' || job.finding?.code !== 'service_frozen') return job.finding;
  return steps.find((step) => step.finding !== null)?.finding ?? job.finding;
};

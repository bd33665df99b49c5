import { evidenceText } from '../../rules/jobs/evidence.ts';
import { theJob } from '../../../kernel/actor.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { advance, type JobProgress, type ProgressEvent, type StepEventKind } from '../../rules/jobs/progress.ts';
import type { Instant } from '../../../kernel/time.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { Transaction } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Job, JobStep, Lease } from '../records/job.entity.ts';
import { presentJob, presentStep } from '../records/jobs.schema.ts';
import type { JobTools } from '../job-tools.ts';

/** What changes in a step's row besides its state. */
type StepChange = Partial<Pick<JobStep, 'output' | 'finding'>>;

/**
 * The journal of one running job. Each step is recorded as begun before it takes effect, and its outcome afterwards. Every entry is a
 * transaction that also checks the lease, so a runner that lost it can write nothing more.
 */
export class Journal {
  constructor(
    private readonly tools: JobTools,
    private readonly lease: Lease,
    private currentJob: Job,
    private currentSteps: readonly JobStep[],
  ) {}

  get job(): Job {
    return this.currentJob;
  }

  get steps(): readonly JobStep[] {
    return this.currentSteps;
  }

  get progress(): JobProgress {
    const { state, direction, cancelRequested } = this.currentJob;
    return { state, direction, cancelRequested, steps: this.currentSteps };
  }

  get status(): Job & { readonly steps: readonly JobStep[] } {
    return { ...this.currentJob, steps: this.currentSteps };
  }

  /** Steps that run in parallel have the same name. */
  get currentStep(): string | null {
    return this.currentSteps.find((step) => step.state === 'running' || step.state === 'undoing')?.name ?? null;
  }

  step(position: number): JobStep {
    const step = this.currentSteps.find((candidate) => candidate.position === position);
    if (!step) throw new Error(`no step ${position} in job ${this.currentJob.id}`);
    return step;
  }

  /** Notices a cancellation that was requested since the last check. */
  async noticeCancellation(): Promise<void> {
    const { database, jobs } = this.tools;
    const row = await jobs.find(database.read, EVERYTHING, this.currentJob.id);
    if (row?.cancelRequested && this.currentJob.direction === 'forward')
      this.currentJob = { ...this.currentJob, cancelRequested: true };
  }

  /** Records that the steps of a stage are about to be done or undone. Nothing may be done before this resolves. */
  async begin(kind: 'step-begun' | 'undo-begun', positions: readonly number[]): Promise<void> {
    await this.write(async (tx, at) => {
      const steps = this.moved(kind, positions).map((step) => ({
        ...step,
        attempts: step.attempts + (kind === 'step-begun' ? 1 : 0),
        startedAt: at,
        endedAt: null,
      }));
      for (const step of steps) {
        await this.keepStep(tx, step);
        await this.tools.audit.record(tx, theJob(step.jobId), this.currentJob.customerId, {
          kind: kind === 'step-begun' ? 'step.started' : 'step.undo-started',
          data: { jobId: step.jobId, step: step.name, subject: step.subject, attempt: step.attempts },
        });
      }
      return () => this.adopt(steps);
    });
  }

  /** Records another attempt at a step. */
  async tryAgain(position: number, finding: Finding): Promise<void> {
    await this.write(async (tx) => {
      const step = { ...this.step(position), attempts: this.step(position).attempts + 1, finding };
      await this.keepStep(tx, step);
      return () => this.adopt([step]);
    });
  }

  /** Records the output of a step that is still at work. */
  async remember(position: number, output: JobStep['output']): Promise<void> {
    await this.write(async (tx) => {
      const step = { ...this.step(position), output };
      await this.tools.jobs.updateStep(tx, step);
      return () => this.adopt([step]);
    });
  }

  /** Records the outcome of a step. */
  async settle(
    kind: Exclude<StepEventKind, 'step-begun' | 'undo-begun'>,
    position: number,
    change: StepChange = {},
  ): Promise<void> {
    await this.write(async (tx, at) => {
      const steps = this.moved(kind, [position]).map((step) => ({ ...step, ...change, endedAt: at }));
      for (const step of steps) await this.keepStep(tx, step);
      return () => this.adopt(steps);
    });
  }

  /**
   * Records a change of the job itself.
   * @param finding why the job did not continue; replaces an earlier finding
   * @param also runs in the same transaction
   */
  async turn(
    event: Extract<ProgressEvent, { kind: 'taken' | 'turned-back' | 'ended' | 'halted' }>,
    finding: Finding | null = null,
    also: (tx: Transaction) => Promise<void> = () => Promise.resolve(),
  ): Promise<void> {
    await this.write(async (tx, at) => {
      const progress = legal(this.progress, event);
      const ends = event.kind === 'ended' || event.kind === 'halted';
      const job: Job = {
        ...this.currentJob,
        state: progress.state,
        direction: progress.direction,
        finding: finding ?? this.currentJob.finding,
        startedAt: this.currentJob.startedAt ?? at,
        endedAt: ends ? at : null,
        version: this.currentJob.version + 1,
      };
      await this.tools.jobs.updateJob(tx, job);
      const data = presentJob(job, this.currentSteps);
      await this.tools.jobs.appendEvent(tx, { jobId: job.id, at, kind: 'job', data });
      if (ends) await this.recordEnd(tx, job);
      await also(tx);
      return () => (this.currentJob = job);
    });
  }

  /** Records that this runner continues a job that another one had begun. */
  async recordTakeOver(): Promise<void> {
    await this.write(async (tx) => {
      const { id: jobId, kind: jobKind, customerId } = this.currentJob;
      await this.tools.audit.record(tx, theJob(jobId), customerId, {
        kind: 'job.taken-over',
        data: { jobId, jobKind, fence: this.lease.fence },
      });
      return () => undefined;
    });
  }

  /** Includes a digest of the transcript, so that later changes to it can be detected. */
  private async recordEnd(tx: Transaction, job: Job): Promise<void> {
    const commands = await this.tools.jobs.evidenceOf(tx, job.id);
    const evidence = { commands: commands.length, sha256: sha256(evidenceText(commands)) };
    await this.tools.audit.record(tx, theJob(job.id), job.customerId, {
      kind: 'job.ended',
      data: { jobId: job.id, jobKind: job.kind, state: job.state, finding: job.finding?.code ?? null, evidence },
    });
  }

  private moved(kind: StepEventKind, positions: readonly number[]): JobStep[] {
    let progress = this.progress;
    for (const position of positions) progress = legal(progress, { kind, position });
    return this.currentSteps
      .filter((step) => positions.includes(step.position))
      .map((step) => ({
        ...step,
        state: progress.steps.find((moved) => moved.position === step.position)?.state ?? step.state,
      }));
  }

  private async keepStep(tx: Transaction, step: JobStep): Promise<void> {
    await this.tools.jobs.updateStep(tx, step);
    await this.tools.jobs.appendEvent(tx, {
      jobId: step.jobId,
      at: this.tools.clock.now(),
      kind: 'step',
      data: presentStep(step),
    });
  }

  private adopt(steps: readonly JobStep[]): void {
    this.currentSteps = this.currentSteps.map((old) => steps.find((step) => step.position === old.position) ?? old);
  }

  /** Writes one entry, and updates the state in memory only once the entry is durable. */
  private async write(entry: (tx: Transaction, at: Instant) => Promise<() => void>): Promise<void> {
    const follow = await this.tools.database.write(async (tx) => {
      await this.tools.leases.hold(tx, this.lease);
      return entry(tx, this.tools.clock.now());
    });
    follow();
    this.tools.bell.ring(this.currentJob.id);
  }
}

/** An illegal event is a bug. Stop here rather than record an impossible state. */
const legal = (progress: JobProgress, event: ProgressEvent): JobProgress => {
  const next = advance(progress, event);
  if (!next.ok) throw new Error(next.findings[0]?.message ?? 'illegal event');
  return next.value;
};

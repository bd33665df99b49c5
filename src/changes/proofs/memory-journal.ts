import type { Finding } from '../../kernel/finding.ts';
import type { Clock } from '../../kernel/time.ts';
import type { Job, JobStep } from '../engine/records/job.entity.ts';
import { nextMove } from '../rules/jobs/progress.ts';
import type { StepJournal } from '../engine/run/step-runner.ts';

/** The journal of a job that is not stored. It only moves forward: to undo anything, the job is stored first. */
export class MemoryJournal implements StepJournal {
  readonly job: Job;

  constructor(
    planned: Job,
    public steps: readonly JobStep[],
    private readonly clock: Clock,
  ) {
    this.job = { ...planned, state: 'running', startedAt: clock.now() };
  }

  /** The positions of the steps to run next; null once all are done or one has failed. */
  get nextStage(): readonly number[] | null {
    const move = nextMove({ ...this.job, steps: this.steps });
    return move?.kind === 'do' ? move.positions : null;
  }

  get currentStep(): string | null {
    return this.steps.find(({ state }) => state === 'running')?.name ?? null;
  }

  step(position: number): JobStep {
    const step = this.steps[position];
    if (!step) throw new Error(`no step ${position} in job ${this.job.id}`);
    return step;
  }

  async begin(_kind: string, positions: readonly number[]): Promise<void> {
    for (const position of positions)
      await this.change(position, { state: 'running', attempts: 1, startedAt: this.clock.now() });
  }

  tryAgain(position: number, finding: Finding): Promise<void> {
    return this.change(position, { attempts: this.step(position).attempts + 1, finding });
  }

  remember(position: number, output: JobStep['output']): Promise<void> {
    return this.change(position, { output });
  }

  settle(kind: string, position: number, change: Partial<JobStep> = {}): Promise<void> {
    const state = kind === 'step-done' ? 'done' : 'failed';
    return this.change(position, { ...change, state, endedAt: this.clock.now() });
  }

  private change(position: number, change: Partial<JobStep>): Promise<void> {
    this.steps = this.steps.with(position, { ...this.step(position), ...change });
    return Promise.resolve();
  }
}

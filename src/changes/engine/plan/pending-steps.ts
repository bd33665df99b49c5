import type { Plan } from '../../rules/jobs/plan.ts';
import type { JobStep } from '../records/job.entity.ts';

/** The steps of a plan, as they are stored before the job begins. */
export const pendingSteps = (jobId: string, plan: Plan): JobStep[] =>
  plan.steps.map((step, position) => ({
    ...step,
    lasting: step.lasting ?? false,
    jobId,
    position,
    output: null,
    state: 'pending',
    attempts: 0,
    finding: null,
    startedAt: null,
    endedAt: null,
  }));

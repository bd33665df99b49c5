import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { isFindingCode } from '../../../kernel/findings/catalogue.ts';
import { waysOut, type JobStatus } from './actions.ts';
import type { StepProgress } from './progress.ts';

export interface ReportedStep extends StepProgress {
  readonly name: string;
  readonly subject: string;
  readonly finding: Finding | null;
}

export interface ReportedJob extends JobStatus {
  readonly steps: readonly ReportedStep[];
}

/** Adds the actions that the job will accept once it is frozen with this finding. */
const withWaysOut = (job: ReportedJob, finding: Finding): Finding => ({
  ...finding,
  message: `${finding.message} ${waysOut({ ...job, state: 'frozen', finding })}`,
});

/** The steps that keep a job from ending. */
export const stuckSteps = ({ direction, steps }: ReportedJob): ReportedStep[] =>
  steps.filter(({ state }) => state === (direction === 'backward' ? 'undo-failed' : 'failed'));

/**
 * An undo failed, or a step past the point of no return. The job keeps its target locked.
 * The finding keeps the reason for the undo, which the steps may no longer say.
 */
export const stuck = (job: ReportedJob, resumesByItself = false): Finding => {
  const [{ name, subject, finding: cause } = { name: '?', subject: 'job', finding: null }] = stuckSteps(job);
  const what =
    job.direction === 'backward'
      ? `Undoing "${name}" on ${subject} failed.`
      : `"${name}" on ${subject} failed, and the job can no longer be undone.`;
  const reason = job.finding;
  const kept = reason && { reason: reason.code, reasonSubject: reason.subject, reasonMessage: reason.message };
  // A step of the whole cluster fails on one of its hosts, which the message of an SSH failure does not name.
  const host = cause && cause.subject !== subject && !cause.message.includes(cause.subject) ? `${cause.subject}: ` : '';
  const outlook = resumesByItself
    ? 'The job is frozen, and continues by itself once all its hosts answer.'
    : 'The job is frozen until this is fixed.';
  const message = `${what} ${host}${cause?.message ?? ''} ${outlook}`;
  return withWaysOut(job, error('job_frozen', subject, message, { step: name, cause: cause?.code ?? '', ...kept }));
};

/** Once the undo continues, the advice to retry gives way to the reason for the undo. */
export const reasonForUndo = ({ params: { reason, reasonSubject, reasonMessage } }: Finding): Finding | null =>
  typeof reason === 'string' && isFindingCode(reason)
    ? error(reason, String(reasonSubject), String(reasonMessage))
    : null;

/** The steps that may have had an effect that is still there. */
export const begunSteps = <Step extends StepProgress>(steps: readonly Step[]): Step[] =>
  steps.filter(({ state }) => state !== 'pending' && state !== 'undone');

/** The job's cluster, arbiter or qnetd instance was deleted from the inventory. */
export const targetGone = (job: ReportedJob): Finding => {
  const begun = begunSteps(job.steps);
  const changed =
    begun.length === 0
      ? 'The job has changed nothing.'
      : `"umpire log ${job.id}" shows what it did on hosts. Remove by hand what is left there.`;
  const message = `The target of this job is no longer registered. ${changed}`;
  const steps = [...new Set(begun.map(({ name }) => name))];
  return withWaysOut(job, error('job_target_gone', begun[0]?.subject ?? 'job', message, { steps }));
};

/** A person froze the service while the job was running. The interrupted steps may or may not have taken effect. */
export const stoppedByFreeze = (job: ReportedJob, reason: string): Finding => {
  const interrupted = job.steps.filter(({ state }) => state === 'running' || state === 'undoing');
  const names = interrupted.map(({ name, subject }) => `"${name}" on ${subject}`);
  return withWaysOut(job, error('service_frozen', interrupted[0]?.subject ?? 'job', { reason, steps: names }));
};

/** For a job whose target is forgotten or replaced, which leaves nothing to repair. */
export const abandoned = (subject: string, jobId: string): Finding => warning('job_abandoned', subject, { jobId });

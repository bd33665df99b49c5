import { error, warning, type Finding } from '../../../kernel/finding.ts';
import type { FindingCode } from '../../../kernel/findings/catalogue.ts';
import { NO_WINDOW_SENT } from '../../../kernel/permit.ts';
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

const reasonOf = (finding: Finding | null) =>
  finding && { reason: finding.code, reasonSubject: finding.subject, reasonMessage: finding.message };

/** The steps that keep a job from ending. */
export const stuckSteps = ({ direction, steps }: ReportedJob): ReportedStep[] =>
  steps.filter(({ state }) => state === (direction === 'backward' ? 'undo-failed' : 'failed'));

/**
 * An undo failed, or a step past the point of no return. The job keeps its target locked.
 * The finding keeps the reason for the undo, which the steps may no longer say.
 */
export const stuck = (job: ReportedJob, resumesByItself = false): Finding => {
  const [{ name, subject, finding: cause } = { name: '?', subject: 'job', finding: null }] = stuckSteps(job);
  const detail = { failure: cause, isUndoing: job.direction === 'backward', resumesByItself };
  return withWaysOut(
    job,
    error('job_frozen', subject, { step: name, cause: cause?.code ?? '', ...reasonOf(job.finding), detail }),
  );
};

export interface PermitWait {
  /** `window_needed` or `signature_needed`. */
  readonly missing: Finding;
  /** Of the permits that were not enough. */
  readonly version: string;
}

/** Nothing has failed. The job continues in the same direction once somebody has signed, or the node accepts the window. */
export const waitingForPermit = (
  job: ReportedJob,
  { missing, version }: PermitWait,
  resumesByItself: boolean,
): Finding => {
  const { reason: said, cause: fromRecords, ...wanted } = missing.params;
  const isRefusedByNode = missing.code === 'window_needed' && !fromRecords && said && said !== NO_WINDOW_SENT;
  const detail = { failure: missing, isUndoing: job.direction === 'backward', resumesByItself };
  const step = begunSteps(job.steps).at(-1)?.name ?? '';
  const params = {
    ...wanted,
    ...reasonOf(job.direction === 'forward' ? missing : job.finding),
    step,
    cause: missing.code,
    permits: version,
    ...(isRefusedByNode && { refusal: String(said) }),
    detail,
  };
  return withWaysOut(job, error('job_frozen', missing.subject, params));
};

/** What a frozen job waits for, as far as `CheckPermits` has to know it; null if it is not a permit. */
export const awaitedPermit = (finding: Finding | null | undefined): PermitWait | null => {
  const { cause: code, permits: version } = finding?.params ?? {};
  if (finding?.code !== 'job_frozen' || typeof version !== 'string') return null;
  return code === 'window_needed' || code === 'signature_needed' ? { missing: { ...finding, code }, version } : null;
};

/** Once the undo continues, the advice to retry gives way to the reason for the undo. */
export const reasonForUndo = ({ params: { reason, reasonSubject, reasonMessage } }: Finding): Finding | null => {
  const [code, subject, message] = [reason as FindingCode | undefined, String(reasonSubject), String(reasonMessage)];
  return code ? { code, severity: 'error', subject, message, params: {} } : null;
};

/** The steps that may have had an effect that is still there. */
export const begunSteps = <Step extends StepProgress>(steps: readonly Step[]): Step[] =>
  steps.filter(({ state }) => state !== 'pending' && state !== 'undone');

/** The job's cluster, arbiter or qnetd instance was deleted from the inventory. */
export const targetGone = (job: ReportedJob): Finding => {
  const begun = begunSteps(job.steps);
  const steps = [...new Set(begun.map(({ name }) => name))];
  return withWaysOut(job, error('job_target_gone', begun[0]?.subject ?? 'job', { steps, jobId: job.id }));
};

/** A person froze the service while the job was running. The interrupted steps may or may not have taken effect. */
export const stoppedByFreeze = (job: ReportedJob): Finding => {
  const interrupted = job.steps.filter(({ state }) => state === 'running' || state === 'undoing');
  const names = interrupted.map(({ name, subject }) => `"${name}" on ${subject}`);
  return withWaysOut(job, error('service_frozen', interrupted[0]?.subject ?? 'job', { steps: names }));
};

/** For a job whose target is forgotten or replaced, which leaves nothing to repair. */
export const abandoned = (subject: string, jobId: string): Finding => warning('job_abandoned', subject, { jobId });

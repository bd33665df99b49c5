import { error, warning, type Finding } from '../../../kernel/finding.ts';
import type { StepState } from './progress.ts';

interface ReportedStep {
  readonly name: string;
  readonly subject: string;
  readonly state: StepState;
  readonly finding: Finding | null;
}

/**
 * A job whose undo failed keeps its target locked until a person has dealt with it.
 * @param reason why the job is being undone, which its steps may no longer say
 */
export const undoFailed = (steps: readonly ReportedStep[], reason: Finding | null): Finding => {
  const stuck = steps.find((step) => step.state === 'undo-failed');
  const name = stuck?.name ?? '?';
  const subject = stuck?.subject ?? 'job';
  const cause = stuck?.finding;
  const message = `Undoing "${name}" on ${subject} failed. ${cause?.message ?? ''} Fix this, then POST …/retry to continue the undo.`;
  const kept = reason && { reason: reason.code, reasonSubject: reason.subject, reasonMessage: reason.message };
  return error('job_frozen', subject, message, { step: name, cause: cause?.code ?? '', ...kept });
};

/** Once the undo continues, the advice to retry gives way to the reason for the undo. */
export const reasonForUndo = ({ params: { reason, reasonSubject, reasonMessage } }: Finding): Finding | null =>
  typeof reason === 'string' ? error(reason, String(reasonSubject), String(reasonMessage)) : null;

/** The job's cluster, arbiter or qnetd instance was deleted from the inventory. */
export const targetGone = (steps: readonly ReportedStep[]): Finding => {
  const begun = steps.filter(({ state }) => state !== 'pending' && state !== 'undone');
  const changed =
    begun.length === 0
      ? 'The job has changed nothing.'
      : 'GET …/transcript shows what it did on hosts. Remove by hand what is left there.';
  const message = `The target of this job is no longer registered. ${changed}`;
  return error('job_target_gone', begun[0]?.subject ?? 'job', message, {
    steps: [...new Set(begun.map(({ name }) => name))],
  });
};

/** A person froze the service while the job was running. The interrupted steps may or may not have taken effect. */
export const stoppedByFreeze = (steps: readonly ReportedStep[], reason: string): Finding => {
  const interrupted = steps.filter(({ state }) => state === 'running' || state === 'undoing');
  const names = interrupted.map(({ name, subject }) => `"${name}" on ${subject}`);
  const when = names.length === 0 ? 'between two steps' : `during ${names.join(', ')}`;
  const message = `All work on hosts was frozen (${reason}) ${when}. Release the freeze with DELETE /v1/freeze. Then continue the job with POST …/retry, or undo its changes with POST …/undo.`;
  return error('service_frozen', interrupted[0]?.subject ?? 'job', message, { reason, steps: names });
};

export const abandoned = (subject: string, jobId: string): Finding =>
  warning(
    'job_abandoned',
    subject,
    `The frozen job ${jobId} ends as cancelled. What it has changed on hosts is not undone.`,
    { jobId },
  );

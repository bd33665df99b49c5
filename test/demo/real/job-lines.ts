import type { JobView } from '../../e2e/client.ts';

export type StepView = JobView['steps'][number];

/** Final states of a step, which are worth printing. */
const TOLD = ['done', 'failed', 'undone', 'undo-failed'];

/**
 * The line for a changed step: its name, host name, outcome and duration. Null while it is still running.
 * @param hostNames by address
 */
export const stepLine = (step: StepView, hostNames: ReadonlyMap<string, string>): string | null => {
  if (!TOLD.includes(step.state)) return null;
  const subject = hostNames.get(step.subject) ?? step.subject;
  const why = step.finding && step.state !== 'done' ? `: ${step.finding.message}` : '';
  return `  ${step.name.padEnd(20)} ${subject.padEnd(8)} ${step.state}${took(step)}${why}`;
};

/** A job's outcome and duration, and the reason if it did not end `done`. */
export const jobLine = (title: string, job: JobView): string =>
  `${title}: ${job.state}${took(job)}${job.finding ? ` (${job.finding.message})` : ''}`;

const took = ({ startedAt, endedAt }: { readonly startedAt: string | null; readonly endedAt: string | null }): string =>
  startedAt === null || endedAt === null
    ? ''
    : ` in ${((Date.parse(endedAt) - Date.parse(startedAt)) / 1000).toFixed(1)} s`;

import { error, type Finding } from '../../../kernel/finding.ts';
import { advance, type JobProgress, type ProgressEvent } from './progress.ts';

/** What a person can do with a job. */
export const JOB_ACTIONS = ['cancel', 'retry', 'undo', 'abandon'] as const;
export type JobAction = (typeof JOB_ACTIONS)[number];

export const EVENT_OF = {
  cancel: 'cancel-requested',
  retry: 'retried',
  undo: 'undo-requested',
  abandon: 'abandoned',
} as const satisfies Record<JobAction, ProgressEvent['kind']>;

export interface JobStatus extends JobProgress {
  readonly id: string;
  readonly finding: Finding | null;
}

/** The actions that the job accepts now. Every refusal and every piece of advice is derived from this. */
export const actionsOf = (job: JobStatus): JobAction[] => {
  const isTargetGone = job.finding?.code === 'job_target_gone';
  return JOB_ACTIONS.filter(
    (action) => advance(job, { kind: EVENT_OF[action] }).ok && (action === 'abandon' || !isTargetGone),
  );
};

const OFFERS: Readonly<Record<JobAction, (id: string) => string>> = {
  cancel: (id) => `cancel it with "umpire stop ${id}"`,
  retry: (id) => `continue it with "umpire retry ${id}"`,
  undo: (id) => `undo it with "umpire undo ${id}"`,
  abandon: (id) => `give it up with "umpire abandon ${id}"`,
};

/** One sentence with the ways to end a job that is under way or frozen. */
export const waysOut = (job: JobStatus): string => {
  // A job that is already being undone does the same for `undo` as for `retry`.
  const actions = actionsOf(job).filter((action) => action !== 'undo' || job.direction === 'forward');
  const ways = [
    ...(job.state === 'frozen' ? [] : ['wait for it to end']),
    ...actions.map((one) => OFFERS[one](job.id)),
  ];
  const last = ways.pop();
  return ways.length === 0 ? `You can only ${last}.` : `You can ${ways.join(', ')}, or ${last}.`;
};

/** Why another change of the same target has to wait. */
export const jobInTheWay = (job: JobStatus, subject: string): Finding => {
  const reason = job.state === 'frozen' ? 'frozen' : 'running';
  return error('change_in_progress', subject, { reason, jobId: job.id, detail: waysOut(job) });
};

const PARTICIPLES: Readonly<Record<JobAction, string>> = {
  cancel: 'cancelled',
  retry: 'retried',
  undo: 'undone',
  abandon: 'given up',
};

/** Why a job does not accept an action, and what it accepts instead. */
export const whyRefused = (job: JobStatus, action: JobAction): string => {
  const refused = `This job cannot be ${PARTICIPLES[action]}`;
  const { state } = job;
  if (state === 'done' || state === 'undone' || state === 'cancelled')
    return `${refused}: it is already ${state}. Request a new job instead.`;
  return `${refused}: ${obstacleTo(job, action)}. ${waysOut(job)}`;
};

const obstacleTo = ({ state, direction, finding }: JobStatus, action: JobAction): string => {
  if (state !== 'frozen' && action !== 'cancel') return `it is ${state}, not frozen`;
  if (state === 'frozen' && action === 'cancel') return 'it is frozen';
  if (finding?.code === 'job_target_gone') return 'its target is no longer registered';
  return direction === 'backward' ? 'it is already being undone' : 'it has passed the point of no return';
};

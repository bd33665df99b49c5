import { error, fail, succeed, type Result } from '../../../kernel/finding.ts';

/**
 * A job's progress as a state machine. A job ends `done`, `undone`, `cancelled` or `frozen`, and in no other state (invariant 15). It moves
 * forward stage by stage; after the first failure it moves backward and undoes everything that was begun. Once a lasting step has begun
 * there is no way back: a failure then freezes the job, and a retry continues forward. A `frozen` job waits until it is
 * continued (`retried`), undone (`undo-requested`) or given up (`abandoned`), which is always possible.
 */
export type JobState = 'queued' | 'running' | 'done' | 'undone' | 'frozen' | 'cancelled';
export type StepState = 'pending' | 'running' | 'done' | 'failed' | 'undoing' | 'undone' | 'undo-failed';
export type Direction = 'forward' | 'backward';

export interface StepProgress {
  readonly position: number;
  readonly stage: number;
  readonly state: StepState;
  /** The step cannot be undone: once it has begun, the job can only move forward. */
  readonly lasting?: boolean;
}

export interface JobProgress {
  readonly state: JobState;
  readonly direction: Direction;
  readonly cancelRequested: boolean;
  readonly steps: readonly StepProgress[];
}

export type StepEventKind = 'step-begun' | 'step-done' | 'step-failed' | 'undo-begun' | 'step-undone' | 'undo-failed';
type StepEvent = { readonly kind: StepEventKind; readonly position: number };

export type ProgressEvent =
  | { readonly kind: 'taken' }
  | StepEvent
  | { readonly kind: 'turned-back' }
  | { readonly kind: 'ended' }
  | { readonly kind: 'cancel-requested' }
  | { readonly kind: 'halted' }
  | { readonly kind: 'retried' }
  | { readonly kind: 'undo-requested' }
  | { readonly kind: 'abandoned' };

export type NextAction =
  | { readonly kind: 'do'; readonly positions: readonly number[] }
  | { readonly kind: 'undo'; readonly positions: readonly number[] }
  | { readonly kind: 'turn-back' }
  | { readonly kind: 'end'; readonly as: 'done' | 'undone' | 'cancelled' | 'frozen' };

/** The states in which each event is legal, and the state that it leads to. */
const STEP_MOVES: Readonly<Record<StepEventKind, { from: readonly StepState[]; to: StepState }>> = {
  // A `running` step begins again if its process died. Running a step twice has the same result as running it once.
  'step-begun': { from: ['pending', 'running'], to: 'running' },
  'step-done': { from: ['running'], to: 'done' },
  'step-failed': { from: ['running'], to: 'failed' },
  // A `running` or `failed` step may have taken effect, so it is undone as well.
  'undo-begun': { from: ['running', 'done', 'failed', 'undoing'], to: 'undoing' },
  'step-undone': { from: ['undoing'], to: 'undone' },
  'undo-failed': { from: ['undoing'], to: 'undo-failed' },
};

const needsUndo = (step: StepProgress): boolean => ['running', 'done', 'failed', 'undoing'].includes(step.state);

/**
 * What a runner has to do next.
 * @returns null if there is nothing to do, because the job was not taken yet or has ended
 */
export const nextMove = (progress: JobProgress): NextAction | null => {
  if (progress.state !== 'running') return null;
  return progress.direction === 'forward' ? forward(progress) : backward(progress);
};

/** Whether a step has begun that cannot be undone. */
const isPastReturn = (steps: readonly StepProgress[]): boolean =>
  steps.some((step) => step.lasting === true && step.state !== 'pending');

const forward = ({ steps, cancelRequested }: JobProgress): NextAction => {
  if (isPastReturn(steps)) {
    if (steps.some((step) => step.state === 'failed')) return { kind: 'end', as: 'frozen' };
  } else if (cancelRequested || steps.some((step) => step.state === 'failed')) return { kind: 'turn-back' };
  const open = steps.filter((step) => step.state !== 'done');
  if (open.length === 0) return { kind: 'end', as: 'done' };
  const stage = Math.min(...open.map((step) => step.stage));
  return { kind: 'do', positions: open.filter((step) => step.stage === stage).map((step) => step.position) };
};

const backward = ({ steps, cancelRequested }: JobProgress): NextAction => {
  if (steps.some((step) => step.state === 'undo-failed')) return { kind: 'end', as: 'frozen' };
  const begun = steps.filter(needsUndo);
  if (begun.length === 0) return { kind: 'end', as: cancelRequested ? 'cancelled' : 'undone' };
  const stage = Math.max(...begun.map((step) => step.stage));
  return { kind: 'undo', positions: begun.filter((step) => step.stage === stage).map((step) => step.position) };
};

const illegal = ({ state, direction }: JobProgress, event: ProgressEvent) =>
  fail(error('illegal_job_event', 'job', { state, direction, event: event.kind }));

/** The progress after an event. An event that is illegal in this state returns a finding. */
export const advance = (progress: JobProgress, event: ProgressEvent): Result<JobProgress> => {
  switch (event.kind) {
    case 'taken':
      return progress.state === 'queued' ? succeed({ ...progress, state: 'running' }) : illegal(progress, event);
    case 'turned-back':
      return nextMove(progress)?.kind === 'turn-back'
        ? succeed({ ...progress, direction: 'backward' })
        : illegal(progress, event);
    case 'ended': {
      const move = nextMove(progress);
      return move?.kind === 'end' ? succeed({ ...progress, state: move.as }) : illegal(progress, event);
    }
    case 'cancel-requested':
      return cancel(progress, event);
    case 'halted':
      return progress.state === 'running' ? succeed({ ...progress, state: 'frozen' }) : illegal(progress, event);
    case 'retried':
      return progress.state === 'frozen' ? succeed(thawed(progress, progress.direction)) : illegal(progress, event);
    case 'undo-requested':
      return progress.state === 'frozen' && !isPastReturn(progress.steps)
        ? succeed(thawed(progress, 'backward'))
        : illegal(progress, event);
    case 'abandoned':
      return progress.state === 'frozen' ? succeed({ ...progress, state: 'cancelled' }) : illegal(progress, event);
    default:
      return moveStep(progress, event);
  }
};

/**
 * A queued job is cancelled at once. A running one is undone after its current step, unless it already is being undone or has passed the
 * point of no return.
 */
const cancel = (progress: JobProgress, event: ProgressEvent): Result<JobProgress> => {
  if (progress.state === 'queued') return succeed({ ...progress, state: 'cancelled', cancelRequested: true });
  if (progress.state !== 'running' || progress.direction === 'backward' || isPastReturn(progress.steps))
    return illegal(progress, event);
  return succeed({ ...progress, cancelRequested: true });
};

/**
 * A frozen job continues where it stopped, in the direction that a person chose. A step that was interrupted may or may not have taken
 * effect, so it is done again, or undone. A step that failed past the point of no return is done again, because nothing else is possible.
 */
const thawed = (progress: JobProgress, direction: Direction): JobProgress => {
  const again: Partial<Record<StepState, StepState>> = {
    'undo-failed': 'undoing',
    ...(isPastReturn(progress.steps) ? { failed: 'running' } : {}),
  };
  return {
    ...progress,
    state: 'running',
    direction,
    steps: progress.steps.map((step) => ({ ...step, state: again[step.state] ?? step.state })),
  };
};

const moveStep = (progress: JobProgress, event: StepEvent): Result<JobProgress> => {
  const { kind, position } = event;
  const step = progress.steps.find((candidate) => candidate.position === position);
  const rule = STEP_MOVES[kind];
  const direction: Direction = kind.startsWith('step-') && kind !== 'step-undone' ? 'forward' : 'backward';
  if (!step || progress.state !== 'running' || progress.direction !== direction || !rule.from.includes(step.state))
    return illegal(progress, event);
  if ((kind === 'step-begun' || kind === 'undo-begun') && !isDue(progress, position)) return illegal(progress, event);
  return succeed({
    ...progress,
    steps: progress.steps.map((other) => (other === step ? { ...step, state: rule.to } : other)),
  });
};

/** No step may begin before its turn. If one step of a stage fails, the others may still finish. */
const isDue = (progress: JobProgress, position: number): boolean => {
  const move = nextMove(progress);
  return (move?.kind === 'do' || move?.kind === 'undo') && move.positions.includes(position);
};

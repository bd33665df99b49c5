import { advance, type JobProgress, type ProgressEvent } from '../../../../../src/changes/rules/jobs/progress.ts';

/** How many steps each stage of a job has. */
export type Shape = readonly number[];

/** Every job of up to three stages with one or two steps each, and the one that has nothing to do. */
export const JOB_SHAPES: readonly Shape[] = [
  [],
  ...[1, 2].map((first) => [first]),
  ...[1, 2].flatMap((first) => [1, 2].map((second) => [first, second])),
  ...[1, 2].flatMap((first) => [1, 2].flatMap((second) => [1, 2].map((third) => [first, second, third]))),
];

/** A newly recorded job of this shape. */
export const job = (shape: Shape): JobProgress => ({
  state: 'queued',
  direction: 'forward',
  cancelRequested: false,
  steps: shape
    .flatMap((count, stage) => Array.from({ length: count }, () => stage))
    .map((stage, position) => ({ position, stage, state: 'pending' })),
});

export const keyOf = ({ state, direction, cancelRequested, steps }: JobProgress): string =>
  [state, direction, cancelRequested, ...steps.map((step) => step.state)].join();

const STEP_EVENTS = ['step-begun', 'step-done', 'step-failed', 'undo-begun', 'step-undone', 'undo-failed'] as const;
const JOB_EVENTS = [
  ...(['taken', 'turned-back', 'ended', 'cancel-requested'] as const),
  ...(['halted', 'retried', 'undo-requested'] as const),
];

/** Every event there is for a job with these steps, legal now or not. */
export const everyEvent = ({ steps }: JobProgress): ProgressEvent[] => [
  ...JOB_EVENTS.map((kind) => ({ kind })),
  ...steps.flatMap(({ position }) => STEP_EVENTS.map((kind) => ({ kind, position }))),
];

/** Every event that a job accepts in this state, with the resulting state. */
export const legalEvents = (progress: JobProgress): { readonly event: ProgressEvent; readonly next: JobProgress }[] =>
  everyEvent(progress).flatMap((event) => {
    const next = advance(progress, event);
    return next.ok ? [{ event, next: next.value }] : [];
  });

/** Every state reachable from this one, including itself. */
export const reachable = (start: JobProgress): readonly JobProgress[] => {
  const found = new Map([[keyOf(start), start]]);
  // Iterating a map also visits entries added meanwhile, so this ends when nothing new is found.
  for (const progress of found.values())
    for (const { next } of legalEvents(progress)) if (!found.has(keyOf(next))) found.set(keyOf(next), next);
  return [...found.values()];
};

/** The state after these events, each of which must be legal. */
export const walk = (start: JobProgress, ...events: readonly ProgressEvent[]): JobProgress =>
  events.reduce((progress, event) => {
    const next = advance(progress, event);
    if (!next.ok) throw new Error(`${event.kind} is not legal in ${keyOf(progress)}`);
    return next.value;
  }, start);

export const ENDS = ['done', 'undone', 'cancelled', 'frozen'];

/** States from which a job can still end without further intervention. */
export const canEnd = (all: readonly JobProgress[]): ReadonlySet<string> => {
  const leadsTo = new Map(
    all.map((progress) => [keyOf(progress), legalEvents(progress).map(({ next }) => keyOf(next))]),
  );
  const good = new Set(all.filter((progress) => ENDS.includes(progress.state)).map(keyOf));
  for (let before = -1; before !== good.size;) {
    before = good.size;
    for (const [key, next] of leadsTo) if (next.some((other) => good.has(other))) good.add(key);
  }
  return good;
};

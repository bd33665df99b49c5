import { describe, expect, it } from 'vitest';
import { nextMove, type JobProgress } from '../../../../../src/changes/rules/jobs/progress.ts';
import { job, keyOf, legalEvents, reachable, walk, type Shape } from './job-worlds.ts';

const MAX_STEPS = 4;
const MAX_STAGES = 3;

/** Every way to arrange up to four steps in up to three stages. */
const shapesOf = (stages: number, steps: number): Shape[] => {
  if (stages === 0) return steps === 0 ? [[]] : [];
  return Array.from({ length: steps }, (_, index) => index + 1).flatMap((first) =>
    shapesOf(stages - 1, steps - first).map((rest) => [first, ...rest]),
  );
};
const SHAPES: readonly Shape[] = Array.from({ length: MAX_STEPS + 1 }, (_, steps) => steps).flatMap((steps) =>
  Array.from({ length: MAX_STAGES + 1 }, (_, stages) => stages).flatMap((stages) => shapesOf(stages, steps)),
);

const LAST = ['done', 'undone', 'cancelled'];
const isEnd = ({ state }: JobProgress): boolean => [...LAST, 'frozen'].includes(state);

/** A job of this shape in every reachable state. A runner's death is modelled as beginning a step again. */
const graphOf = (shape: Shape) =>
  reachable(job(shape)).map((progress) => ({ progress, key: keyOf(progress), next: legalEvents(progress) }));
const GRAPHS = SHAPES.map((shape) => ({ shape, graph: graphOf(shape) }));
const nodes = GRAPHS.flatMap(({ graph }) => graph);
const stepStates = ({ steps }: JobProgress) => steps.map(({ state }) => state);

/** Every state that a runner's move can lead to, for any outcome of its steps. */
const afterMove = (progress: JobProgress): JobProgress[] => {
  const move = nextMove(progress);
  if (move === null) return [];
  if (move.kind === 'turn-back') return [walk(progress, { kind: 'turned-back' })];
  if (move.kind === 'end') return [walk(progress, { kind: 'ended' })];
  const [begin, well, badly] =
    move.kind === 'do'
      ? (['step-begun', 'step-done', 'step-failed'] as const)
      : (['undo-begun', 'step-undone', 'undo-failed'] as const);
  const begun = move.positions.reduce((now, position) => walk(now, { kind: begin, position }), progress);
  return move.positions.reduce<JobProgress[]>(
    (outcomes, position) =>
      outcomes.flatMap((now) => [walk(now, { kind: well, position }), walk(now, { kind: badly, position })]),
    [begun],
  );
};

/** The maximum number of moves from here to an end. Throws on a cycle. */
const movesToEnd = (progress: JobProgress, known: Map<string, number>, way: ReadonlySet<string>): number => {
  const key = keyOf(progress);
  const found = known.get(key);
  if (found !== undefined) return found;
  if (way.has(key)) throw new Error(`a runner goes in a circle through ${key}`);
  const next = afterMove(progress);
  const moves =
    next.length === 0 ? 0 : 1 + Math.max(...next.map((other) => movesToEnd(other, known, new Set([...way, key]))));
  known.set(key, moves);
  return moves;
};

describe('invariant 15, over every state that a job of up to 4 steps in up to 3 stages can reach', () => {
  it('covers every such job, with a freeze, a halt or a dead runner in every state', () => {
    expect(SHAPES).toHaveLength(1 + 4 + 6 + 4);
    expect(new Set(SHAPES.map((shape) => shape.join())).size).toBe(SHAPES.length);
    expect(nodes.length).toBeGreaterThan(10_000);
    const begins = nodes.flatMap(({ progress, next }) => next.map(({ event }) => ({ progress, event })));
    const again = begins.filter(
      ({ progress, event }) =>
        'position' in event && progress.steps[event.position]?.state === 'running' && event.kind === 'step-begun',
    );
    expect(again.length).toBeGreaterThan(100);
    const halted = nodes.filter(({ progress }) => progress.state === 'frozen');
    expect(new Set(halted.flatMap(({ progress }) => stepStates(progress)))).toEqual(
      new Set(['pending', 'running', 'done', 'failed', 'undoing', 'undone', 'undo-failed']),
    );
  });

  it('a job that has not ended can always continue, and from everywhere a way to done, undone or cancelled', () => {
    expect(nodes.filter(({ progress, next }) => !isEnd(progress) && next.length === 0)).toEqual([]);
    for (const { graph } of GRAPHS) {
      const good = new Set(graph.filter(({ progress }) => LAST.includes(progress.state)).map(({ key }) => key));
      for (let before = -1; before !== good.size;) {
        before = good.size;
        for (const { key, next } of graph) if (next.some((other) => good.has(keyOf(other.next)))) good.add(key);
      }
      expect(graph.filter(({ key }) => !good.has(key))).toEqual([]);
    }
  });

  it('a frozen job can always be retried in its direction, or undone', () => {
    const frozen = nodes.filter(({ progress }) => progress.state === 'frozen');
    expect(frozen.length).toBeGreaterThan(1_000);
    for (const { progress } of frozen) {
      const retried = walk(progress, { kind: 'retried' });
      const undone = walk(progress, { kind: 'undo-requested' });
      expect([retried.state, retried.direction]).toEqual(['running', progress.direction]);
      expect([undone.state, undone.direction]).toEqual(['running', 'backward']);
      if (progress.direction === 'backward') expect(undone).toEqual(retried);
      expect(nextMove(retried)).not.toBeNull();
      expect(nextMove(undone)).not.toBeNull();
    }
  });

  it('done means that every step is done; undone and cancelled, that nothing begun is left', () => {
    const wrong = nodes.filter(({ progress }) => {
      const states = stepStates(progress);
      if (progress.state === 'done') return states.some((state) => state !== 'done');
      return LAST.includes(progress.state) && states.some((state) => !['pending', 'undone'].includes(state));
    });
    expect(wrong).toEqual([]);
  });

  it('an ended job accepts no event, except the two that leave frozen', () => {
    const late = nodes.filter(({ progress }) => isEnd(progress));
    expect(late.filter(({ progress, next }) => LAST.includes(progress.state) && next.length > 0)).toEqual([]);
    const outOfFrozen = late.flatMap(({ next }) => next.map(({ event }) => event.kind));
    expect(new Set(outOfFrozen)).toEqual(new Set(['retried', 'undo-requested']));
  });

  it('a runner reaches an end from any state within two moves per stage plus two', () => {
    for (const { shape, graph } of GRAPHS) {
      const known = new Map<string, number>();
      for (const { progress } of graph.filter(({ progress: { state } }) => state === 'running'))
        expect(movesToEnd(progress, known, new Set())).toBeLessThanOrEqual(2 * shape.length + 2);
    }
  });

  it('only a user’s event resumes a frozen job, and no event moves a job forward once it has turned back', () => {
    const changes = nodes.flatMap(({ progress, next }) => next.map((change) => ({ progress, ...change })));
    const ahead = changes.filter(
      ({ progress, next }) => progress.direction === 'backward' && next.direction === 'forward',
    );
    expect(ahead).toEqual([]);
    const halts = changes.filter(({ event }) => event.kind === 'halted');
    expect(halts.length).toBeGreaterThan(1_000);
    for (const { progress, next } of halts) expect(next).toEqual({ ...progress, state: 'frozen' });
  });
});

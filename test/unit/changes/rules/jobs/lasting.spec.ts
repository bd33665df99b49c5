import { describe, expect, it } from 'vitest';
import { advance, nextMove, type JobProgress } from '../../../../../src/changes/rules/jobs/progress.ts';
import { canEnd, job, JOB_SHAPES, keyOf, reachable, walk } from './job-worlds.ts';

/** Jobs of every shape with at least one stage, where the last stage is irreversible. */
const LASTING: readonly JobProgress[] = JOB_SHAPES.filter((shape) => shape.length > 0).map((shape) => {
  const plain = job(shape);
  return { ...plain, steps: plain.steps.map((step) => ({ ...step, lasting: step.stage === shape.length - 1 })) };
});

const states = LASTING.flatMap(reachable);
const isPastReturn = ({ steps }: JobProgress): boolean =>
  steps.some((step) => step.lasting && step.state !== 'pending');
const past = states.filter(isPastReturn);

describe('a job with lasting steps, in every state that it can reach', () => {
  it('is checked before and after the point of no return', () => {
    expect(past.length).toBeGreaterThan(100);
    expect(states.length - past.length).toBeGreaterThan(100);
  });

  it('never turns back and never undoes once a lasting step has begun (invariant 15)', () => {
    expect(past.filter((progress) => progress.direction === 'backward')).toEqual([]);
    const moves = new Set(past.map((progress) => nextMove(progress)?.kind));
    expect(moves).toEqual(new Set(['do', 'end', undefined]));
    expect(past.filter((progress) => ['undone', 'cancelled'].includes(progress.state))).toEqual([]);
  });

  it('cannot be cancelled once a lasting step has begun', () => {
    expect(past.filter((progress) => advance(progress, { kind: 'cancel-requested' }).ok)).toEqual([]);
  });

  it('can always reach an end: done, undone, cancelled or frozen (invariant 15)', () => {
    const good = canEnd(states);
    expect(states.filter((progress) => !good.has(keyOf(progress)))).toEqual([]);
  });

  it('freezes when a lasting step fails, and continues to done when retried', () => {
    const [start] = LASTING;
    if (!start) throw new Error('no job');
    const frozen = walk(
      start,
      { kind: 'taken' },
      { kind: 'step-begun', position: 0 },
      { kind: 'step-failed', position: 0 },
      { kind: 'ended' },
    );
    expect(frozen.state).toBe('frozen');
    const done = walk(
      frozen,
      { kind: 'retried' },
      { kind: 'step-begun', position: 0 },
      { kind: 'step-done', position: 0 },
      { kind: 'ended' },
    );
    expect(done).toMatchObject({ state: 'done', direction: 'forward' });
  });

  it('still turns back before the first lasting step', () => {
    const two = LASTING.find(({ steps }) => steps.length === 2 && steps[0]?.lasting === false);
    if (!two) throw new Error('no job of two stages');
    const failed = walk(
      two,
      { kind: 'taken' },
      { kind: 'step-begun', position: 0 },
      { kind: 'step-failed', position: 0 },
    );
    expect(nextMove(failed)).toEqual({ kind: 'turn-back' });
  });
});

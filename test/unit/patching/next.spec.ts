import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HOUR_MS, instant, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { nextFor } from '../../../src/patching/rules/next.ts';

const now = instant(Date.UTC(2027, 0, 9));
const dueAt = plus(now, HOUR_MS);
const drain = { bootId: 'first', usesHa: true, moved: [], stopped: [] };
const drained = { kind: 'drain-node', state: 'done', endedAt: now, finding: null } as const;

const next = (state: 'draining' | 'granted' | 'returning', more: object = {}, lock: object = {}, at = now) =>
  nextFor({ state, drain, dueAt, ...lock }, { job: drained, isPeerDown: false, plannedAt: undefined, ...more }, at);

describe('the next thing to do for a reboot lock', () => {
  it('is nothing while it is granted, however late it is (invariant 55)', async () => {
    await fc.assert(
      fc.property(fc.nat(), (seconds) => {
        expect(next('granted', {}, {}, plus(now, seconds * SECOND_MS))).toBe('wait');
      }),
    );
  });

  it('is to undo a drain that has ended without a grant, but not one that runs or is frozen', () => {
    const after = (state: string) => next('draining', { job: { ...drained, state } });
    expect(['queued', 'running', 'frozen', 'undone', 'cancelled'].map(after)).toEqual([
      'wait',
      'wait',
      'wait-for-person',
      'undo',
      'undo',
    ]);
  });

  it('is to end the maintenance mode when a peer is down, if Umpire has begun it', () => {
    expect(next('granted', { isPeerDown: true })).toBe('end-maintenance');
    expect(next('returning', { isPeerDown: true })).toBe('end-maintenance');
    expect(next('granted', { isPeerDown: true }, { drain: { ...drain, usesHa: false } })).toBe('wait');
  });

  it('is to look for a returning node every ten seconds, and every minute once the lock is overdue', () => {
    const after = (at: typeof now, seconds: number) =>
      next('returning', { plannedAt: at }, {}, plus(at, seconds * SECOND_MS));
    expect([after(now, 9), after(now, 10), after(dueAt, 59), after(dueAt, 60)]).toEqual([
      'wait',
      'return',
      'wait',
      'return',
    ]);
  });

  it('is to repeat a return that has failed after five minutes', () => {
    const job = { kind: 'return-node', state: 'undone', endedAt: now, finding: null };
    const after = (minutes: number) => next('returning', { job }, {}, plus(now, minutes * MINUTE_MS));
    expect([after(4), after(5)]).toEqual(['wait-for-person', 'return']);
  });
});

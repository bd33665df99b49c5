import { describe, expect, it } from 'vitest';
import { USUAL_PACE } from '../../../../src/campaigns/rules/campaign.ts';
import { progressOf } from '../../../../src/campaigns/rules/progress.ts';
import { SECOND_MS } from '../../../../src/kernel/time.ts';
import { later, member, NOON } from './members.ts';

const done = (id: string, seconds: number) =>
  member(id, { state: 'done', begunAt: NOON, endedAt: later(seconds * SECOND_MS) });

describe('the progress of a campaign', () => {
  it('is counted by state and wave', () => {
    const members = [done('a', 10), member('b', { wave: 1, state: 'under-way' }), member('c', { wave: 2 })];
    expect(progressOf(members, USUAL_PACE)).toMatchObject({
      members: { waiting: 1, 'under-way': 1, done: 1, failed: 0, dropped: 0 },
      waves: 3,
      wave: 1,
    });
  });

  it('has no time estimate until one member is done', () => {
    expect(progressOf([member('a')], USUAL_PACE).remainingMs).toBeNull();
  });

  it('estimates the median duration for each remaining round, with two at once per arbiter', () => {
    const left = ['d', 'e', 'f', 'g', 'h'].map((id) => member(id, { wave: 1 }));
    expect(progressOf([done('a', 10), done('b', 20), done('c', 90), ...left], USUAL_PACE).remainingMs).toBe(
      3 * 20 * SECOND_MS,
    );
  });

  it('assumes one at a time per customer', () => {
    const left = ['d', 'e', 'f'].map((id) => member(id, { wave: 1, customerId: 'k', arbiterId: `of ${id}` }));
    expect(progressOf([done('a', 10), ...left], USUAL_PACE).remainingMs).toBe(3 * 10 * SECOND_MS);
  });

  it('has no current wave and no time left when finished, and no waves without members', () => {
    expect(progressOf([done('a', 10)], USUAL_PACE)).toMatchObject({ wave: null, remainingMs: 0 });
    expect(progressOf([], USUAL_PACE)).toMatchObject({ waves: 0, wave: null, remainingMs: null });
  });
});

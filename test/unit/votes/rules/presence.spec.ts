import { describe, expect, it } from 'vitest';
import { presenceOf, voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { ArbiterVote, State } from '../../../../src/votes/rules/vote-state.ts';
import { faults, withOwnRow, withQuorum, world } from './worlds.ts';

const presence = (state: State, arbiterVote: ArbiterVote, qdevice: number | null) =>
  presenceOf({ state, arbiter: { vote: arbiterVote }, votes: { expected: 3, total: 3, quorum: 2, qdevice } });

describe('presence of the vote', () => {
  it('is degraded if the vote counts but something else is wrong', () => {
    expect(presence('at-risk', 'ack', 1)).toBe('degraded');
    expect(presence('at-risk', 'unknown', 1)).toBe('degraded');
  });

  // Measured on Debian 12: until its device has voted, the survivor lists the old members, but counts only its own vote and the device's.
  it.each([
    [1, 2],
    [2, 1],
  ])(
    'is degraded just after node %i has died with a stopped device, while node %i forms a new membership',
    (dead, survivor) => {
      const views = faults(
        withOwnRow(dead, (row) => ({ ...row, device: 'not-registered' })),
        withQuorum(dead, (status) => ({
          ...status,
          totalVotes: 2,
          device: status.device && { ...status.device, votes: 0 },
        })),
        withQuorum(survivor, (status) => ({ ...status, totalVotes: 2 })),
      )(world({ nodeCount: 2 }));
      expect(voteState(views)).toMatchObject({ state: 'at-risk', presence: 'degraded' });
    },
  );

  it('is absent if one side denies the vote', () => {
    for (const vote of ['nack', 'ask-later', 'wait-for-reply', 'none'] as const) {
      expect(presence('at-risk', vote, 1)).toBe('absent');
    }
    expect(presence('at-risk', 'ack', 0)).toBe('absent');
    expect(presence('at-risk', 'unknown', null)).toBe('absent');
    expect(presence('lost', 'ack', 1)).toBe('absent');
  });

  it('is unknown whenever the state is unknown (invariant 21)', () => {
    expect(presence('unknown', 'ack', 1)).toBe('unknown');
    expect(presence('unknown', 'none', 0)).toBe('unknown');
  });
});

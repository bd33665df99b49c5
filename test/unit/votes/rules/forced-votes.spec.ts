import { describe, expect, it } from 'vitest';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { codes, found } from './findings-of.ts';
import { faults, readingOfNode, withForcedVotes, withHold, withQuorum, world } from './worlds.ts';

describe('a cluster whose votes a person has overridden', () => {
  it('is not told to reconcile, and gets no forecast', () => {
    const raised = [1, 2].map((id) => withQuorum(id, (status) => ({ ...status, quorum: 3 })));
    const state = voteState(faults(...raised, withForcedVotes(1, { expectedVotes: 4 }))(world({ nodeCount: 2 })));
    expect(state).toMatchObject({ state: 'at-risk', lossesSurvived: { withArbiter: null } });
    expect(found(state, 'votes_set_by_hand').message).toContain('(expected votes: 4)');
    expect(codes(state)).not.toContain('quorum_differs');
  });

  it('does not blame a node that has joined one that runs alone', () => {
    const joined = faults(withForcedVotes(1, 'alone'), withForcedVotes(2, { expectedVotes: 3 }));
    expect(codes(voteState(joined(world({ nodeCount: 4 }))))).toEqual(['node_runs_alone']);
  });

  it.each([
    ['of two nodes', world({ nodeCount: 2, down: [2] }), true],
    ['of four, which gets no vote alone', world({ nodeCount: 4, down: [2, 3, 4] }), false],
    ['whose device is held', withHold(1, 'lasting')(world({ nodeCount: 2, down: [2] })), false],
  ])('is asked to stop running alone without a device only if it then gets the vote: one %s', (_, views, isAsked) => {
    const state = voteState(faults(withForcedVotes(1, 'alone'), readingOfNode(1, 'device', 'down'))(views));
    expect(found(state, 'node_runs_alone').message.includes('run that command as soon as')).toBe(isAsked);
  });

  it('has had a split brain if a node that runs alone shares the arbiter with one that it does not see', () => {
    const alone = withForcedVotes(1, 'alone');
    expect(codes(voteState(alone(world({ nodeCount: 2, partitions: [[1], [2]] }))))).toContain('peer_got_vote');
    expect(codes(voteState(alone(world({ nodeCount: 2, down: [2] }))))).not.toContain('peer_got_vote');
    expect(codes(voteState(world({ nodeCount: 2, partitions: [[1], [2]] })))).not.toContain('peer_got_vote');
  });
});

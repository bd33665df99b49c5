import { describe, expect, it } from 'vitest';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { codes } from './findings-of.ts';
import { faults, withClusters, withInventory, withNet, withQuorum, withStatus, world } from './worlds.ts';

describe('a cluster in a move that has not finished', () => {
  const otherQnetds = [{ address: '192.0.2.9', port: 5410, unit: 'umpire-qnetd@5410' }];
  const asking = (port: number) =>
    faults(
      withInventory((inventory) => ({ ...inventory, otherQnetds })),
      ...[1, 2].map((id) => withNet(id, { host: '192.0.2.9', port })),
    );
  const unlisted = faults(
    withClusters(() => []),
    withStatus({}),
  );

  it('has its vote from the other qnetd of that move', () => {
    const state = voteState(faults(asking(5410), unlisted)(world({ nodeCount: 2 })));
    expect([state.presence, codes(state)]).toEqual(['degraded', ['move_unfinished']]);
  });

  it('is not excused at a third qnetd, or while the recorded one has a client of it', () => {
    expect(codes(voteState(faults(asking(5411), unlisted)(world({ nodeCount: 2 }))))).toContain('views_disagree');
    expect(codes(voteState(asking(5410)(world({ nodeCount: 2 }))))).not.toContain('move_unfinished');
  });

  it('has three votes, although corosync expects two after it has reread its settings', () => {
    const lowered = withQuorum(1, (status) => ({ ...status, expectedVotes: 2, highestExpected: 2 }));
    const { votes } = voteState(lowered(world({ nodeCount: 2, down: [2] })));
    expect(votes).toEqual({ expected: 3, total: 2, quorum: 2, qdevice: 1 });
  });
});

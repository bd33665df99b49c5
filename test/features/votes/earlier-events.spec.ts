import { expect, it } from 'vitest';
import { ClusterEvents1764000095000 } from '../../../migrations/1764000095000-cluster-events.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import { onEachEarlierDatabase } from '../access/earlier-data.ts';

const idOf = (number: number): string => `01900000-0000-7000-8000-${String(number).padStart(12, '0')}`;
const OWNER = { cluster_id: idOf(100), customer_id: idOf(101) };

/** Older ones would be deleted when the service starts. */
const T = Date.UTC(2026, 0, 1);

const HISTORY = [
  ['ok', 'present'],
  ['at-risk', 'degraded', 'node_offline'],
  ['at-risk', 'absent', 'qnetd_down'],
  ['lost', 'absent', 'quorum_lost'],
  ['unknown', 'unknown', 'vote_not_watched'],
  ['unknown', 'unknown', 'vote_flapping'],
  ['lost', 'absent', 'two_quorate_partitions'],
  ['unknown', 'unknown', 'vote_watched_no_more'],
  ['lost', 'absent', 'quorum_lost'],
];

onEachEarlierDatabase('the outages and the vote history of an earlier version', (upgrade) => {
  it('become events', async () => {
    const app = await upgrade(ClusterEvents1764000095000, async (insert) => {
      await insert('node_outages', { id: idOf(50), ...OWNER, address: '10.0.0.2', from_at: T + 10, to_at: T + 35 });
      for (const [index, [state = '', presence = '', ...codes]] of HISTORY.entries()) {
        const findings = JSON.stringify(codes.map((code) => ({ code })));
        await insert('vote_transitions', {
          id: idOf(index),
          ...OWNER,
          at: T + index * 10,
          to_state: state,
          presence,
          findings,
        });
      }
    });
    const rows = await app.database.read.manager
      .find(ClusterEventRow, { order: { from: 'ASC' } })
      .finally(() => app.close());
    expect(rows.map(({ from, to, ...row }) => ({ ...row, from: from - T, to: to && to - T }))).toMatchObject([
      { id: idOf(50), kind: 'node_down', address: '10.0.0.2', from: 10, to: 35, savedByVote: false, source: 'check' },
      { kind: 'no_vote', from: 20, to: 30 },
      { kind: 'no_quorum', from: 30, to: 40 },
      { kind: 'unchecked', from: 40, to: 60 },
      { kind: 'no_quorum', from: 80, to: null },
    ]);
  });
});

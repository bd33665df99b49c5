import { describe, expect, it } from 'vitest';
import { nodeVoteFinding } from '../../../../../src/changes/kinds/rotate/rules/node-vote.ts';
import {
  faults,
  readingOfNode,
  withClient,
  withClients,
  withNet,
  withOwnRow,
  withQuorum,
  world,
  type Condition,
  type Fault,
} from '../../../votes/rules/worlds.ts';

/** The verdict on the second node's vote. */
const judged = (condition: Condition, ...changes: readonly Fault[]): string | null => {
  const { nodes, arbiter } = faults(...changes)(world(condition));
  const view = nodes[1];
  if (!view || !('quorum' in view) || !arbiter) throw new Error('no view in this world');
  return nodeVoteFinding('10.77.1.2', 'c1', view, arbiter.reading)?.message ?? null;
};

describe('the vote of one node', () => {
  it.each([2, 3, 4])('is present when the node and qnetd agree, with %i nodes', (nodeCount) => {
    expect(judged({ nodeCount })).toBeNull();
  });

  it('is present regardless of the other nodes, which regain theirs in turn', () => {
    expect(judged({ nodeCount: 4 }, withClient(1, { vote: { sent: 'nack', stands: 'nack' } }))).toBeNull();
    expect(
      judged(
        { nodeCount: 4 },
        withClients((clients) => clients.slice(1)),
      ),
    ).toBeNull();
  });

  it.each<[string, readonly Fault[], RegExp]>([
    [
      'the node does not cast it',
      [withOwnRow(2, (row) => ({ ...row, device: { alive: true, cast: false, masterWins: false } }))],
      /does not count/,
    ],
    [
      'its device is not registered',
      [withOwnRow(2, (row) => ({ ...row, device: 'not-registered' }))],
      /does not count/,
    ],
    [
      'the device row shows none',
      [withQuorum(2, (status) => ({ ...status, device: status.device && { ...status.device, votes: 0 } }))],
      /does not count/,
    ],
    ['the device is only connecting', [withNet(2, { state: 'connecting' })], /connecting, not connected/],
    ['qnetd does not know the node', [withClients((clients) => clients.slice(0, 1))], /does not know/],
    [
      'qnetd has not verified its certificate',
      [withClient(2, { tls: { active: true, certificateVerified: false } })],
      /not verified/,
    ],
    ['qnetd refuses it', [withClient(2, { vote: { sent: 'nack', stands: 'nack' } })], /does not acknowledge/],
    ['qnetd has not answered yet', [withClient(2, { vote: null })], /does not acknowledge/],
    ['the device is down', [readingOfNode(2, 'device', 'down')], /./],
    ['its corosync cannot be read', [readingOfNode(2, 'quorum', 'unreadable')], /./],
  ])('is absent while %s', (_, changes, words) => {
    expect(judged({ nodeCount: 2 }, ...changes)).toMatch(words);
  });
});

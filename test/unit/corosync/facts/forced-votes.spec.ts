import { describe, expect, it } from 'vitest';
import { forcedVotesOf } from '../../../../src/corosync/facts/forced-votes.ts';
import type { QuorumStatus } from '../../../../src/corosync/tools/quorumtool.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { known, world } from '../../votes/rules/worlds.ts';
import { told } from './frames.ts';

const nodelist = (...votes: number[]): string[] => [
  'nodelist.local_node_pos (u32) = 0',
  ...votes.flatMap((count, at) => [
    `nodelist.node.${at}.quorum_votes (u32) = ${count}`,
    `nodelist.node.${at}.ring0_addr (str) = 10.77.1.${at + 1}`,
  ]),
];
const MODEL = 'quorum.device.model (str) = net';
const device = (running: number, inFile = 1): string[] => [
  MODEL,
  `quorum.device.votes (u32) = ${running}`,
  `file.votes (u32) = ${inFile}`,
];

const statusWith = (expectedVotes: number, votes: number): QuorumStatus => {
  const [view] = world({ nodeCount: 2 }).nodes;
  if (!view || !('quorum' in view) || view.quorum.kind !== 'known') throw new Error('a healthy node is readable');
  const status = view.quorum.value;
  return { ...status, expectedVotes, device: null, members: status.members.map((row) => ({ ...row, votes })) };
};

const read = (output: ToolOutput, expectedVotes: number, votes = 1) =>
  forcedVotesOf(new Map([['voteSettings', output]]), known(statusWith(expectedVotes, votes)));

const DUO = nodelist(1, 1);

describe('votes that a person has overridden', () => {
  it.each<[string, string[], number, number?]>([
    ['two nodes with a device', [...DUO, ...device(1)], 3],
    ['one of two nodes after a boot or a reload', [...DUO, ...device(1)], 2],
    ['two nodes without a device', DUO, 2],
    ['lms', [...nodelist(1, 1, 1), MODEL], 5],
    ['a node that has two votes in the nodelist', [...nodelist(2, 1), ...device(1)], 4, 2],
    ['a device that has two votes in the file', [...DUO, ...device(2, 2)], 4],
    ['a file that is not loaded yet', [...DUO, ...device(1, 2)], 3],
    ['expected_votes in the file', [...DUO, 'quorum.expected_votes (u32) = 7'], 7],
    ['last_man_standing', [...nodelist(1, 1, 1), 'quorum.last_man_standing (u8) = 1'], 2],
    ['a cluster without a nodelist', [], 9, 3],
  ])('are not seen in %s', (_, lines, expectedVotes, votes) => {
    expect(read(told(lines.join('\n')), expectedVotes, votes)).toBeUndefined();
  });

  it.each<[string, string[], number, number, object]>([
    ['-v 2', [...DUO, ...device(1)], 3, 2, { nodeVotes: 2 }],
    ['-e 4', [...DUO, ...device(1)], 4, 1, { expectedVotes: 4 }],
    ['-e 1 without a device', DUO, 1, 1, { expectedVotes: 1 }],
    ['-e 3 with lms', [...nodelist(1, 1, 1), MODEL], 3, 1, { expectedVotes: 3 }],
    ['a device without votes, and -e 1', [...DUO, ...device(0)], 1, 1, { deviceVotes: 0, expectedVotes: 1 }],
  ])('are named after %s', (_, lines, expectedVotes, votes, named) => {
    expect(read(told(lines.join('\n')), expectedVotes, votes)).toEqual(named);
  });

  it('are those of umpire-alone if its file exists, even if cmap cannot be read', () => {
    expect(read({ exitCode: 137, stdout: 'alone (u8) = 1\n', stderr: '' }, 1)).toBe('alone');
  });

  it('are not guessed from half an answer', () => {
    expect(read({ exitCode: 137, stdout: nodelist(1).join('\n'), stderr: '' }, 3)).toBeUndefined();
  });
});

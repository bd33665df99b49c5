import { describe, expect, it } from 'vitest';
import { ringConflicts, type MembershipAnswer } from '../../../../../src/inventory/clusters/rules/ring-conflicts.ts';

/** Host N sends from port N. @param members null if its corosync does not run */
const host = (
  port: number,
  nodeId: number | null,
  members: number[] | null,
  heard: number[],
): MembershipAnswer<number> => ({
  host: port,
  port,
  nodeId,
  ring: members && nodeId !== null ? { self: nodeId, members } : null,
  heard,
});

const pairsOf = (answers: MembershipAnswer<number>[], nodeCount = answers.length): number[][] =>
  ringConflicts(answers, nodeCount).map(({ member, other }) => [member, other]);

describe('hosts that are said to be one cluster (invariant 33)', () => {
  it.each([
    ['hear each other', [host(1, 1, [1, 2], [2]), host(2, 2, [1, 2], [1])]],
    ['are cut off from each other', [host(1, 1, [1], []), host(2, 2, [2], [])]],
    ['include one whose corosync is stopped', [host(1, 1, [1], []), host(2, 2, null, [])]],
    ['include one whose corosync has only just died', [host(1, 1, [1, 2], []), host(2, 2, null, [1])]],
    ['include one of which nothing is known', [host(1, 1, [1, 2], []), host(2, null, null, [])]],
  ])('are not refused if they %s', (_, answers) => {
    expect(pairsOf(answers)).toEqual([]);
  });

  it.each([
    ['is the same node of a twin', [host(1, 1, [1, 2], []), host(2, 2, [1, 2], [])]],
    ['is a twin’s node with its corosync stopped', [host(1, 1, [1, 2], []), host(2, 2, null, [])]],
    ['is a twin’s lone survivor', [host(1, 1, [1, 2], []), host(2, 2, [2], [])]],
    ['has the id of the first', [host(1, 1, [1], []), host(2, 1, [1], [])]],
    ['runs in a cluster with other ids', [host(1, 1, [1, 2], []), host(2, 7, [7, 8], [])]],
  ])('are refused if the second %s', (_, answers) => {
    expect(pairsOf(answers)).toEqual([[1, 2]]);
  });

  it('are refused if only the second misses no member', () => {
    expect(pairsOf([host(1, 1, [1], []), host(2, 2, [1, 2], [])])).toEqual([[2, 1]]);
  });

  it('name one stranger among three once', () => {
    const all = [1, 2, 3];
    expect(pairsOf([host(1, 1, all, [2]), host(2, 2, all, [1]), host(3, 3, all, [])])).toEqual([[1, 3]]);
  });

  it('are refused if they are two pairs, each of which hears only itself', () => {
    const all = [1, 2, 3, 4];
    const answers = [host(1, 1, all, [2]), host(2, 2, all, [1]), host(3, 3, all, [4]), host(4, 4, all, [3])];
    expect(pairsOf(answers).map(([, other]) => other)).toEqual([3, 4]);
  });

  it('count the nodes that were not asked, so that a partition is not taken for a whole cluster', () => {
    expect(pairsOf([host(1, 1, [1, 3], []), host(2, 2, [2], [])], 3)).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';
import { cleanDeparturesIn } from '../../../../src/corosync/tools/departures.ts';

const ring = (id: string, change: string): string =>
  `  [TOTEM ] A new membership (${id}) was formed. Members ${change}`;
const failed = (ids: string): string => `  [TOTEM ] Failed to receive the leave message. failed: ${ids}`;
const announced = (id: number): string => `  [CFG   ] Node ${id} was shut down by sysadmin`;
const SYNCED = '  [MAIN  ] Completed service synchronization, ready to provide service.';
const SHUT_DOWN = [announced(2), ring('1.d', 'left: 2'), SYNCED];

const departuresIn = (lines: readonly string[]) =>
  cleanDeparturesIn({ exitCode: 0, stdout: `${lines.join('\n')}\n`, stderr: '' });

describe('the log of corosync', () => {
  it('names the last ring, in which its nodes are still absent', () => {
    expect(departuresIn([...SHUT_DOWN, ring('1.1a', 'left: 3'), failed('3'), SYNCED])).toEqual({
      ringId: { representative: 1, sequence: '1a' },
      nodeIds: [2],
    });
  });

  it.each([
    ['sent its leave message', [ring('1.d', 'left: 2'), SYNCED], [2]],
    ['announced its shutdown, if that message was lost', [announced(2), ring('1.d', 'left: 2'), failed('2')], [2]],
    ['left together with one that failed', [ring('1.d', 'left: 2 12'), failed('12'), SYNCED], [2]],
  ])('shows that a node was shut down which %s', (_what, lines, nodeIds) => {
    expect(departuresIn(lines)?.nodeIds).toEqual(nodeIds);
  });

  it.each([
    ['it is empty', []],
    ['the node has failed', [ring('1.d', 'left: 2'), failed('2'), SYNCED]],
    ['the line about a failure may still follow', [ring('1.d', 'left: 2')]],
    ['the node has been back', [...SHUT_DOWN, ring('1.12', 'joined: 2'), ring('1.16', 'left: 2'), failed('2')]],
    ['the node is back already', [announced(2), ring('1.d', 'joined: 2 left: 2'), SYNCED]],
    ['corosync has restarted since', [...SHUT_DOWN, ring('1.12', 'joined: 1'), SYNCED]],
    ['a node has joined that may have seen it crash', [...SHUT_DOWN, ring('1.12', 'joined: 3'), SYNCED]],
    ['the line about its return is missing', [...SHUT_DOWN, ring('1.16', 'left: 2'), failed('2'), SYNCED]],
  ])('shows no shutdown if %s', (_what, lines) => {
    expect(departuresIn(lines)).toBeNull();
  });
});

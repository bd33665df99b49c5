import { describe, expect, it } from 'vitest';
import { withNodeNames } from '../../../../src/changes/advice/rules/node-names.ts';

const NODES = [
  { address: '10.0.0.1', nodeId: 1, name: 'pve-1' },
  { address: 'fd00::2', nodeId: 2, name: 'pve-2' },
  { address: 'router.example', nodeId: 3, name: 'pve-3' },
  { address: 'router.example', nodeId: 4, name: 'pve-4' },
  { address: '10.0.0.5', nodeId: null, name: null },
];

describe('the names of nodes in a message', () => {
  it.each([
    ['Node 1 (10.0.0.1) is offline.', 'pve-1 (10.0.0.1) is offline.'],
    ['The node at 10.0.0.1 has not been read.', 'pve-1 (10.0.0.1) has not been read.'],
    ['Stop 10.0.0.1, fd00::2.', 'Stop pve-1 (10.0.0.1), pve-2 (fd00::2).'],
    ['10.0.0.1: no curl.', 'pve-1 (10.0.0.1): no curl.'],
    ['It hangs on node 4 (router.example).', 'It hangs on pve-4 (router.example).'],
  ])('are added once to: %s', (message, named) => {
    expect(withNodeNames(message, NODES)).toBe(named);
    expect(withNodeNames(named, NODES)).toBe(named);
  });

  it.each([
    'Run "umpire reconcile" with "--dead 10.0.0.1 --yes".',
    'Repeat this with --dead 10.0.0.1 now.',
    'Fix it:\nping 10.0.0.1',
    'Another host has taken the address 10.0.0.1.',
    'Nothing answers at 10.0.0.1.',
    'It uses 10.0.0.1:5403, 10.0.0.10 and 10.0.0.1/24.',
    'Node 2 (10.0.0.1) is another machine.',
    'router.example does not answer.',
    '10.0.0.5 does not answer.',
  ])('are not added to: %s', (message) => {
    expect(withNodeNames(message, NODES)).toBe(message);
  });
});

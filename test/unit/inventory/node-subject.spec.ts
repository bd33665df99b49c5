import { expect, it } from 'vitest';
import { labelOf } from '../../../src/inventory/clusters/rules/node-subject.ts';

it('a report calls a node by its name if its address is shared or behind a route', () => {
  const nodes = [
    { name: 'pve-1', address: 'router.example', via: null },
    { name: 'pve-2', address: 'router.example', via: null },
    { name: 'pve-3', address: '192.168.1.13', via: 'a tunnel' },
    { name: 'pve-4', address: '192.0.2.4', via: null },
  ];
  expect(nodes.map((node) => labelOf(node, nodes))).toEqual(['pve-1', 'pve-2', 'pve-3', '192.0.2.4']);
});

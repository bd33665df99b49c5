import { describe, expect, it } from 'vitest';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { InventoryNode, ClusterViews } from '../../../../src/votes/rules/views.ts';
import { faults, unreachable, withClients, withInventory, world, type Fault } from './worlds.ts';

const withNodes = (change: (node: InventoryNode) => Partial<InventoryNode>): Fault =>
  withInventory((inventory) => ({
    ...inventory,
    nodes: inventory.nodes.map((node) => ({ ...node, ...change(node) })),
  }));

const subjectsOf = (wanted: string, evidence: ClusterViews): string[] =>
  voteState(evidence).findings.flatMap(({ code, subject }) => (code === wanted ? [subject] : []));

describe('nodes behind a router', () => {
  const healthy = world({ nodeCount: 2 });

  it('are told apart by their names if they share an address', () => {
    const sharing = withNodes(({ nodeId }) => ({ address: '198.51.100.7', name: `pve-${nodeId}` }));
    expect(subjectsOf('node_unreachable', faults(unreachable(2), sharing)(healthy))).toEqual(['pve-2']);
  });

  it('are expected to connect from its address if they have a route', () => {
    const translated = withClients((all) => all.map((client) => ({ ...client, address: '198.51.100.7' })))(healthy);
    expect(subjectsOf('client_from_elsewhere', translated)).toHaveLength(2);
    expect(subjectsOf('client_from_elsewhere', withNodes(() => ({ isRouted: true }))(translated))).toEqual([]);
  });
});

import type { CalledSubject } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { QnetdClient, QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { quorumNeeded, type Shape } from './arithmetic.ts';
import { valueOf, type NodeEvidence, type World } from './evidence.ts';
import type { VoteFinding } from './vote-finding.ts';

/** States what is true of a healthy cluster. Returns null if this was SEEN to be true, or if the rule does not apply. */
export type ClusterRule = (world: World) => VoteFinding | null;
/** The same for one node. */
export type NodeRule = (world: World, node: NodeEvidence) => VoteFinding | null;

/** `node 1 (10.0.0.1)` */
export const called = ({ nodeId, address }: NodeEvidence): string =>
  nodeId === null ? `the node at ${address}` : `node ${nodeId} (${address})`;

export const about = (node: NodeEvidence): CalledSubject => ({ subject: node.subject, called: called(node) });

/** The known ids of the registered nodes, ascending. */
export const inventoryIds = (world: World): readonly NodeId[] =>
  world.nodes.flatMap((node) => (node.nodeId === null ? [] : [node.nodeId])).toSorted((a, b) => a - b);

/** False until every node has been read once. Until then no member or client can be called unexpected. */
export const allIdsAreKnown = (world: World): boolean => world.nodes.every((node) => node.nodeId !== null);

export const sameIds = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** This cluster as listed by the arbiter; null if there is no fresh list or the cluster is not in it. */
export const ownCluster = (world: World): QnetdCluster | null =>
  valueOf(world.clusters)?.find((cluster) => cluster.name === world.inventory.clusterName) ?? null;

export const clientsOf = (world: World, node: NodeEvidence): readonly QnetdClient[] =>
  ownCluster(world)?.clients.filter((client) => client.nodeId === node.nodeId) ?? [];

/** Whether `two_node` is active on any node. */
export const isTwoNode = (world: World): boolean =>
  world.nodes.some((node) => valueOf(node.quorum)?.flags.includes('2Node'));

/** The shape of the registered cluster. */
export const shapeOf = (world: World): Shape => ({
  nodeCount: world.inventory.nodes.length,
  device: world.inventory.device,
  twoNode: isTwoNode(world),
});

export const expectedQuorum = (world: World): number => quorumNeeded(shapeOf(world));

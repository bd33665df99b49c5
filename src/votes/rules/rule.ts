import type { CalledSubject } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { QnetdClient, QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { quorumNeeded, type Shape } from './arithmetic.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import type { VoteFinding } from './vote-finding.ts';
import type { Repair } from '../../kernel/findings/votes.ts';
import { quoted } from '../../kernel/shell-word.ts';
import type { Inventory } from './views.ts';

/** States what is true of a healthy cluster. Returns null if this was SEEN to be true, or if the rule does not apply. */
export type ClusterRule = (evidence: Evidence) => VoteFinding | null;
/** The same for one node. */
export type NodeRule = (evidence: Evidence, node: NodeEvidence) => VoteFinding | null;

/** `node 1 (10.0.0.1)` */
export const called = ({ nodeId, address }: NodeEvidence): string =>
  nodeId === null ? `the node at ${address}` : `node ${nodeId} (${address})`;

export const about = (node: NodeEvidence): CalledSubject => ({ subject: node.subject, called: called(node) });

/** For findings whose advice differs if another tool has set the device up. */
export const ifForeign = ({ isForeign }: Evidence['inventory']): { readonly isForeign?: true } =>
  isForeign ? { isForeign } : {};

/** For findings about a daemon that is stopped or not connected. */
export const withObstacle = ({ obstacle }: NodeEvidence): Pick<NodeEvidence, 'obstacle'> =>
  obstacle ? { obstacle } : {};

/** The known ids of the registered nodes, ascending. */
export const inventoryIds = (evidence: Evidence): readonly NodeId[] =>
  evidence.nodes.flatMap((node) => (node.nodeId === null ? [] : [node.nodeId])).toSorted((a, b) => a - b);

export const unwritableIds = ({ nodes }: Evidence): readonly NodeId[] =>
  nodes.flatMap(({ nodeId, stateFault }) => (stateFault && nodeId !== null ? [nodeId] : []));

/** False until every node has been read once. Until then no member or client can be called unexpected. */
export const allIdsAreKnown = (evidence: Evidence): boolean => evidence.nodes.every((node) => node.nodeId !== null);

export const sameIds = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** This cluster as listed by the arbiter; null if there is no fresh list or the cluster is not in it. */
export const ownCluster = (evidence: Evidence): QnetdCluster | null =>
  valueOf(evidence.clusters)?.find((cluster) => cluster.name === evidence.inventory.clusterName) ?? null;

export const clientsOf = (evidence: Evidence, node: NodeEvidence): readonly QnetdClient[] =>
  ownCluster(evidence)?.clients.filter((client) => client.nodeId === node.nodeId) ?? [];

/** Whether `two_node` is active on any node. */
export const isTwoNode = (evidence: Evidence): boolean =>
  evidence.nodes.some((node) => valueOf(node.quorum)?.flags.includes('2Node'));

/** The shape of the registered cluster. */
export const shapeOf = (evidence: Evidence): Shape => ({
  nodeCount: evidence.inventory.nodes.length,
  device: evidence.inventory.device,
  twoNode: isTwoNode(evidence),
});

export const expectedQuorum = (evidence: Evidence): number => quorumNeeded(shapeOf(evidence));

/**
 * What brings all devices of a cluster back to its qnetd. A frozen job blocks every other job on its cluster, and finishes the hand-over
 * itself.
 */
export const repairOf = ({ clusterName, path = clusterName, hasJob }: Inventory): Repair => ({
  repairCommand: `umpire ${hasJob ? 'retry' : 'reconcile'} ${quoted(path)}`,
  hasJob: Boolean(hasJob),
});

export const hasRepairCommand = ({ findings }: { readonly findings: readonly VoteFinding[] }): boolean =>
  findings.some(({ params }) => 'repairCommand' in params);

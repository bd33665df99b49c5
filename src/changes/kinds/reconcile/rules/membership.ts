import type { ReadConfig } from '../../../rules/gates/config-gates.ts';
import { configOf } from '../../../rules/gates/node-config.ts';
import type { SeenNode, ClusterSituation } from '../../../rules/gates/situation.ts';
import type { ConfNode } from '../../../../corosync/conf/read-nodes.ts';
import type { QuorumStatus } from '../../../../corosync/tools/quorumtool.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';
import type { NodeNames } from '../../../../inventory/clusters/rules/named-node.ts';

export interface ReconcilingSituation extends ClusterSituation {
  /** As the first node has it. `cluster` has the name from this file, and `arbiter` is the instance that should serve it. */
  readonly config: ReadConfig;
  /** Nodes in the file that will not come back. They are not among `nodes`. */
  readonly dead: readonly ConfNode[];
  /** The inventory ids of the nodes that have a certificate which this instance accepts. */
  readonly certified: readonly string[];
  /** Whether the instance does not serve the cluster yet, according to the records. */
  readonly isNewThere: boolean;
  /** The names of the other clusters that are registered for the instance. */
  readonly namesThere: readonly string[];
  /** The ids of the nodes that are connected as this cluster to any qnetd that it may use. */
  readonly connected: readonly number[];
  readonly nodesWillChange: boolean;
  readonly acceptOddNodeRisk: boolean;
}

const statusOf = ({ facts: { quorum } }: SeenNode): QuorumStatus | null =>
  quorum.kind === 'known' ? quorum.value : null;

/** The cluster according to the hosts that were reached. */
export interface Membership<Host extends SeenNode> {
  readonly witness: Host;
  readonly config: ReadConfig;
  /** The members that were reached, in the order of corosync.conf. */
  readonly members: readonly Host[];
  /** Members for which no host was reached. */
  readonly unreached: readonly ConfNode[];
  /** Nodes in corosync.conf that are not members. */
  readonly absent: readonly ConfNode[];
}

/**
 * Finds out which of these hosts form the cluster. A host that has left may still run corosync, alone or in another cluster, so the
 * largest quorate partition counts, preferably one with the recorded name.
 * @param hosts if several lead to the same node, the first is taken
 * @returns null if none of them runs corosync with a readable file
 */
export const membershipOf = <Host extends SeenNode>(hosts: readonly Host[], name: string): Membership<Host> | null => {
  const running = hosts.filter((host) => statusOf(host) !== null);
  const sameName = running.filter(({ facts }) => facts.runningName === name);
  const [witness] = (sameName.length > 0 ? sameName : running).toSorted((a, b) => weightOf(b) - weightOf(a));
  const config = witness && configOf(witness);
  if (!witness || !config?.ok) return null;
  const hostOf = ({ nodeId }: ConfNode): Host | undefined =>
    running.find((host) => statusOf(host)?.nodeId === nodeId && isBeside(host, witness));
  const isMember = ({ nodeId }: ConfNode): boolean =>
    statusOf(witness)?.members.some((member) => member.nodeId === nodeId) ?? false;
  const { nodes } = config.value.view;
  return {
    witness,
    config: config.value,
    members: nodes.filter(isMember).flatMap((node) => hostOf(node) ?? []),
    unreached: nodes.filter((node) => isMember(node) && !hostOf(node)),
    absent: nodes.filter((node) => !isMember(node)),
  };
};

const weightOf = (host: SeenNode): number => {
  const status = statusOf(host);
  return (status?.members.length ?? 0) + (status?.quorate ? 1_000 : 0);
};

/** Node ids repeat from cluster to cluster. If only one of these two agrees, the gates report the other. */
const isBeside = (host: SeenNode, witness: SeenNode): boolean =>
  host.facts.config === witness.facts.config || host.facts.runningName === witness.facts.runningName;

export const namesOf = ({ name, addresses, nodeId }: ConfNode): NodeNames => [
  name,
  ...addresses.map(({ address }) => address),
  nodeId,
];

export const nameOf = (node: ConfNode): string => String(namesOf(node).find((name) => name !== null));

/** Why the nodes in corosync.conf are not exactly those that were reached and those that are dead. */
export const membershipFindings = (
  { config, unreached, absent }: Membership<SeenNode>,
  dead: readonly ConfNode[],
): Finding[] =>
  config.view.nodes.flatMap((node) => {
    const isDead = dead.includes(node);
    if (absent.includes(node)) return isDead ? [] : error('node_absent', nameOf(node));
    if (isDead) return error('dead_node_online', nameOf(node), { seenBy: 'cluster' });
    return unreached.includes(node) ? error('node_not_found', nameOf(node)) : [];
  });

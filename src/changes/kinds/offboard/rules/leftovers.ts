import { hostFindings } from '../../../rules/gates/host-gates.ts';
import { configOf } from '../../../rules/gates/node-config.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';
import type { Leftovers } from '../../../../inventory/clusters/rules/leftovers.ts';
import { error, hasError, info, type Finding } from '../../../../kernel/finding.ts';

/** A node that was reached, and the SHA-256 of its corosync.conf. */
export interface InspectedNode {
  readonly node: SeenNode;
  readonly configSha256: string | null;
}

export interface LeftoverNode extends InspectedNode {
  readonly leftovers: Leftovers;
}

/** What to remove from one node that is back. */
export interface Clearing {
  readonly id: string;
  readonly address: string;
  readonly leftovers: Leftovers;
  /** The corosync.conf of the other nodes in base64, and the SHA-256 of the old one on this node; null if it does not have the old one. */
  readonly config: { readonly base64: string; readonly insteadOf: string } | null;
}

export interface ClearingVerdict {
  readonly clearings: readonly Clearing[];
  readonly findings: readonly Finding[];
}

const runsCorosync = ({ facts }: SeenNode): boolean => facts.units.get('corosync.service')?.active === 'active';

/**
 * Decides what to remove from nodes that were absent during an offboarding.
 * A node that comes back with the old configuration cannot join: corosync compares config_version when it joins, and the node with the
 * lower one terminates itself; an enabled device then makes systemd start both again and again (tested with 3.1.7; the other nodes keep
 * their quorum). So the file is replaced while corosync is stopped there, and a person starts it afterwards. Nodes that are part of a
 * quorum are not changed.
 * @param whole the nodes of the cluster without leftovers
 */
export const decideClearing = (
  name: string,
  whole: readonly InspectedNode[],
  left: readonly LeftoverNode[],
): ClearingVerdict => {
  const reference = whole.find(({ node }) => runsCorosync(node));
  const findings = [
    ...left.flatMap(({ node }) => hostFindings(node.facts, node.address)),
    ...(reference ? withDevice(reference.node, name) : [error('no_whole_node', name)]),
    ...left.flatMap((node) => obstaclesOf(node, reference)),
  ];
  if (hasError(findings) || !reference) return { clearings: [], findings };
  return {
    clearings: left.map((node) => clearingOf(node, reference)),
    findings: [...findings, ...left.filter(({ node }) => !runsCorosync(node)).map(({ node }) => startIt(node.address))],
  };
};

const withDevice = (node: SeenNode, name: string): readonly Finding[] => {
  const config = configOf(node);
  if (!config?.ok) return config?.findings ?? [];
  if (config.value.view.quorum.device === null) return [];
  return [error('device_already_there', name, { found: 'after-offboarding' })];
};

const obstaclesOf = (
  { node, configSha256, leftovers }: LeftoverNode,
  reference: InspectedNode | undefined,
): readonly Finding[] => {
  const { address, facts } = node;
  if (runsCorosync(node) && facts.runningVersion !== reference?.node.facts.runningVersion) return [apart(address)];
  const known = [leftovers.configSha256, reference?.configSha256];
  return reference && leftovers.configSha256 !== null && !known.includes(configSha256) ? [foreign(address)] : [];
};

const clearingOf = ({ node, configSha256, leftovers }: LeftoverNode, reference: InspectedNode): Clearing => {
  const { id, address } = node;
  const isOld = leftovers.configSha256 !== null && configSha256 !== reference.configSha256;
  const base64 = reference.node.facts.config;
  const config = isOld && base64 !== null && configSha256 !== null ? { base64, insteadOf: configSha256 } : null;
  return { id, address, leftovers, config };
};

const apart = (address: string): Finding => error('node_apart', address);
const foreign = (address: string): Finding => error('leftover_config_differs', address);
const startIt = (address: string): Finding => info('corosync_to_be_started', address);

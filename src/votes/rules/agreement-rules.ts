import { inOrder } from '../../kernel/in-order.ts';
import { allIdsAreKnown, inventoryIds, sameIds, ownCluster, type ClusterRule } from './rule.ts';
import { voteError, voteInfo, voteWarning } from './vote-finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { RingId } from '../../corosync/tools/tool.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';

/** The values of one fresh view on which all views must agree; null for those that it does not contain. */
export interface ComparedValues {
  readonly by: string;
  readonly membership: readonly NodeId[] | null;
  readonly ringId: RingId | null;
  readonly configuredNodes: readonly NodeId[] | null;
  readonly configVersion: string | null;
}

const ofNode = ({ subject, quorum }: NodeEvidence): ComparedValues[] => {
  const status = valueOf(quorum);
  if (status === null) return [];
  const membership = status.members.map((member) => member.nodeId);
  return [{ by: subject, membership, ringId: status.ringId, configuredNodes: null, configVersion: null }];
};

const ofDevice = ({ subject, device }: NodeEvidence): ComparedValues[] => {
  const daemon = valueOf(device);
  if (daemon === null) return [];
  const { membership, ringId, configVersion } = daemon;
  const configuredNodes = daemon.configuredNodes.map((node) => node.nodeId);
  return [{ by: `qdevice of ${subject}`, membership, ringId, configuredNodes, configVersion }];
};

const atArbiter = (evidence: Evidence): ComparedValues[] =>
  (ownCluster(evidence)?.clients ?? [])
    .toSorted((a, b) => a.nodeId - b.nodeId || a.port - b.port)
    .map(({ nodeId, membership, ringId, configuredNodes, configVersion }) => {
      // Between INIT and the first lists, the ring id of a client is not set yet (`qnetd-client.h`).
      const validRingId = membership === null ? null : ringId;
      return { by: `arbiter for node ${nodeId}`, membership, ringId: validRingId, configuredNodes, configVersion };
    });

/** The values of all fresh views, nodes first, in an order that does not depend on the order of the inputs. */
export const comparedValuesIn = (evidence: Evidence): readonly ComparedValues[] => {
  const nodes = evidence.nodes.flatMap(ofNode);
  return evidence.inventory.device === null
    ? nodes
    : [...nodes, ...evidence.nodes.flatMap(ofDevice), ...atArbiter(evidence)];
};

/** `10.0.0.1: 1, 2; arbiter for node 2: 2` */
const bySource = (compared: readonly ComparedValues[], describe: (values: ComparedValues) => string | null): string[] =>
  compared.flatMap((values) => {
    const text = describe(values);
    return text === null ? [] : [`${values.by}: ${text}`];
  });

const differ = (values: readonly (string | null)[]): boolean =>
  new Set(values.filter((text) => text !== null)).size > 1;

/** The full list: `inOrder` would cut long lists that differ only at the end. */
const membershipOf = ({ membership }: ComparedValues): string | null =>
  membership && membership.toSorted((a, b) => a - b).join();
const membershipInWords = ({ membership }: ComparedValues): string | null => membership && inOrder(membership);
const ringOf = ({ ringId }: ComparedValues): string | null => ringId && `${ringId.representative}.${ringId.sequence}`;

/** No node outside the inventory is a member. */
export const membersAreOurs: ClusterRule = (evidence) => {
  if (!allIdsAreKnown(evidence)) return null;
  const ids = inventoryIds(evidence);
  const strangers = evidence.reference?.members.filter((member) => !ids.includes(member.nodeId)) ?? [];
  if (strangers.length === 0) return null;
  return voteWarning('unexpected_member', evidence.inventory.clusterName, {
    nodeIds: strangers.map((member) => member.nodeId).toSorted((a, b) => a - b),
  });
};

/** Every view lists the same members. */
export const membershipsAgree: ClusterRule = (evidence) => {
  const compared = comparedValuesIn(evidence);
  if (!differ(compared.map(membershipOf))) return null;
  return voteError('memberships_differ', evidence.inventory.clusterName, {
    members: bySource(compared, membershipInWords),
  });
};

/** Every view has the same ring id. Different ones mean a partition or a transition, even if the members look the same. */
export const ringIdsAgree: ClusterRule = (evidence) => {
  const compared = comparedValuesIn(evidence);
  if (!differ(compared.map(ringOf))) return null;
  return voteError('ring_ids_differ', evidence.inventory.clusterName, { rings: bySource(compared, ringOf) });
};

/** Every node is configured with the nodes of the inventory, or ffsplit never settles (`qnetd_algo_ffsplit_is_membership_stable`). */
export const configuredNodesAreOurs: ClusterRule = (evidence) => {
  if (!allIdsAreKnown(evidence)) return null;
  const ids = inventoryIds(evidence);
  const deviating = comparedValuesIn(evidence).filter(
    ({ configuredNodes }) => configuredNodes !== null && !sameIds(configuredNodes, ids),
  );
  if (deviating.length === 0) return null;
  return voteWarning('configured_nodes_differ', evidence.inventory.clusterName, {
    nodelists: bySource(deviating, ({ configuredNodes }) => configuredNodes && inOrder(configuredNodes)),
    registeredIds: ids,
  });
};

/**
 * The number of nodes has not changed from even to odd since the onboarding, or from odd to even. Otherwise the device is the wrong one:
 * ffsplit refuses an odd number of votes, and lms with the votes for another number of nodes decides alone.
 */
export const parityFitsTheDevice: ClusterRule = (evidence) => {
  const { device, clusterName, nodes } = evidence.inventory;
  const flipped = comparedValuesIn(evidence).filter(
    ({ configuredNodes }) => configuredNodes !== null && configuredNodes.length % 2 !== nodes.length % 2,
  );
  if (device === null || flipped.length === 0) return null;
  return voteError('parity_flipped', clusterName, {
    nodelists: bySource(flipped, ({ configuredNodes }) => configuredNodes && inOrder(configuredNodes)),
    registered: nodes.length,
    algorithm: device.algorithm,
  });
};

/**
 * Every device daemon reports the same version of corosync.conf. This is only information, because it proves little: a daemon keeps the
 * version it read when it started or when the nodelist last changed, not that of the last reload (corosync-qdevice,
 * `qdevice-cmap.c:qdevice_cmap_node_list_event`), so restarting one daemon of a healthy cluster makes them differ.
 */
export const configVersionsAgree: ClusterRule = (evidence) => {
  const compared = comparedValuesIn(evidence);
  if (!differ(compared.map(({ configVersion }) => configVersion))) return null;
  return voteInfo('config_versions_differ', evidence.inventory.clusterName, {
    versions: bySource(compared, ({ configVersion }) => configVersion),
  });
};

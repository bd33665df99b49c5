import { foldClusterName, type ClusterName } from '../../kernel/names.ts';
import { isVerified } from './addresses.ts';
import { valueOf } from './evidence.ts';
import { hasLoneNode } from './forced-vote-rules.ts';
import { countsDeviceVotes, effectiveVote, isSupersededBy } from './opinion.ts';
import { about, allIdsAreKnown, clientsOf, inventoryIds, ownCluster, type ClusterRule, type NodeRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** The arbiter lists this cluster, and lists it once. */
export const isListedOnce: ClusterRule = ({ clusters, inventory, nodes }) => {
  const all = valueOf(clusters);
  if (inventory.device === null || all === null || nodes.every((node) => node.lacksItsDevice)) return null;
  const listed = all.filter((cluster) => cluster.name === inventory.clusterName).length;
  if (listed === 0) {
    return voteError('cluster_absent_at_arbiter', inventory.clusterName);
  }
  return listed === 1 ? null : voteError('cluster_listed_twice', inventory.clusterName, { listed });
};

/**
 * No other cluster at the arbiter has a name that differs only in case. NSS would accept the certificate of one for the other
 * (`CERT_VerifyCertName` compares host names).
 */
export const nameIsUnique: ClusterRule = ({ clusters, inventory }) => {
  const twin = (valueOf(clusters) ?? []).find(
    ({ name }) =>
      name !== inventory.clusterName && foldClusterName(name as ClusterName) === foldClusterName(inventory.clusterName),
  );
  return twin && inventory.device !== null
    ? voteError('cluster_name_collision', inventory.clusterName, { other: twin.name })
    : null;
};

/** qnetd decides by the algorithm the cluster was onboarded with. */
export const arbiterRunsTheAlgorithm: ClusterRule = (evidence) => {
  const cluster = ownCluster(evidence);
  const { device, clusterName } = evidence.inventory;
  return device !== null && cluster && cluster.algorithm !== device.algorithm && !hasLoneNode(evidence)
    ? voteWarning('arbiter_device_differs', clusterName, { seen: cluster.algorithm, expected: device.algorithm })
    : null;
};

/** Only registered nodes are connected as this cluster. */
export const hasNoStrangers: ClusterRule = (evidence) => {
  if (!allIdsAreKnown(evidence)) return null;
  const ids = inventoryIds(evidence);
  const strangers = (ownCluster(evidence)?.clients ?? []).filter((client) => !ids.includes(client.nodeId));
  if (evidence.inventory.device === null || strangers.length === 0) return null;
  return voteError('unexpected_client', evidence.inventory.clusterName, {
    nodeIds: strangers.map((client) => client.nodeId).toSorted((a, b) => a - b),
    addresses: strangers.map((client) => client.address).toSorted(),
  });
};

/** Exactly one client is connected as this node. */
export const hasOneClient: NodeRule = (evidence, node) => {
  if (evidence.inventory.device === null || ownCluster(evidence) === null || node.nodeId === null) return null;
  const clients = clientsOf(evidence, node);
  if (clients.length === 1) return null;
  return clients.length === 0
    ? voteError('client_absent', about(node))
    : voteError('client_duplicated', about(node), { addresses: clients.map((client) => client.address).toSorted() });
};

/** The node has authenticated itself with a certificate. */
export const clientIsVerified: NodeRule = (evidence, node) =>
  evidence.inventory.device !== null && clientsOf(evidence, node).some((client) => !isVerified(client))
    ? voteError('client_not_verified', about(node))
    : null;

/** The same for clients that are not registered nodes. */
export const strangersAreVerified: ClusterRule = (evidence) => {
  const ids = inventoryIds(evidence);
  const clients = ownCluster(evidence)?.clients ?? [];
  const unverified = clients.filter((client) => !ids.includes(client.nodeId) && !isVerified(client));
  if (evidence.inventory.device === null || unverified.length === 0) return null;
  return voteError('client_not_verified', evidence.inventory.clusterName, {
    addresses: unverified.map((client) => client.address).toSorted(),
  });
};

/** The arbiter's current vote for the node is ACK. */
export const clientHasAck: NodeRule = (evidence, node) => {
  if (evidence.inventory.device === null) return null;
  const votes = clientsOf(evidence, node).map(effectiveVote);
  if (votes.includes('nack')) {
    return voteError('client_vote_refused', about(node));
  }
  return votes.includes('undecided') ? voteWarning('client_undecided', about(node)) : null;
};

/** Node and arbiter agree on the vote. The finding quotes both, because either may be wrong. */
export const viewsAgreeOnTheVote: NodeRule = (evidence, node) => {
  const { device } = evidence.inventory;
  const status = valueOf(node.quorum);
  if (device === null || status === null || valueOf(evidence.clusters) === null) return null;
  // The last view of a node that has just died still counts the vote.
  if (ownCluster(evidence)?.clients.some((client) => isSupersededBy(status, client))) return null;
  const isCounted = countsDeviceVotes(status, device);
  const votes = clientsOf(evidence, node).map(effectiveVote);
  const granted = votes.includes('ack');
  if (isCounted === granted || votes.includes('undecided')) return null;
  return voteError('views_disagree', about(node), {
    nodeSays: isCounted ? 'cast' : 'not-cast',
    arbiterSays: votes.length === 0 ? 'absent' : granted ? 'ack' : 'nack',
  });
};

import type { QnetdClient } from '../../corosync/tools/qnetd-tool.ts';
import { comesFrom, isVerified, outsideAddressOf, plainAddress, shareOneAddress } from './addresses.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { isConnected } from './opinion.ts';
import { about, clientsOf, ownCluster, type NodeRule } from './rule.ts';
import { voteInfo, voteWarning } from './vote-finding.ts';

/** Whose client it is that does not come from an address of its node. */
type Origin = 'own' | 'unconfirmed' | 'foreign';

/** qnetd lists a lost connection for up to one and a half heartbeats (`QNETD_DEFAULT_DPD_INTERVAL_COEFFICIENT`). */
const HEARTBEATS_TO_DROP = 2;

/**
 * Whether the node says that it is connected. qnetd refuses a second client for a node
 * (`qnetd_client_msg_received_init_check_new_client`), so the listed one is then its own.
 * @returns null if the node does not tell
 */
const saysConnected = ({ device }: NodeEvidence): boolean | null => {
  if (device.kind === 'down') return false;
  const daemon = valueOf(device);
  return daemon && isConnected(daemon);
};

/** Whether the node was asked at least this long after qnetd had first shown its present list, and the list has lasted as long. */
const wasAskedAfter = ({ clustersUnchanged: list }: Evidence, { unchanged }: NodeEvidence, ms = 0): boolean =>
  list !== null && unchanged !== null && unchanged.to >= list.from + ms && (ms === 0 || list.to >= list.from + ms);

/** At the last outside address, it may be a connection that the node has lost, and qnetd has not dropped yet. */
const originAtLastAddress = (evidence: Evidence, node: NodeEvidence, dropMs: number): Origin => {
  if (saysConnected(node) !== false) return 'own';
  return wasAskedAfter(evidence, node, dropMs) ? 'foreign' : 'unconfirmed';
};

/**
 * After the site's address has changed, its nodes reconnect one after another, and often cannot be read meanwhile. If another node is
 * still at another address when qnetd would have dropped a lost connection, the site's address has not changed.
 */
const originAtNewAddress = (evidence: Evidence, node: NodeEvidence, dropMs: number): Origin => {
  const says = saysConnected(node);
  if (says !== null) return wasAskedAfter(evidence, node) ? (says ? 'own' : 'foreign') : 'unconfirmed';
  const list = evidence.clustersUnchanged;
  const hasLasted = list !== null && list.to - list.from >= dropMs;
  return hasLasted && !shareOneAddress(ownCluster(evidence)?.clients ?? []) ? 'foreign' : 'unconfirmed';
};

/** Behind an address translation, all clients show their certificates and come from one address. */
const originOf = (evidence: Evidence, node: NodeEvidence, client: QnetdClient): Origin => {
  const clients = ownCluster(evidence)?.clients ?? [];
  if (shareOneAddress(clients) && clients.length > 1) return 'own';
  const last = outsideAddressOf(node);
  if (last === null || !clients.every(isVerified) || clientsOf(evidence, node).length > 1)
    return shareOneAddress(clients) && saysConnected(node) ? 'own' : 'foreign';
  const dropMs = HEARTBEATS_TO_DROP * Math.max(...clients.map(({ heartbeatMs }) => heartbeatMs));
  return (plainAddress(client.address) === last ? originAtLastAddress : originAtNewAddress)(evidence, node, dropMs);
};

/** The node's client comes from an address of the node, or from that of the router in front of it. */
export const clientComesFromItsNode: NodeRule = (evidence, node) => {
  const elsewhere = clientsOf(evidence, node).filter((client) => comesFrom(client, node.addresses) === false);
  const [client] = elsewhere;
  if (evidence.inventory.device === null || !client) return null;
  const addresses = elsewhere.map(({ address }) => address).toSorted();
  const origin = originOf(evidence, node, client);
  if (origin === 'foreign') return voteWarning('client_from_elsewhere', about(node), { addresses });
  const [address, before] = [plainAddress(client.address), outsideAddressOf(node)];
  if (origin === 'unconfirmed') return voteWarning('client_unconfirmed', about(node), { address });
  if (before !== null && before !== address) return voteInfo('site_address_changed', about(node), { address, before });
  // A node that needs a route is expected to be behind a router.
  return node.isRouted ? null : voteInfo('client_from_elsewhere', about(node), { addresses });
};

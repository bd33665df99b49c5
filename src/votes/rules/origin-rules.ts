import type { QnetdClient } from '../../corosync/tools/qnetd-tool.ts';
import { GATE_FAILURES } from '../../kernel/findings/ssh.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { comesFrom, isVerified, outsideAddressOf, plainAddress, shareOneAddress } from './addresses.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { isConnected, rowVote } from './opinion.ts';
import { about, clientsOf, ownCluster, type NodeRule } from './rule.ts';
import { voteInfo, voteWarning } from './vote-finding.ts';

/** Whose client it is that does not come from an address of its node. */
type Origin = 'own' | 'unconfirmed' | 'renumbered' | 'renumbered-or-foreign' | 'foreign';

/** qnetd lists a lost connection for up to one and a half heartbeats (`QNETD_DEFAULT_DPD_INTERVAL_COEFFICIENT`). */
const HEARTBEATS_TO_DROP = 2;

/** A node that starts connects to qnetd some seconds before it has joined its cluster. */
const JOIN_MS = 5 * SECOND_MS;

/** These come from a host that has shown the node's key. */
const ANSWERS_OF_THE_NODE: readonly string[] = ['ssh_authentication_failed', ...GATE_FAILURES];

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

/** The client may be a connection that the node has just lost, and qnetd has not dropped yet. */
const originWhileUnconnected = (evidence: Evidence, node: NodeEvidence, dropMs: number): Origin => {
  const listedForMs = (evidence.clustersUnchanged?.to ?? 0) - (node.unchanged?.from ?? 0);
  return listedForMs >= dropMs && wasAskedAfter(evidence, node, dropMs) ? 'foreign' : 'unconfirmed';
};

const isBehindRouter = (node: NodeEvidence): boolean => node.isRouted || outsideAddressOf(node) !== null;

/** Nodes exchange their flags. A node whose device casts the vote is connected, so the listed client is its own. */
const isSeenVoting = ({ nodes }: Evidence, { nodeId }: NodeEvidence): boolean =>
  nodes.some(({ quorum }) => valueOf(quorum)?.members.some((row) => row.nodeId === nodeId && rowVote(row) === 'cast'));

/** Umpire reaches the node directly, has known its client at the node's own address, and no longer finds the node there. */
const hasLeftItsAddress = (node: NodeEvidence): boolean =>
  node.quorum.kind === 'unreachable' &&
  !ANSWERS_OF_THE_NODE.includes(node.quorum.finding.code) &&
  !node.isRouted &&
  outsideAddressOf(node) === null;

/**
 * After the site's address has changed, its nodes reconnect one after another, and often cannot be read meanwhile. If another node is
 * still at another address when qnetd would have dropped a lost connection, the site's address has not changed. That proves nothing
 * about a site that is known to have several.
 */
const originWithoutWitness = (evidence: Evidence, dropMs: number): Origin => {
  const list = evidence.clustersUnchanged;
  const hasLasted = list !== null && list.to - list.from >= dropMs;
  const hasSeveral = new Set(evidence.nodes.flatMap((node) => outsideAddressOf(node) ?? [])).size > 1;
  return hasLasted && !hasSeveral && !shareOneAddress(ownCluster(evidence)?.clients ?? []) ? 'foreign' : 'unconfirmed';
};

/** Its corosync is new, or its device does not run yet, so it may be about to join the others. */
const isStarting = ({ device, unchanged, isCorosyncNew }: NodeEvidence): boolean =>
  isCorosyncNew || (device.kind === 'down' && unchanged !== null && unchanged.to - unchanged.from < JOIN_MS);

/** The node itself decides. If it does not tell, the members of its cluster do. */
const originAtNewAddress = (evidence: Evidence, node: NodeEvidence, dropMs: number): Origin => {
  const says = saysConnected(node);
  if (says !== null) return wasAskedAfter(evidence, node) ? (says ? 'own' : 'foreign') : 'unconfirmed';
  const hasLeft = hasLeftItsAddress(node);
  if (isSeenVoting(evidence, node)) return hasLeft ? 'renumbered' : 'unconfirmed';
  const witnesses = evidence.nodes.filter(({ quorum }) => quorum.kind === 'known');
  // The others may just be cut off from it, so only their own clients show the address of the site.
  const isOnlyClient = ownCluster(evidence)?.clients.length === 1;
  if ((witnesses.length === 0 || isOnlyClient) && isBehindRouter(node)) return originWithoutWitness(evidence, dropMs);
  const waitMs = isBehindRouter(node) ? dropMs : JOIN_MS;
  const canTell = (witness: NodeEvidence): boolean => !isStarting(witness) && wasAskedAfter(evidence, witness, waitMs);
  if (witnesses.length > 0 && !witnesses.some(canTell)) return 'unconfirmed';
  return hasLeft ? 'renumbered-or-foreign' : 'foreign';
};

/** Behind an address translation, all clients show their certificates, and usually come from one address. */
const originOf = (evidence: Evidence, node: NodeEvidence, client: QnetdClient): Origin => {
  const clients = ownCluster(evidence)?.clients ?? [];
  if (shareOneAddress(clients) && clients.length > 1) return 'own';
  if (!clients.every(isVerified) || clientsOf(evidence, node).length > 1) return 'foreign';
  const dropMs = HEARTBEATS_TO_DROP * Math.max(...clients.map(({ heartbeatMs }) => heartbeatMs));
  const isAtLastAddress = plainAddress(client.address) === outsideAddressOf(node);
  // The site may have a new address, unless another node has been connected from the old one since this one was not.
  const isWitness = (other: NodeEvidence): boolean =>
    saysConnected(other) === true && (other.unchanged?.to ?? 0) >= (node.unchanged?.from ?? 0);
  const mayBeAtSite =
    isAtLastAddress || (isBehindRouter(node) && (clients.length === 1 || !evidence.nodes.some(isWitness)));
  if (mayBeAtSite && saysConnected(node) === false) return originWhileUnconnected(evidence, node, dropMs);
  return isAtLastAddress ? 'own' : originAtNewAddress(evidence, node, dropMs);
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
  if (origin !== 'own')
    return voteWarning('client_at_new_address', about(node), { address, isConfirmed: origin === 'renumbered' });
  if (before !== null && before !== address) return voteInfo('site_address_changed', about(node), { address, before });
  // A node that needs a route is expected to be behind a router.
  return node.isRouted ? null : voteInfo('client_from_elsewhere', about(node), { addresses });
};

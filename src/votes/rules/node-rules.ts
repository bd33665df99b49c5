import type { QuorumFlag } from '../../corosync/tools/quorumtool.ts';
import { valueOf } from './evidence.ts';
import { countsDeviceVotes, isConnected, opinionOf, ownRow, rowVote } from './opinion.ts';
import { about, expectedQuorum, ifForeign, withObstacle, type NodeRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** The three quorum values that a node prints agree. */
export const isSettled: NodeRule = (_evidence, node) => {
  const status = valueOf(node.quorum);
  return status && opinionOf(status) === 'unclear'
    ? voteWarning('quorum_in_transition', about(node), {
        quorate: status.quorate,
        activityBlocked: status.activityBlocked,
        flags: status.flags,
      })
    : null;
};

/** The node is not inquorate while another one is quorate. */
export const sharesTheQuorum: NodeRule = ({ reference }, node) => {
  const status = valueOf(node.quorum);
  const cutOff = status && reference && opinionOf(status) === 'inquorate' && opinionOf(reference) === 'quorate';
  return cutOff
    ? voteError('node_inquorate', about(node), {
        totalVotes: status.totalVotes,
        quorum: status.quorum,
        quorateNodeId: reference.nodeId,
      })
    : null;
};

/**
 * The printed quorum matches the registered cluster. Expected votes are not checked: they drop after a reload on a degraded cluster and
 * rise again (measured on Debian 12), and only the quorum matters.
 */
export const hasTheQuorumOfItsShape: NodeRule = (evidence, node) => {
  const status = valueOf(node.quorum);
  const expected = expectedQuorum(evidence);
  return status && status.quorum !== expected
    ? voteWarning('quorum_differs', about(node), { seen: status.quorum, expected })
    : null;
};

const INCOMPATIBLE: readonly QuorumFlag[] = ['2Node', 'LastManStanding', 'AutoTieBreaker', 'AllowDownscale'];

/** No option is set that votequorum does not allow together with a device (corosync, `exec/votequorum.c:votequorum_readconfig`). */
export const hasNoIncompatibleOption: NodeRule = ({ inventory }, node) => {
  const found = valueOf(node.quorum)?.flags.filter((flag) => INCOMPATIBLE.includes(flag)) ?? [];
  if (inventory.device === null || found.length === 0) return null;
  return voteWarning('quorum_option_conflicts', about(node), { flags: found });
};

/** corosync would outlive the next change of the membership (invariant 52). */
export const canStoreItsState: NodeRule = (_evidence, node) =>
  node.stateFault ? voteError('state_not_writable', about(node), node.stateFault) : null;

/** Without pve-cluster, the node counts the vote but can start no guest, and root cannot log in. */
export const pveClusterRuns: NodeRule = (_evidence, node) =>
  node.isPveClusterStopped ? voteError('pve_cluster_stopped', about(node), { inVoteState: true }) : null;

/** The running configuration of the node still contains the device. */
export const deviceIsConfigured: NodeRule = (_evidence, node) =>
  node.lacksItsDevice ? voteError('device_not_configured', about(node), withObstacle(node)) : null;

/** The node's own row shows a device that is registered, alive and voting, and its votes are really counted. */
export const castsTheVote: NodeRule = ({ inventory }, node) => {
  const { device } = inventory;
  const status = valueOf(node.quorum);
  const row = status && ownRow(status);
  if (device === null || !status) return null;
  if (!row || rowVote(row) === 'not-registered') {
    return voteError('device_not_registered', about(node), {
      ...ifForeign(inventory),
      ...withObstacle(node),
      ...node.wait,
    });
  }
  if (row.device !== null && row.device !== 'not-registered' && !row.device.alive) {
    return voteError('device_not_alive', about(node));
  }
  return countsDeviceVotes(status, device)
    ? null
    : voteError('vote_not_cast', about(node), {
        totalVotes: status.totalVotes,
        deviceVotes: status.device?.votes ?? 0,
        expectedDeviceVotes: device.votes,
      });
};

/** The device daemon is connected to qnetd. If qnetd refuses its certificate, it stays "Connecting" forever while its unit is active. */
export const deviceIsConnected: NodeRule = ({ inventory }, node) => {
  const daemon = valueOf(node.device);
  return inventory.device !== null && daemon && !isConnected(daemon)
    ? voteError('device_not_connected', about(node), {
        state: daemon.net.state,
        host: daemon.net.host,
        port: daemon.net.port,
        ...withObstacle(node),
        ...(node.lastAttempt && { reason: node.lastAttempt }),
      })
    : null;
};

/** The connection is encrypted, and the node has sent its certificate. */
export const deviceUsesTls: NodeRule = ({ inventory }, node) => {
  const daemon = valueOf(node.device);
  const tls = daemon?.net.tlsActive;
  return inventory.device !== null && daemon && isConnected(daemon) && !(tls?.active && tls.certificateSent)
    ? voteWarning('device_without_tls', about(node))
    : null;
};

/** The daemon uses the algorithm with which the cluster was onboarded. */
export const deviceIsAsExpected: NodeRule = ({ inventory: { device } }, node) => {
  const daemon = valueOf(node.device);
  return device !== null && daemon && daemon.net.algorithm !== device.algorithm
    ? voteWarning('device_differs', about(node), { seen: daemon.net.algorithm, expected: device.algorithm })
    : null;
};

import type { Finding } from '../../kernel/finding.ts';
import { valueOf, type Evidence, type NodeEvidence } from './evidence.ts';
import { ifOthersDialElsewhere } from './other-qnetd.ts';
import { repairOf, about, ifForeign, ownCluster, withObstacle, type ClusterRule, type NodeRule } from './rule.ts';
import { voteError, voteInfo, voteWarning, type VoteFinding, type VoteFindingCode } from './vote-finding.ts';

/** These only mean that a view is missing, expired or unreadable. They prove nothing about the cluster. */
const MISSING_VIEW_CODES: readonly VoteFindingCode[] = [
  'arbiter_not_read',
  'arbiter_view_stale',
  'arbiter_unreadable',
  'node_not_read',
  'node_view_stale',
  'node_unreachable',
  'node_unreadable',
  'qdevice_unreadable',
  'client_unconfirmed',
];

/** Whether a finding only concerns a missing view. If the node or daemon has really failed, the views of the others lead to further findings. */
export const isMissingView = ({ code }: Finding): boolean => MISSING_VIEW_CODES.some((one) => one === code);

const ARBITER = 'arbiter';

/**
 * Reports an unreadable arbiter to every customer. The output itself may contain a line about another customer's cluster, so only the
 * findings of the instance contain it.
 */
export const arbiterUnreadable = ({ code: reason }: Pick<Finding, 'code'>): VoteFinding =>
  voteWarning('arbiter_unreadable', ARBITER, { reason });

/** The error of a qnetd that is down because it fails to start. */
export const startFailureIn = ({ params: { failure } }: Finding): { readonly failure?: string } =>
  typeof failure === 'string' ? { failure } : {};

/** Adds the command that starts qnetd. It may have been disabled too. */
export const withStartAdvice = <Found extends Finding>(finding: Found, unit: string | undefined): Found =>
  unit === undefined || startFailureIn(finding).failure
    ? finding
    : { ...finding, message: `${finding.message} Run "systemctl enable --now ${unit}" on the arbiter.` };

const because = ({ code, message }: Finding) => ({ reason: code, detail: message });

/** What the tunnel server has seen of a node whose tunnel is absent. */
const failedCalls = ({ params: { calls } }: Finding) => (typeof calls === 'string' ? { calls } : {});

/** The other members know whether a node that cannot be read has a device. */
const ifDeviceStopped = ({ nodes }: Evidence, { nodeId }: NodeEvidence): { readonly isDeviceStopped?: true } => {
  const rows = nodes.flatMap(({ quorum }) => valueOf(quorum)?.members ?? []).filter((row) => row.nodeId === nodeId);
  return rows.length > 0 && rows.every(({ device }) => device === 'not-registered') ? { isDeviceStopped: true } : {};
};

/** There is a fresh, readable view of the arbiter. Only for clusters with a device. */
export const arbiterAnswers: ClusterRule = ({ clusters, inventory, unrecordedQnetd }) => {
  if (inventory.device === null || unrecordedQnetd) return null;
  switch (clusters.kind) {
    case 'known':
      return null;
    case 'never':
    case 'foreign':
      return voteWarning('arbiter_not_read', ARBITER, { isForeign: Boolean(inventory.isForeign) });
    case 'stale':
      return voteWarning('arbiter_view_stale', ARBITER, { ageMs: clusters.ageMs });
    case 'unreachable':
    case 'unreadable':
      return arbiterUnreadable(clusters.finding);
    case 'down': {
      const params = { reason: clusters.finding.code, ...startFailureIn(clusters.finding) };
      return withStartAdvice(voteError('qnetd_down', ARBITER, params), inventory.unit);
    }
  }
};

/** qnetd refuses clients without TLS. This is not a fault of the cluster, so it is only information. */
export const arbiterRequiresTls: ClusterRule = (evidence) =>
  evidence.acceptsPlaintext && ownCluster(evidence) !== null ? voteInfo('arbiter_accepts_plaintext', ARBITER) : null;

/** There is a fresh, readable quorum view of the node, and it comes from the right machine. */
export const nodeAnswers: NodeRule = (evidence, node) => {
  const { inventory } = evidence;
  // Such a corosync may be running just now, between two exits.
  if (node.versionExit) {
    const detail = { ...node.versionExit, command: repairOf(inventory).repairCommand };
    return voteError('corosync_down', about(node), { reason: 'config_outdated', detail });
  }
  switch (node.quorum.kind) {
    case 'known':
      return null;
    case 'never':
      return voteWarning('node_not_read', about(node));
    case 'stale':
      return voteWarning('node_view_stale', about(node), { ageMs: node.quorum.ageMs });
    case 'unreachable':
      return voteWarning('node_unreachable', about(node), {
        ...because(node.quorum.finding),
        ...failedCalls(node.quorum.finding),
        ...(inventory.device && ifDeviceStopped(evidence, node)),
      });
    case 'unreadable':
      return voteWarning('node_unreadable', about(node), because(node.quorum.finding));
    case 'foreign':
      return voteError('node_is_another', about(node), { found: node.quorum.found, cluster: inventory.clusterName });
    case 'down':
      return voteError('corosync_down', about(node), {
        reason: node.quorum.finding.code,
        hasDevice: Boolean(inventory.device),
        ...withObstacle(node),
      });
  }
};

/** The device daemon of the node answers. Only for clusters with a device, and for nodes that were read. */
export const deviceDaemonAnswers: NodeRule = (evidence, node) => {
  const { inventory } = evidence;
  if (inventory.device === null || node.quorum.kind !== 'known') return null;
  if (node.device.kind === 'down') {
    return voteError('qdevice_down', about(node), {
      reason: node.device.finding.code,
      ...ifForeign(inventory),
      ...ifOthersDialElsewhere(evidence),
      ...withObstacle(node),
      ...node.wait,
    });
  }
  if (node.device.kind !== 'unreadable') return null;
  // A device that qnetd has refused does not answer while it waits for its next attempt.
  const refusal = node.lastAttempt === 'handshake_failed' && { reason: node.lastAttempt };
  return voteWarning('qdevice_unreadable', about(node), {
    ...because(node.device.finding),
    ...refusal,
    ...withObstacle(node),
  });
};

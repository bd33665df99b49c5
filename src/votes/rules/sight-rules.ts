import { describeVersionExit } from '../../corosync/tools/version-exit.ts';
import { capitalised } from '../../kernel/capitalised.ts';
import type { Finding } from '../../kernel/finding.ts';
import { repairOf } from './repair.ts';
import { ownCluster, called, START_DEVICE, type ClusterRule, type NodeRule } from './rule.ts';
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
];

/** Whether a finding only concerns a missing view. If the node or daemon has really failed, the views of the others lead to further findings. */
export const isMissingView = ({ code }: Finding): boolean => MISSING_VIEW_CODES.some((one) => one === code);

const ARBITER = 'arbiter';
const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

/**
 * Reports an unreadable arbiter to every customer. The output itself may contain a line about another customer's cluster, so only the
 * findings of the instance contain it.
 */
export const arbiterUnreadable = ({ code: reason }: Pick<Finding, 'code'>): VoteFinding =>
  voteWarning('arbiter_unreadable', ARBITER, { reason });

/** Adds the command that starts qnetd. It may have been disabled too. */
export const withStartAdvice = <Found extends Finding>(finding: Found, unit: string | undefined): Found =>
  unit === undefined
    ? finding
    : { ...finding, message: `${finding.message} Run "systemctl enable --now ${unit}" on the arbiter.` };

/** There is a fresh, readable view of the arbiter. Only for clusters with a device. */
export const arbiterIsSeen: ClusterRule = ({ clusters, inventory, formerQnetd }) => {
  if (inventory.device === null || formerQnetd) return null;
  switch (clusters.kind) {
    case 'seen':
      return null;
    case 'never':
    case 'foreign':
      return voteWarning(
        'arbiter_not_read',
        ARBITER,
        inventory.isForeign
          ? 'The stock qnetd on the registered arbiter has not confirmed the vote. The device may use another host. Run "umpire reconcile" to give the cluster the vote of this arbiter.'
          : 'The arbiter has not been read yet, so it does not confirm the vote. Check that the service can reach the arbiter over SSH.',
      );
    case 'stale':
      return voteWarning(
        'arbiter_view_stale',
        ARBITER,
        `The arbiter was last read ${seconds(clusters.ageMs)} ago, so its view has expired. Check that the service can reach the arbiter over SSH.`,
        { ageMs: clusters.ageMs },
      );
    case 'unreachable':
    case 'unreadable':
      return arbiterUnreadable(clusters.finding);
    case 'down':
      return withStartAdvice(
        voteError(
          'qnetd_down',
          ARBITER,
          'corosync-qnetd is not running on the arbiter, so no cluster gets its vote. Start it; the nodes need no restart.',
          { reason: clusters.finding.code },
        ),
        inventory.unit,
      );
  }
};

export const ACCEPTS_PLAINTEXT =
  'qnetd accepts clients without TLS and without a certificate, under any cluster name. Run it with "-s req".';

/** qnetd refuses clients without TLS. This is not a fault of the cluster, so it is only information. */
export const arbiterRequiresTls: ClusterRule = (world) =>
  world.acceptsPlaintext && ownCluster(world) !== null
    ? voteInfo('arbiter_accepts_plaintext', ARBITER, ACCEPTS_PLAINTEXT)
    : null;

/** There is a fresh, readable quorum view of the node, and it comes from the right machine. */
export const nodeIsSeen: NodeRule = ({ inventory }, node) => {
  const name = capitalised(called(node));
  // Such a corosync may be running just now, between two exits.
  if (node.versionExit) {
    const advice = `Run "${repairOf(inventory).command}", which gives the node the current file and starts corosync.`;
    const message = `${describeVersionExit(called(node), node.versionExit)} ${advice}`;
    return voteError('corosync_down', node.address, message, { reason: 'config_outdated' });
  }
  switch (node.quorum.kind) {
    case 'seen':
      return null;
    case 'never':
      return voteWarning(
        'node_not_read',
        node.address,
        `${name} has not been read yet. Check that the service can reach it over SSH.`,
      );
    case 'stale':
      return voteWarning(
        'node_view_stale',
        node.address,
        `${name} was last read ${seconds(node.quorum.ageMs)} ago, so its view has expired. Check that the service can reach it over SSH.`,
        { ageMs: node.quorum.ageMs },
      );
    case 'unreachable':
      return voteWarning(
        'node_unreachable',
        node.address,
        `${name} cannot be reached: ${node.quorum.finding.message} Check the node and the network to it. If it was reinstalled or has a new address, run "umpire reconcile".`,
        { reason: node.quorum.finding.code },
      );
    case 'unreadable':
      return voteWarning(
        'node_unreadable',
        node.address,
        `${name} was reached, but its quorum state could not be read, so it is unknown: ${node.quorum.finding.message}`,
        { reason: node.quorum.finding.code },
      );
    case 'foreign':
      return voteError(
        'node_is_another',
        node.address,
        `A different machine answers at the address of ${called(node)} of cluster ${inventory.clusterName}: it reports ${node.quorum.found}. Its view is ignored. The node was replaced or renumbered, or the cluster was renamed. Run "umpire reconcile".`,
        { found: node.quorum.found },
      );
    case 'down':
      return voteError(
        'corosync_down',
        node.address,
        `Neither corosync nor corosync-qdevice answers on ${called(node)}. Run "systemctl start corosync${inventory.device ? ' corosync-qdevice' : ''}" there. If the node has left the cluster, run "umpire reconcile" instead.`,
        { reason: node.quorum.finding.code },
      );
  }
};

/** The device daemon of the node answers. Only for clusters with a device, and for nodes that were read. */
export const deviceDaemonIsSeen: NodeRule = ({ inventory }, node) => {
  if (inventory.device === null || node.quorum.kind !== 'seen') return null;
  if (node.device.kind === 'down') {
    return voteError(
      'qdevice_down',
      node.address,
      `corosync-qdevice is not running on ${called(node)}, so the node gets no vote from the arbiter. ${START_DEVICE}`,
      { reason: node.device.finding.code },
    );
  }
  return node.device.kind === 'unreadable'
    ? voteWarning(
        'qdevice_unreadable',
        node.address,
        `The output of corosync-qdevice-tool on ${called(node)} could not be read, so the state of the device is unknown: ${node.device.finding.message}`,
        { reason: node.device.finding.code },
      )
    : null;
};

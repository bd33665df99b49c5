import { isGateFailure } from '../../kernel/findings/ssh.ts';
import { ARM_HA } from '../../kernel/findings/watchdogs.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { opinionOf } from './opinion.ts';
import { clientsOf, type ClusterRule } from './rule.ts';
import { voteError, voteInfo } from './vote-finding.ts';

export const isQuorate = ({ quorum }: NodeEvidence): boolean => {
  const status = valueOf(quorum);
  return status !== null && opinionOf(status) === 'quorate';
};

/** Without pve-cluster, a node refuses root's key, and is offline for Proxmox VE. Its sshd, its corosync or its device still answers. */
const showsLife = (evidence: Evidence, node: NodeEvidence): boolean => {
  const { quorum, nodeId } = node;
  const reason = quorum.kind === 'unreachable' ? quorum.finding.code : '';
  return (
    ['known', 'down', 'unreadable'].includes(quorum.kind) ||
    reason === 'ssh_authentication_failed' ||
    isGateFailure(reason) ||
    clientsOf(evidence, node).length > 0 ||
    (evidence.reference?.members ?? []).some((member) => member.nodeId === nodeId)
  );
};

/** Without quorum, a node's copy of HA's status is out of date, and cannot be changed. */
const reporterIn = ({ nodes }: Evidence): NodeEvidence | undefined =>
  nodes.find((node) => node.haPause && isQuorate(node));

/**
 * HA forgets the state of a guest that it ignores. Once it manages the guest again, it fences its node and recovers it as usual. Unlike
 * `ha-manager remove`, this keeps the guest's settings and rules.
 */
const recoveryOf = (guests: readonly string[]): string =>
  [
    `guests='${guests.join(' ')}'`,
    'for g in $guests; do ha-manager set $g --state ignored; done',
    'for g in $guests; do while grep -qw $g /etc/pve/ha/manager_status; do sleep 1; done; ha-manager set $g --state started; done',
  ].join('; ');

/** HA has frozen no guest of a node that is away (invariant 37). */
export const hasNoFrozenGuests: ClusterRule = (evidence) => {
  const reporter = reporterIn(evidence);
  if (!reporter?.haPause?.frozenGuests.length) return null;
  const { frozenGuests, isDisarmed } = reporter.haPause;
  const guests = frozenGuests.map(({ id }) => id);
  const nodes = [...new Set(frozenGuests.map(({ node }) => node))];
  // Such a node has released its watchdog, so its guests may still run, and would then run twice (invariant 40).
  const isRunning = evidence.nodes.some((node) => nodes.includes(node.name) && showsLife(evidence, node));
  const command = `${isDisarmed ? `${ARM_HA}; ` : ''}${recoveryOf(guests)}`;
  return voteError('guests_frozen', evidence.inventory.clusterName, {
    guests,
    nodes,
    ...(!isRunning && { command, host: reporter.name }),
  });
};

/** Only for information, because a job or an administrator may do this for a while. The alert waits. */
export const haIsArmed: ClusterRule = (evidence) => {
  const reporter = reporterIn(evidence);
  if (!reporter?.haPause?.isDisarmed) return null;
  return voteInfo('ha_disarmed', evidence.inventory.clusterName, { command: ARM_HA, host: reporter.name });
};

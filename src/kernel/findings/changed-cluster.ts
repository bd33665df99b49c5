import { commandInParams } from './actions.ts';
import { messageByReason, quoteScript, fromScript, type Declarations, type Detail } from './declaration.ts';
import { changePlanned } from './planned-changes.ts';

/** The `config_version` of a node whose corosync has exited, and that of the members. */
export interface Versions {
  readonly own: string;
  readonly members: string;
}

/** What has happened, as the first sentence of a finding. */
export const describeVersionExit = (node: string, { own, members }: Versions): string =>
  `corosync on ${node} has exited because it has version ${own} of corosync.conf, and the cluster runs version ${members}.`;

const ONLY_THE_PLAN = 'Nothing to do: this only says what the job will do, or why it has nothing to change.';

const LOGIN_FAILED =
  'The findings before this one say why a login failed. If a node has a new SSH address, give it with `--address`.';

const RESTART = 'systemctl stop corosync-qdevice && systemctl restart corosync';

/** What comes next in a rename, given the first node that still runs under the old name. */
const RENAME_STEPS = {
  'restart-each': () => 'Restart corosync there, one node at a time',
  'restart-last': () => `When this job is done, run "${RESTART}" there`,
  'restart-first': (node: string) => `Run "${RESTART}" on ${node}`,
  'revert-name': () => 'Write the running name back into the file, reload it',
  offboard: () => 'Run "umpire offboard", restart corosync there, one node at a time',
};

export type RenameStep = keyof typeof RENAME_STEPS;

interface Rename {
  readonly addresses: readonly string[];
  readonly name: string;
  readonly runningName: string;
  readonly next: RenameStep;
}

export const CHANGED_CLUSTER = {
  change_planned: {
    message: changePlanned,
    remedy: ONLY_THE_PLAN,
  },
  nothing_to_do: {
    message: (subject: string) => `"${subject}" has the device that it should have, and its records are right.`,
    remedy: ONLY_THE_PLAN,
  },
  device_already_removed: {
    message: (subject: string) =>
      `Another tool has removed the device of "${subject}". This job revokes its certificates and deletes what is left of it.`,
    remedy: ONLY_THE_PLAN,
  },
  config_outdated: {
    message: (subject: string, params: Versions) =>
      `${describeVersionExit(subject, params)} Run "umpire reconcile", or retry the job that is frozen. Either gives the node the current file and starts corosync.`,
    remedy:
      'The node missed a change of `corosync.conf`, and its corosync exits at every start. Run `umpire reconcile`, or `umpire retry` if a job is frozen: both bring it back. The vote reports this as `corosync_down`.',
    see: ['how-to/nodes.md#a-node-missed-a-change'],
  },
  node_rejoins: {
    message: (subject: string, params: Versions) =>
      `${describeVersionExit(subject, params)} This job only brings the node back. If the vote is not ok afterwards, run "umpire reconcile" again.`,
    remedy: 'The job only brings that node back. Run another one if the vote is not `ok` afterwards.',
  },
  config_reverted: {
    message: (_subject: string, { nodes }: { nodes: readonly string[] }) =>
      `corosync.conf on ${nodes.join(', ')} has been replaced by a file without the device that corosync runs. This job only writes the device and the version back, and reloads nothing. If a tool such as Ansible did that, correct its template, or it will happen again.`,
    remedy:
      'Make the tool leave `corosync.conf` alone, or give its template the device and the version of the repaired file.',
    see: ['how-to/nodes.md#a-tool-manages-corosyncconf'],
  },
  takes_cluster_back: {
    message: (subject: string, { host, port, isConnected }: { host: string; port: number; isConnected: boolean }) =>
      `"${subject}" ${isConnected ? 'gets its vote from' : 'is set to'} the qnetd at ${host}:${port}, which is not the one on record. Reconciling takes the cluster away from it. If another provider or tool is meant to give the vote, run "umpire forget" instead.`,
    remedy:
      'Continue only if Umpire is meant to give the vote. Otherwise run `umpire forget`. A campaign passes over such a cluster: reconcile it by itself.',
    see: ['how-to/nodes.md#another-qnetd-gives-the-vote'],
  },
  node_cannot_rejoin: {
    message: (subject: string, params: Versions & Detail) =>
      `${describeVersionExit(subject, params)} Umpire does not repair that, because ${params.detail}. If the node belongs to this cluster, copy /etc/corosync/corosync.conf to it from a member, and run "systemctl reset-failed; systemctl restart corosync" there.`,
    remedy:
      'Umpire cannot prove that the repair is safe; the message says why. Copy `/etc/corosync/corosync.conf` from a member, then run `systemctl reset-failed; systemctl restart corosync` on the node. Start `corosync-qdevice` if the cluster has a device.',
  },
  node_absent: {
    message: (subject: string) =>
      `${subject} is in corosync.conf, but is not a member of the cluster. Bring it back. If it is switched off for good, repeat this with "--dead ${subject}".`,
    remedy: 'Bring the node back. If it is switched off for good, name it with `--dead`.',
  },
  dead_node_online: {
    message: (subject: string, { seenBy }: { seenBy: 'cluster' | 'arbiter' }) =>
      seenBy === 'cluster'
        ? `${subject} is listed as dead, but it is a member of the cluster. Remove it from the list.`
        : `${subject} is listed as dead, but it is connected to the arbiter. Switch it off, and try again after 15 seconds.`,
    remedy: 'Take the node out of `--dead`, or switch it off and wait 15 s for qnetd to notice.',
  },
  node_not_found: {
    message: (subject: string) =>
      `${subject} is a member of the cluster, but Umpire could not log in to it. If it has an SSH address that is neither on record nor in corosync.conf, repeat the request with that address in "addresses", or with --address.`,
    remedy: LOGIN_FAILED,
  },
  cluster_not_found: {
    message: (subject: string) =>
      `No node of "${subject}" could tell what the cluster looks like. If all its SSH addresses have changed, repeat the request with one of them in "addresses", or with --address.`,
    remedy: LOGIN_FAILED,
  },
  credential_not_own: {
    message: (subject: string) =>
      `The nodes are reached with an SSH credential of the provider, so only the provider can confirm the host key of ${subject}.`,
    remedy:
      "Only the provider can confirm the host key of a node that uses the provider's SSH credential. Ask the provider to confirm it or to run the job.",
  },
  awaiting_replacement: {
    message: (subject: string) =>
      `${subject} is the only node left, and its quorum depends on the device, so nothing is changed on it. Take the dead node out of corosync.conf before you add the new one (pvecm delnode, then pvecm add): with three nodes listed, it would lose quorum. Then run "umpire reconcile" again, or "umpire invite --cluster" if the nodes have tunnels.`,
    remedy: 'Remove the dead node, add the new one, and run another job.',
    see: ['how-to/nodes.md#a-node-is-dead'],
  },
  node_left: {
    message: (subject: string, _params: { command: string }) =>
      `${subject} is no longer a node, and nothing was done on it. If it belongs to another cluster, leave it as it is. Otherwise it must not start corosync with its old file.`,
    remedy: 'Unless it belongs to another cluster, keep corosync on that machine from starting with its old file.',
    action: commandInParams,
  },
  device_provisional: {
    message: (_subject: string, { nodeCount }: { nodeCount: number }) =>
      `ffsplit does not suit ${nodeCount} nodes, and is used only while the node list changes. Run "umpire reconcile" again when that is over.`,
    remedy: 'Run `umpire reconcile` again when the nodes have changed.',
  },
  rename_pending: {
    message: (subject: string, { addresses, name, runningName, next }: Rename) =>
      `corosync.conf names the cluster "${name}", but corosync on ${addresses.join(', ')} still runs as "${runningName}". ${RENAME_STEPS[next](subject)}, then run "umpire reconcile" again.`,
    remedy:
      'Finish the renaming until corosync runs under the new name on every node. Then run `umpire reconcile` again.',
    see: ['how-to/nodes.md#rename-a-cluster'],
  },
  hand_over_too_slow: {
    script: quoteScript,
    message: (subject: string, { seconds }: { seconds: number }) =>
      `${subject} did not confirm within ${seconds} seconds that its device has ended. Check whether it is up and not overloaded, then try again.`,
    remedy:
      'The node was too slow to replace its device without losing the vote, so the hand-over was given up. Check that the node is up and not overloaded, then try again.',
    see: ['explanation/safety.md#the-hand-over'],
  },
  hand_over_superseded: {
    message: (subject: string) =>
      `Someone else keeps giving orders to the devices of ${subject} with umpire-device. Let them finish, then try again.`,
    remedy: 'Someone is finishing the hand-over by hand. Let them finish, then try again.',
    see: ['how-to/jobs.md#finish-a-hand-over-without-umpire'],
  },
  hand_over_not_stored: fromScript('Free some space in `/etc` and `/usr/local` on that node, then try again.'),
  support_not_installed: {
    script: quoteScript,
    remedy:
      'Free some space in `/etc` and `/usr/local` on that node, or read `journalctl -u umpire-supervisor` there. Then try again.',
    see: ['explanation/last-node.md#support-files'],
  },
  previous_qnetd_away: {
    message: (subject: string, { host, port }: { host: string; port: number }) =>
      `The previous qnetd (${host}, port ${port}) does not answer, so "${subject}" stays with the new one. Start the previous one again, or give this job up and run: umpire reconcile ${subject}.`,
    remedy:
      'The job cannot go back, because the qnetd that the cluster had before does not answer. The cluster keeps its vote at the new one. Start the previous qnetd and retry the job, or give the job up and run `umpire reconcile`.',
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  device_timeout_too_short: {
    message: (subject: string, { timeoutMs }: { timeoutMs: number }) =>
      `The device on ${subject} has a timeout of ${timeoutMs} ms, too short to replace it without losing its vote. Remove quorum.device.timeout from corosync.conf, reload it, and restart corosync-qdevice on one node after the other.`,
    remedy: 'Remove `quorum.device.timeout`, reload, and restart corosync-qdevice on one node after the other.',
  },
  stock_qnetd_stops: {
    message: (subject: string) =>
      `Umpire stops and disables Debian's own corosync-qnetd on "${subject}", unless a cluster is connected to it or has a certificate from it.`,
    remedy: 'Nothing to do. By default, that qnetd is open to everybody and needs no TLS.',
  },
  stock_qnetd_kept: {
    message: messageByReason({
      'in-use':
        'The stock qnetd has other clients, or has certified clusters that are not adopted yet. It is stopped when its last cluster is adopted.',
      failed: (_subject, { detail }: Detail) => `The stock qnetd and the key of its CA stay on the arbiter. ${detail}`,
    }),
    remedy:
      'Adopt its other clusters: `ls /etc/corosync/qnetd/nssdb/cluster-*.crt` on the arbiter lists all that it has certified. If none of the others exists any more, run `systemctl disable --now corosync-qnetd` and delete `/etc/corosync/qnetd/nssdb`.',
  },
} satisfies Declarations;

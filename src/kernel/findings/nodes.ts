import { unlessDeviceIsNeeded } from '../guarded-commands.ts';
import { capitalised } from '../capitalised.ts';
import { onCluster, onNode, reconcile } from './actions.ts';
import { quoteScript, fromScript, type Declarations } from './declaration.ts';
import { describeInFile, type InFile } from './in-file.ts';
import {
  configNotRunning,
  configUnreadable,
  corosyncDown,
  foreignDatabase,
  membershipNotTested,
  notOnboarded,
} from './node-obstacles.ts';
import { describeDaemonHung, type FromTool } from './tool-failures.ts';

export const NODES = {
  already_onboarded: {
    message: (subject: string) => `"${subject}" is already onboarded.`,
    remedy:
      'Nothing to do: the cluster has its device. `umpire verify` checks its vote, and `umpire reconcile` repairs it.',
  },
  not_onboarded: {
    message: notOnboarded,
    remedy: 'This needs a cluster that is onboarded. Run `umpire onboard` first.',
    action: onCluster('onboard'),
  },
  corosync_down: {
    message: corosyncDown,
    remedy:
      'Start corosync on that node and wait until all nodes are back. If the cluster has a device, start `corosync-qdevice` afterwards, unless it has started by itself.',
  },
  corosync_hung: {
    script: quoteScript,
    message: (subject: string, { detail }: Partial<FromTool> = {}) =>
      detail
        ? describeDaemonHung(detail)
        : `corosync on ${subject} runs but does not answer. Check its journal. Restart it only if the other nodes are quorate without it: run "systemctl kill -s KILL corosync; systemctl restart corosync" there.`,
    remedy:
      'corosync runs but does not answer, and the other nodes have given it up. See `journalctl -u corosync`. Restart it only if the other nodes are quorate without it: `systemctl kill -s KILL corosync; systemctl restart corosync`. A plain restart waits for the hung daemon.',
    action: onNode('journalctl -u corosync'),
  },
  not_quorate: {
    message: (subject: string) => `${subject} is not quorate. Bring the other nodes back first.`,
    remedy:
      'Start the nodes that are off, or repair the network between the nodes, until `corosync-quorumtool -s` shows quorum. Then try again.',
  },
  wait_for_all_pending: {
    message: (subject: string) =>
      `${subject} waits until it has seen all nodes at the same time (wait_for_all). Start the nodes that are away.`,
    remedy: 'After a full stop, corosync waits until it has seen every node once. Start the missing nodes.',
  },
  qdevice_hung: {
    message: (subject: string, { detail }: Partial<FromTool> = {}) =>
      detail
        ? describeDaemonHung(detail)
        : `corosync-qdevice on ${subject} runs but does not answer. Run "umpire reconcile", which restarts it.`,
    remedy:
      'corosync-qdevice runs but does not answer. See `journalctl -u corosync-qdevice`, and run `systemctl restart corosync-qdevice` while all nodes are online.',
    action: onNode(unlessDeviceIsNeeded('systemctl restart corosync-qdevice')),
  },
  membership_differs: {
    script: quoteScript,
    message: (subject: string, { members, registered }: { members: number; registered: number }) =>
      members < registered
        ? `${subject} sees ${members} of ${registered} nodes. Bring all nodes online first. If one has left or is permanently dead, run "umpire reconcile".`
        : `${subject} sees ${members} nodes, but ${registered} are registered. Run "umpire reconcile", which takes the nodes from the cluster.`,
    remedy: 'Bring all nodes online. If nodes have joined, left or died, run `umpire reconcile`.',
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  not_one_cluster: {
    message: (_subject: string, { addresses: [member, other] }: { addresses: readonly [string, string] }) =>
      `${member} and ${other} are not in one running cluster: what ${member} sends to the ring addresses of its members does not arrive at ${other}. One of them may belong to another customer, so leave both as they are. Find out which one is wrong, and run "umpire reconcile" with the SSH address of the right node in --address.`,
    remedy:
      "Change nothing on these hosts: one of them may belong to another customer. Find out which record is wrong, and run `umpire reconcile` with `--address` and `--host-keys` of the right node. If they are one cluster after all, a firewall between them admits corosync's port only from certain source ports: admit any.",
    see: ['explanation/safety.md#the-right-hosts'],
  },
  membership_not_tested: {
    message: membershipNotTested,
    remedy:
      'Install `perl-base` on the node. In a container, give it the capability `CAP_NET_RAW`. If corosync did not list its members, see `journalctl -u corosync`.',
  },
  views_differ: {
    message: () => 'The nodes disagree on who is a member. Wait until the cluster has settled.',
    remedy:
      'Wait some seconds and try again. If it persists, check the network between the nodes: `corosync-cfgtool -s`.',
    action: onNode('corosync-cfgtool -s'),
  },
  configs_differ: {
    message: (_subject: string, { duringJob }: { duringJob: boolean }) =>
      duringJob
        ? 'corosync.conf is no longer the same on all nodes, or cannot be read on one. Check who changed it, and make it the same everywhere.'
        : 'corosync.conf differs between the nodes. Make the files identical first, byte for byte.',
    remedy: 'Make `corosync.conf` the same on all nodes, byte for byte. Then run `corosync-cfgtool -R` on one of them.',
  },
  versions_differ: {
    message: (_subject: string, { versions }: { versions: readonly string[] }) =>
      `The nodes run different versions of the configuration: ${versions.join(', ')}. Reload it with corosync-cfgtool -R, and restart corosync on the node that lags behind.`,
    remedy:
      'The nodes run different versions of the configuration. Compare `corosync-cmapctl -g totem.config_version` on each, fix it, then try again.',
  },
  config_not_running: {
    script: quoteScript,
    message: configNotRunning,
    remedy:
      'corosync runs other settings than its file has. Apply the edit or undo it, as the message says. In a job: corosync did not load the new version in time, and the job undoes it.',
  },
  config_unreadable: {
    script: quoteScript,
    message: configUnreadable,
    remedy:
      '`/etc/corosync/corosync.conf`, or the version that corosync runs, cannot be read. Check that the file exists. For `/etc/pve/corosync.conf`, check that `pve-cluster` runs.',
  },
  config_being_edited: {
    script: quoteScript,
    message: (subject: string, { path }: { path: string }) => {
      const advice = path.startsWith('/etc/pve/priv/lock/')
        ? 'Try again when it is gone or two minutes old.'
        : 'Finish or remove it first.';
      return `Someone seems to be editing corosync.conf on ${subject}: ${path} exists. ${advice}`;
    },
    remedy:
      "Somebody has the file open, left a `.new` or swap file, or Proxmox VE's tools have locked it (`/etc/pve/priv/lock/file-corosync_conf`). Finish the edit or remove that file.",
  },
  config_changed: {
    script: quoteScript,
    message: (subject: string) =>
      `Someone else edited corosync.conf on ${subject} during this job. Umpire does not overwrite the edit, so a retry fails until it is reverted. To keep it, give this job up, then reconcile the cluster.`,
    remedy: 'Somebody edited `corosync.conf` during the job, and their edit stays. Talk to them, then try again.',
    see: ['how-to/jobs.md#continue-a-frozen-job'],
  },
  config_restored: {
    script: quoteScript,
    remedy:
      'The node took the change back by itself, because it was not confirmed in time. The job undoes the rest. Find out why it was so slow, then try again.',
    see: ['explanation/safety.md#if-umpire-dies'],
  },
  restore_due: fromScript(
    'The job reached the reload so late that the nodes were about to take the change back. It undoes itself. Try again, with a higher `--option restoreAfterSeconds` if the hosts are that slow.',
  ),
  restore_not_armed: fromScript(
    'The node could not set the timer that would take the change back. Check `systemctl status` and free disk space there. Nothing was reloaded.',
  ),
  device_already_there: {
    message: (subject: string, params: { found: 'running' | 'after-offboarding' } | InFile) => {
      if (!('found' in params))
        return describeInFile(
          params,
          'The cluster already has a quorum device. Run "umpire reconcile", which adopts it.',
        );
      return params.found === 'running'
        ? `corosync-qdevice already runs on ${subject}. Run "umpire reconcile" to adopt that device without losing its vote.`
        : 'The cluster has a device again that was not set up by Umpire. Adopt it with "umpire reconcile", or remove it with the tool that set it up.';
    },
    remedy: 'The cluster has a device from another tool. Run `umpire reconcile`, which adopts it.',
    action: reconcile,
  },
  foreign_nss_database: {
    script: quoteScript,
    message: foreignDatabase,
    remedy: 'Umpire did not create `/etc/corosync/qdevice/net/nssdb`. Run `umpire reconcile`, which replaces it.',
    action: reconcile,
  },
  same_machine: {
    message: (_subject: string, { addresses }: { addresses: readonly string[] }) =>
      `${addresses.join(' and ')} are the same machine, or clones with the same machine id. Register each node once, and give each clone a machine id of its own.`,
    remedy:
      'Two registered addresses lead to one machine, or to clones with the same machine id. Correct the registration, or run `rm -f /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup` on the clone.',
  },
  same_node_id: {
    message: (_subject: string, { addresses, nodeId }: { nodeId: number; addresses: readonly string[] }) =>
      `${addresses.join(' and ')} both report that they are node ${nodeId}. Register each node once, and in its own cluster.`,
    remedy: 'Two nodes report the same node id. Correct `nodelist`, or the registration.',
  },
  pve_cluster_stopped: {
    message: (subject: string, { inVoteState }: { inVoteState?: true } = {}) =>
      inVoteState
        ? `${capitalised(subject)} has no /etc/pve, because pve-cluster is not running. Run "systemctl start pve-cluster" there.`
        : `pve-cluster is not running on ${subject}, so /etc/pve is empty. Run "systemctl start pve-cluster" there.`,
    remedy:
      '`pve-cluster` is not running on that node, so `/etc/pve` is empty. Run `systemctl start pve-cluster` there. If it fails, `journalctl -u pve-cluster` says why.',
    action: onNode('systemctl start pve-cluster'),
  },
  not_pve: {
    message: (subject: string) =>
      `${subject} does not run Proxmox VE, but its cluster is registered as "pve". Run "umpire reconcile", which corrects that.`,
    remedy: 'Registered as `pve`, but there is no `/etc/pve/corosync.conf`. Run `umpire reconcile`.',
    action: reconcile,
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  is_pve: {
    message: (subject: string) =>
      `${subject} runs Proxmox VE, but its cluster is not registered as "pve". Run "umpire reconcile", which corrects that.`,
    remedy: 'It is a Proxmox VE node, but not registered as one. Run `umpire reconcile`.',
    action: reconcile,
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  pve_not_in_step: {
    message: (subject: string) =>
      `/etc/pve/corosync.conf on ${subject} is read-only or differs from the local file. Wait until pmxcfs has synchronised them. It never does if the local file was edited directly: if that one is right, run "cp /etc/corosync/corosync.conf /etc/pve/corosync.conf".`,
    remedy:
      '`/etc/pve/corosync.conf` is read-only or differs from the local file. See `pvecm status` and `systemctl status pve-cluster`.',
  },
} satisfies Declarations;

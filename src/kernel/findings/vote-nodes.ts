import { capitalised } from '../capitalised.ts';
import { onNode, reconcile } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const VOTE_NODES = {
  ...each(['node_not_read', 'node_view_stale'], { remedy: 'The service has no fresh view of the node.' }),
  node_unreachable: {
    remedy:
      'The service cannot log in on the node, and the message says why. If it was reinstalled or has a new address, run `umpire reconcile`.',
    see: ['reference/findings.md#ssh'],
  },
  node_unreadable: {
    remedy: "The node's answer was not understood, or did not come within 3 s. Run `corosync-quorumtool -s` there.",
    action: onNode('corosync-quorumtool -s'),
    see: ['reference/findings.md#tools-that-were-not-understood'],
  },
  agent_silent: {
    remedy: 'The agent on that node has not reported for 150 s. The service still checks the node itself.',
    see: ['agent.md#if-an-agent-is-silent'],
  },
  node_clock_differs: {
    remedy: "That node's clock differs from the service's by more than 30 s. The vote does not depend on it. Use NTP.",
  },
  node_is_another: {
    remedy: 'The node was replaced or renumbered, or the cluster was renamed. Run `umpire reconcile`.',
    action: reconcile,
  },
  quorum_in_transition: {
    message: (subject: string, _params: { quorate: boolean; activityBlocked: boolean; flags: readonly string[] }) =>
      `${capitalised(subject)} reports contradictory quorum values. This is normal for a few seconds while the membership changes. If it lasts, check corosync on the node.`,
    remedy: 'The node contradicts itself, as nodes do while the membership changes. Check again in some seconds.',
  },
  node_offline: {
    remedy:
      'Bring the node, its corosync or its network back. If it is gone for good, run `umpire reconcile` with its address in `--dead`.',
  },
  node_inquorate: {
    remedy: 'The node is cut off. Check the network between the nodes first.',
    action: onNode('corosync-cfgtool -s'),
  },
  quorum_differs: {
    message: (subject: string, { seen, expected }: { seen: number; expected: number }) =>
      `${capitalised(subject)} requires ${seen} votes for quorum, but the registered cluster should require ${expected}. Its nodes or its device have changed. Run "umpire reconcile".`,
    remedy:
      'The node reports another quorum than its registration implies, because nodes or device have changed. Run `umpire reconcile`.',
    action: reconcile,
  },
  quorum_option_conflicts: {
    message: (subject: string, { flags }: { flags: readonly string[] }) =>
      `${capitalised(subject)} runs with ${flags.join(', ')}, which corosync does not allow together with a quorum device. It will not start again with this configuration. Remove the option from corosync.conf, unless the file has no quorum.device section.`,
    remedy:
      'An option is set that does not work together with a device. corosync will not start with this file again. Remove the option, unless the file has no `quorum.device` section.',
  },
  device_held: {
    remedy:
      'A hand-over to another qnetd did not finish, and `systemctl start` does nothing on a held node. Run `umpire retry` if a job is frozen, otherwise `umpire reconcile`. Do not delete the hold by hand.',
  },
  device_in_hand_over: {
    remedy: 'A job is pointing the device at another qnetd, which takes a few seconds. Wait for it to end.',
  },
  device_not_configured: {
    message: (subject: string) =>
      `The quorum device is missing from corosync.conf on ${subject}, so the arbiter's vote does not count there. Another tool has removed it. Run "umpire reconcile" to restore it, or "umpire offboard" to do without it. Do not change the other quorum options until then: without the device, two nodes need two_node.`,
    remedy:
      'Another tool removed the device from `corosync.conf`, for example `pvecm qdevice remove`. `umpire reconcile` restores it; `umpire offboard` accepts that it is gone. Leave `two_node` as it is: without the device, two nodes need it.',
  },
  ...each(['device_not_registered', 'qdevice_down'], {
    remedy:
      'Run `systemctl start corosync-qdevice` on that node. If it stops again, as it does on a new or reinstalled node, run `umpire reconcile`.',
    action: onNode('systemctl start corosync-qdevice'),
  }),
  device_not_alive: {
    remedy:
      'The device hangs or was killed. While all nodes are online: `systemctl kill -s KILL corosync-qdevice; systemctl restart corosync-qdevice`.',
  },
  qdevice_unreadable: {
    remedy: 'Run `corosync-qdevice-tool -sv` on that node, and look at what it prints.',
    action: onNode('corosync-qdevice-tool -sv'),
  },
  device_not_connected: {
    remedy:
      'Check that qnetd runs, and the connection to it. If both are fine, run `umpire reconcile`, which corrects the certificate and the address.',
  },
  ...each(['device_without_tls', 'client_not_verified'], {
    remedy: 'qnetd must run with `-s req`. Then `umpire reconcile` sets `quorum.device.net.tls: required`.',
  }),
} satisfies Declarations;

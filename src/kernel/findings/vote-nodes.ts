import { capitalised } from '../capitalised.ts';
import { SECOND_MS } from '../time.ts';
import { onNode, reconcile } from './actions.ts';
import { clientNotVerified } from './clients.ts';
import type { Declarations, Detail } from './declaration.ts';
import { cannotStart, DEVICE_STOPPED, startAdvice, type StoppedDevice } from './device-start.ts';
import { describeStateFault } from './state-directory.ts';
import { describeDaemonDown, describeUnparsed, type ToolExit, type UnparsedOutput } from './tool-failures.ts';
import { repairAdvice, type Repair } from './votes.ts';
import { isGateFailure } from './ssh.ts';

const NO_FRESH_VIEW =
  'Wait a minute for the next reading. If none comes, check that Umpire can log in to the node over SSH.';

const REQUIRE_TLS = 'qnetd must run with `-s req`. Then `umpire reconcile` sets `quorum.device.net.tls: required`.';

/** The code and the message of the finding that says why. */
interface NotRead extends Detail {
  readonly reason: string;
}

/** Why a node is absent, if that is proven. */
export type AbsenceReason = 'shut_down' | 'cut_off';

interface Absence {
  /** Both are missing in an entry of the history that comes from the journals. */
  readonly seenBy?: number;
  readonly members?: readonly number[];
  readonly address: string;
  readonly reason?: AbsenceReason;
  /** Its corosync has only just started. */
  readonly isStarting?: boolean;
  /** A remaining node, if all of them are in HA's maintenance mode. */
  readonly drained?: string;
  /** It is no longer in corosync.conf. */
  readonly hasLeft?: boolean;
  /** The members that have stopped waiting for it after their boot. */
  readonly mayBeNewerThan?: readonly string[];
}

export const VOTE_NODES = {
  node_not_read: {
    message: (subject: string) =>
      `${capitalised(subject)} has not been read yet. Check that Umpire can reach it over SSH.`,
    remedy: NO_FRESH_VIEW,
  },
  node_view_stale: {
    message: (subject: string, { ageMs }: { ageMs: number }) =>
      `${capitalised(subject)} was last read ${Math.round(ageMs / SECOND_MS)} s ago, so its view has expired. Check that Umpire can reach it over SSH.`,
    remedy: NO_FRESH_VIEW,
  },
  node_unreachable: {
    message: (subject: string, { reason, detail }: NotRead) =>
      isGateFailure(reason)
        ? `${capitalised(subject)} answers, but cannot be read: ${detail}`
        : `${capitalised(subject)} cannot be reached: ${detail} Check the node and the network to it. If it was reinstalled or has a new address, run "umpire reconcile".`,
    remedy:
      'Umpire cannot log in on the node, and the message says why. If it was reinstalled or has a new address, run `umpire reconcile`.',
    see: ['reference/findings.md#ssh'],
  },
  node_unreadable: {
    message: (subject: string, { detail }: NotRead) =>
      `${capitalised(subject)} was reached, but its quorum state could not be read, so it is unknown: ${detail}`,
    remedy: "The node's answer was not understood, or did not come within 3 s. Run `corosync-quorumtool -s` there.",
    action: onNode('corosync-quorumtool -s'),
    see: ['reference/findings.md#tools-that-were-not-understood'],
  },
  agent_silent: {
    message: (subject: string, { ageMs }: { ageMs: number }) =>
      `The agent on ${subject} has not reported for ${Math.round(ageMs / SECOND_MS)} s, so changes there are only noticed at the next regular check. Run "journalctl -u umpire-agent" on the node to see why.`,
    remedy:
      'Run `journalctl -u umpire-agent` on that node to see why its agent does not report. Umpire still checks the node itself.',
    see: ['how-to/monitoring.md#let-nodes-report-within-seconds'],
  },
  node_clock_differs: {
    message: (subject: string, { seconds }: { seconds: number }) =>
      `The clock of ${subject} is ${Math.abs(seconds)} s ${seconds > 0 ? 'ahead of' : 'behind'} Umpire's clock. This does not affect the vote, but the node cannot get certificates until its clock is right. Set up NTP there.`,
    remedy: "That node's clock differs from Umpire's by more than 30 s. The vote does not depend on it. Use NTP.",
  },
  node_output_excessive: {
    message: (subject: string, { reason }: { reason: 'size' | 'rate' }) =>
      reason === 'size'
        ? `The tools on ${subject} print far more than usual, so Umpire stores only a part of it. Run "corosync-quorumtool -s" and "corosync-qdevice-tool -sv" there to see what they print.`
        : `What the tools on ${subject} print keeps changing although the vote is ok, so Umpire stores only some of its older readings. Run "corosync-quorumtool -s" and "corosync-qdevice-tool -sv" there twice, and compare.`,
    remedy:
      'Run `corosync-quorumtool -s` and `corosync-qdevice-tool -sv` on that node, and remove what adds to their output, such as a wrapper or a debug setting. The finding ends a quarter of an hour later.',
  },
  node_is_another: {
    message: (subject: string, { found, cluster }: { found: string; cluster: string }) =>
      `A different machine answers at the address of ${subject} of cluster ${cluster}: it reports ${found}. Its view is ignored. The node was replaced or renumbered, or the cluster was renamed. Run "umpire reconcile".`,
    remedy: 'The node was replaced or renumbered, or the cluster was renamed. Run `umpire reconcile`.',
    action: reconcile,
  },
  quorum_in_transition: {
    message: (subject: string, _params: { quorate: boolean; activityBlocked: boolean; flags: readonly string[] }) =>
      `${capitalised(subject)} reports contradictory quorum values. This is normal for a few seconds while the membership changes. If it lasts, check corosync on the node.`,
    remedy: 'The node contradicts itself, as nodes do while the membership changes. Check again in some seconds.',
  },
  node_offline: {
    message: (subject: string, { address, mayBeNewerThan }: Absence) =>
      `${capitalised(subject)} is offline: another node does not list it as a member of the cluster.${mayBeNewerThan ? ` It may have newer data than ${mayBeNewerThan.join(', ')}.` : ''} Check whether the node and its corosync run, and its network. If it is gone for good, run "umpire reconcile" with "--dead ${address}".`,
    remedy:
      'Bring the node, its corosync or its network back. If it is gone for good, run `umpire reconcile` with its address in `--dead`.',
  },
  node_inquorate: {
    message: (
      subject: string,
      { totalVotes, quorum, quorateNodeId }: Record<'totalVotes' | 'quorum' | 'quorateNodeId', number>,
    ) =>
      `${capitalised(subject)} is not quorate (${totalVotes} of ${quorum} votes) while node ${quorateNodeId} is. It is cut off, or does not have the vote of the quorum device. Check the network between the nodes first.`,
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
  state_not_writable: {
    message: describeStateFault,
    remedy:
      'corosync exits at the next change of the membership if it cannot write to `/var/lib/corosync`. Make room on that disk, repair or remount it, or restore the directory. Until then, restart no other node.',
  },
  device_held: {
    message: (subject: string, params: Repair & StoppedDevice & { isStopped: boolean }) => {
      const effect = params.isStopped
        ? 'the node gets no vote from the arbiter'
        : 'it will not start again once it stops';
      return `The quorum device on ${subject} is still held by a hand-over that did not finish, so ${effect}. Starting it with systemctl does nothing. ${repairAdvice(params)}`;
    },
    remedy:
      'A hand-over to another qnetd did not finish, and `systemctl start` does nothing on a held node. Run `umpire retry` if a job is frozen, otherwise `umpire reconcile`. Do not delete the hold by hand.',
  },
  device_in_hand_over: {
    message: (subject: string) =>
      `The quorum device on ${subject} is held for a hand-over, which takes a few seconds. Wait for it to end.`,
    remedy: 'A job is pointing the device at another qnetd, which takes a few seconds. Wait for it to end.',
  },
  device_not_configured: {
    message: (subject: string, _params: StoppedDevice = {}) =>
      `The quorum device is missing from corosync.conf on ${subject}, so the arbiter's vote does not count there. Another tool has removed it. Run "umpire reconcile" to restore it, or "umpire offboard" to do without it. Do not change the other quorum options until then: without the device, two nodes need two_node.`,
    remedy:
      'Another tool removed the device from `corosync.conf`, for example `pvecm qdevice remove`. `umpire reconcile` restores it; `umpire offboard` accepts that it is gone. Leave `two_node` as it is: without the device, two nodes need it.',
  },
  device_not_registered: {
    message: (subject: string, params: StoppedDevice = {}) =>
      `No quorum device is registered on ${subject} (NR). ${startAdvice(params)}`,
    ...DEVICE_STOPPED,
  },
  qdevice_down: {
    message: (subject: string, params: ToolExit | StoppedDevice = {}) => {
      if ('exitCode' in params) return describeDaemonDown(params.detail);
      return `corosync-qdevice is not running on ${subject}, so the node gets no vote from the arbiter. ${startAdvice(params)}`;
    },
    ...DEVICE_STOPPED,
  },
  device_not_alive: {
    message: (subject: string) =>
      `corosync-qdevice on ${subject} is registered but does not answer in time (NA). It hangs or was killed. While all nodes are online, run "systemctl kill -s KILL corosync-qdevice; systemctl restart corosync-qdevice" there.`,
    remedy:
      'The device hangs or was killed. While all nodes are online: `systemctl kill -s KILL corosync-qdevice; systemctl restart corosync-qdevice`.',
  },
  qdevice_unreadable: {
    message: (subject: string, params: UnparsedOutput | (NotRead & StoppedDevice)) => {
      if ('exitCode' in params) return describeUnparsed(params);
      const unknown = `The output of corosync-qdevice-tool on ${subject} could not be read, so the state of the device is unknown`;
      return cannotStart(params) ? `${unknown}. ${startAdvice(params)}` : `${unknown}: ${params.detail}`;
    },
    remedy: 'Run `corosync-qdevice-tool -sv` on that node, and look at what it prints.',
    action: (circumstances) =>
      (cannotStart(circumstances.params) ? DEVICE_STOPPED.action : onNode('corosync-qdevice-tool -sv'))(circumstances),
  },
  device_not_connected: {
    message: (subject: string, { state, host, port }: { state: string; host: string; port: number; reason?: string }) =>
      `corosync-qdevice on ${subject} is not connected to ${host}:${port} (${state}). Check that qnetd runs, and the network to it. If both are fine, run "umpire reconcile", which corrects the certificate and the address.`,
    remedy:
      'Check that qnetd runs, and the connection to it. If both are fine, run `umpire reconcile`, which corrects the certificate and the address.',
  },
  device_without_tls: {
    message: (subject: string) =>
      `corosync-qdevice on ${subject} is connected to the arbiter without TLS or without a certificate. Run "umpire reconcile", which sets quorum.device.net.tls to required.`,
    remedy: REQUIRE_TLS,
  },
  client_not_verified: {
    message: clientNotVerified,
    remedy: REQUIRE_TLS,
  },
} satisfies Declarations;

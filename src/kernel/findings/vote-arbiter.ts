import { umpireCommand } from '../action.ts';
import { capitalised } from '../capitalised.ts';
import { inOrder } from '../in-order.ts';
import { quoted } from '../shell-word.ts';
import { SECOND_MS } from '../time.ts';
import { onNode, reconcile } from './actions.ts';
import { clientAppearsTwice, clientFromElsewhere, clientOfUnknownCluster, unexpectedClient } from './clients.ts';
import {
  describeDrop,
  describePossibleDrop,
  describeTranslation,
  type Drop,
  type PossibleDrop,
  type Translation,
} from './closed-ports.ts';
import type { Declarations } from './declaration.ts';
import type { Repair } from './votes.ts';
import { describeGuestRouter } from './qnetd-obstacles.ts';
import { describeDaemonDown, type ToolExit } from './tool-failures.ts';

const NO_SSH_TO_ARBITER =
  'Check that Umpire can log in to the arbiter over SSH. The votes themselves may be fine: if nothing else is wrong, the state is `unknown` and not `at-risk`.';

const NOT_REGISTERED =
  'This node is not registered. If it has joined the cluster, run `umpire reconcile`. Disconnect any other client.';

const ARBITER_SAYS = { absent: 'has no such client', ack: 'says ACK', nack: 'says NACK' };

export const VOTE_ARBITER = {
  move_unfinished: {
    message: (
      _subject: string,
      params: Repair & { address: string; port: number; unit: string; isConnected: boolean },
    ) => {
      const { address, port, unit, repairCommand } = params;
      const vote = params.isConnected
        ? `still gets its vote from the qnetd at ${address}:${port}. Keep that qnetd running, and revoke nothing there.`
        : `still asks the qnetd at ${address}:${port}, and gets no answer. If it has stopped, run "systemctl enable --now ${unit}" there.`;
      return `A move has not finished, and the cluster ${vote} Unless the job is still running, run "${repairCommand}" when all nodes are online.`;
    },
    remedy:
      'The cluster uses the other qnetd of a move that has not finished. Keep that qnetd running. When all nodes are online, run `umpire retry` if a job is frozen, otherwise `umpire reconcile`.',
  },
  uses_former_host: {
    message: (
      subject: string,
      { address, unit, isConnected }: { address: string; unit: string; isConnected: boolean },
    ) => {
      const follow = `When all nodes are online, run "umpire reconcile ${quoted(subject)}".`;
      return isConnected
        ? `The cluster still gets its vote from ${address}, the former host of its arbiter. Keep that host running. ${follow}`
        : `The cluster still asks ${address}, the former host of its arbiter, and gets no answer. ${follow} Until then only that host can give it the vote: start it, and run "systemctl enable --now ${unit}" there.`;
    },
    remedy:
      'The cluster was left behind at the former host of its arbiter. Keep that host running, or start it. Run `umpire reconcile` when all nodes are online.',
    action: reconcile,
    see: ['how-to/lost-arbiter.md#a-cluster-was-left-behind'],
  },
  uses_other_qnetd: {
    message: (_subject: string, { host, port, isConnected }: { host: string; port: number; isConnected: boolean }) =>
      `The cluster ${isConnected ? 'gets its vote' : 'gets no answer'} from the qnetd at ${host}:${port}, which is not the one on record. If another provider or tool is meant to give the vote, run "umpire forget". Otherwise run "umpire reconcile", which takes the cluster back.`,
    remedy:
      'Another provider, or a tool such as `pvecm qdevice setup`, has pointed the cluster at its own qnetd. If that is intended, run `umpire forget`. Otherwise `umpire reconcile` takes the cluster back.',
    action: reconcile,
    see: ['how-to/nodes.md#another-qnetd-gives-the-vote'],
  },
  arbiter_not_read: {
    message: (_subject: string, { isForeign }: { isForeign: boolean }) =>
      isForeign
        ? 'The stock qnetd on the registered arbiter has not confirmed the vote. The device may use another host. Run "umpire reconcile" to give the cluster the vote of this arbiter.'
        : 'The arbiter has not been read yet, so it does not confirm the vote. Check that Umpire can reach the arbiter over SSH.',
    remedy: NO_SSH_TO_ARBITER,
  },
  arbiter_view_stale: {
    message: (_subject: string, { ageMs }: { ageMs: number }) =>
      `The arbiter was last read ${Math.round(ageMs / SECOND_MS)} s ago, so its view has expired. Check that Umpire can reach the arbiter over SSH.`,
    remedy: NO_SSH_TO_ARBITER,
  },
  arbiter_unreadable: {
    message: (_subject: string, { reason }: { reason: string }) =>
      `The arbiter could not be read (${reason}), so its view is unknown. See the findings of the arbiter.`,
    remedy:
      'The arbiter was not reached, or its answer cannot be used. If qnetd did not answer within 3 s, see its journal. If the host did not answer within 5 s, check its power and network.',
  },
  qnetd_down: {
    message: (_subject: string, params: ToolExit | { reason: string; failure?: string }) => {
      if ('exitCode' in params) return describeDaemonDown(params.detail);
      return params.failure
        ? `corosync-qnetd fails to start on the arbiter: "${params.failure}". Run "umpire prepare" for it; the nodes need no restart.`
        : 'corosync-qnetd is not running on the arbiter, so no cluster gets its vote. Start it; the nodes need no restart.';
    },
    remedy:
      'qnetd does not run: no cluster gets its vote. Run the command in the message on the arbiter. No node needs a restart.',
  },
  qnetd_outdated: {
    message: (subject: string, { instances }: { instances?: readonly string[] } = {}) =>
      instances
        ? `corosync-qnetd on ${subject} was upgraded, but these qnetds still run the old program: ${instances.join(', ')}.`
        : 'corosync-qnetd was upgraded, but this qnetd still runs the old program.',
    remedy: 'Rotate them with `--outdated`. That restarts each of them, unless a cluster needs it for its quorum.',
    action: ({ arbiterId }) => (arbiterId === null ? null : umpireCommand(['rotate', arbiterId, '--outdated'])),
    see: ['how-to/arbiters.md#patch-an-arbiter'],
  },
  router_is_a_guest: {
    message: (_subject: string, { guest }: { guest: string; node: string }) => describeGuestRouter(guest),
    remedy:
      'Route the vote through a device outside the cluster. Until then, migrate that guest before you restart its node, and use `umpire-alone` on the last node in an emergency.',
    see: ['how-to/routers.md#the-router-is-a-guest'],
  },
  firewall_drops_node: {
    message: (_subject: string, drop: Drop) => describeDrop(drop),
    remedy: 'Run a command from the message. Umpire never admits an address by itself.',
  },
  firewall_may_drop_node: {
    message: (_subject: string, drop: PossibleDrop) => describePossibleDrop(drop),
    remedy: 'Look again in half a minute, or switch the firewall off with the command in the message.',
  },
  firewall_behind_nat: {
    message: (_subject: string, translation: Translation) => describeTranslation(translation),
    remedy: "Switch the firewall off, unless the site's address is fixed. The message has both commands.",
  },
  cluster_absent_at_arbiter: {
    message: () =>
      'No node of this cluster is connected to the arbiter. Check the network between the nodes and the arbiter, and the certificates.',
    remedy:
      "No node is connected. Check the connection from the nodes to qnetd's port on the arbiter, then the certificates.",
    see: ['how-to/arbiters.md#what-is-where'],
  },
  cluster_listed_twice: {
    message: (_subject: string, { listed }: { listed: number }) =>
      `The arbiter lists this cluster ${listed} times. qnetd itself never does that, so do not trust the list; check which clients are connected.`,
    remedy: 'The list cannot be trusted. Run `corosync-qnetd-tool -l -v` yourself.',
  },
  cluster_name_collision: {
    message: (_subject: string, _params: { other: string }) =>
      "The arbiter also serves a cluster whose name differs only in case, so each can use the other's certificate. Rename one of them.",
    remedy:
      'Two names on this arbiter differ only in letter case. If both clusters are yours, rename one. Otherwise somebody has a certificate of your cluster: revoke it.',
  },
  arbiter_device_differs: {
    message: (_subject: string, { seen, expected }: { seen: string; expected: string }) =>
      `The arbiter uses the algorithm ${seen} for this cluster, which was onboarded with ${expected}. Its corosync.conf was edited. Run "umpire reconcile".`,
    remedy: 'Somebody changed the algorithm in `corosync.conf`. Run `umpire reconcile`.',
    action: reconcile,
  },
  unexpected_client: {
    message: unexpectedClient,
    remedy: NOT_REGISTERED,
  },
  unexpected_member: {
    message: (_subject: string, { nodeIds }: { nodeIds: readonly number[] }) =>
      `Nodes have joined the cluster that are not registered here (${inOrder(nodeIds)}). Run "umpire reconcile", which registers them and gives them the device. Until then the figures for this cluster are wrong.`,
    remedy: NOT_REGISTERED,
  },
  client_from_elsewhere: {
    message: clientFromElsewhere,
    remedy:
      "A client connects from an address that its node does not have. If packets are translated on the way (VPN, NAT), the node confirms that the client is its own, and this is only an info. Otherwise somebody has the node's certificate: find out who is at that address. Bring all nodes back first, because a cluster with one node left needs this vote. Then rotate the cluster, and revoke the old certificate. Until a node was checked over SSH, only its registered address is known.",
  },
  client_unconfirmed: {
    message: (subject: string, { address }: { address: string }) =>
      `The arbiter lists a client at ${address} as ${subject}, and the node has not confirmed that this is its connection. That is normal for some seconds after the site's internet connection was interrupted or its address has changed.`,
    remedy:
      "Wait half a minute: the site's address may have changed. If it lasts, check that Umpire can reach the node.",
  },
  client_at_new_address: {
    message: (subject: string, { address, isConfirmed }: { address: string; isConfirmed: boolean }) =>
      `Umpire no longer finds ${subject} at its address, and its certificate connects to the arbiter from ${address}. ${isConfirmed ? 'Another node confirms that this is its connection.' : 'No node confirms that this is its connection.'}`,
    remedy:
      "If the node has this address now, run `umpire reconcile --address` with the addresses of all renumbered nodes. Otherwise somebody has the node's certificate: find out who is at that address.",
  },
  site_address_changed: {
    message: (subject: string, { address, before }: { address: string; before: string }) =>
      `The site's address changed: ${subject} now connects from ${address} instead of ${before}.`,
    remedy:
      'The router of the site has a new outside address. You need to do nothing: the nodes reconnect by themselves.',
  },
  client_of_unknown_cluster: {
    message: clientOfUnknownCluster,
    remedy:
      'On an arbiter: a cluster is connected that is not registered on this qnetd. Register it, or revoke its certificate.',
  },
  client_appears_twice: {
    message: clientAppearsTwice,
    remedy:
      "On an arbiter: somebody connects from a node's address as another node or cluster, or two clients use one node id. Find out what runs on those hosts.",
  },
  client_absent: {
    message: (subject: string) =>
      `${capitalised(subject)} is not connected to the arbiter. Check corosync-qdevice on the node, and the network between them.`,
    remedy: 'That node is not connected to the arbiter. Check its corosync-qdevice, then the connection.',
  },
  client_duplicated: {
    message: (subject: string, { addresses }: { addresses: readonly string[] }) =>
      `${addresses.length} clients are connected to the arbiter as ${subject}. Several machines use the same cluster name and node id; shut down the wrong one.`,
    remedy: 'Two machines use one node id. Take one away.',
  },
  client_undecided: {
    message: (subject: string) =>
      `The arbiter has not yet decided whether ${subject} gets its vote; it is waiting for a stable membership. If this lasts longer than a minute, check the network between the nodes.`,
    remedy:
      'The arbiter waits for the membership to settle. If it takes longer than a minute, check the network between the nodes.',
  },
  client_vote_refused: {
    message: (subject: string) =>
      `The arbiter refuses its vote to ${subject} (NACK), because another partition has it or this one is too small. Check the network between the nodes.`,
    remedy:
      'NACK: another part of the cluster has the vote, or this one is too small. Check the network between the nodes.',
  },
  views_disagree: {
    message: (
      subject: string,
      { nodeSays, arbiterSays }: { nodeSays: 'cast' | 'not-cast'; arbiterSays: keyof typeof ARBITER_SAYS },
    ) =>
      `${capitalised(subject)} reports that the vote of the quorum device is ${nodeSays === 'cast' ? 'cast' : 'not cast'}, while the arbiter ${ARBITER_SAYS[arbiterSays]}. One of the two reports may be out of date. If this lasts, check whether the node uses another arbiter.`,
    remedy:
      'Node and arbiter contradict each other. If it lasts, the node is connected to another arbiter. `corosync-qdevice-tool -sv` on the node shows which.',
    action: onNode('corosync-qdevice-tool -sv'),
  },
} satisfies Declarations;

import { capitalised } from '../capitalised.ts';
import { onNode, reconcile } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const VOTE_ARBITER = {
  uses_former_host: {
    remedy:
      'The cluster was left behind at the former host of its arbiter. Keep that host running, or start it. Run `umpire reconcile` when all nodes are online.',
    action: reconcile,
    see: ['failover.md#a-cluster-that-was-left-behind'],
  },
  ...each(['arbiter_not_read', 'arbiter_view_stale'], {
    remedy:
      'The service cannot reach the arbiter over SSH. The votes themselves may be fine: if nothing else is wrong, the state is `unknown` and not `at-risk`.',
  }),
  arbiter_unreadable: {
    message: (_subject: string, { reason }: { reason: string }) =>
      `The arbiter could not be read (${reason}), so its view is unknown. See the findings of the arbiter.`,
    remedy:
      'The arbiter was not reached, or its answer cannot be used. If qnetd did not answer within 3 s, see its journal. If the host did not answer within 5 s, check its power and network.',
  },
  qnetd_down: {
    remedy:
      'qnetd does not run: no cluster gets its vote. Run the command in the message on the arbiter. No node needs a restart.',
  },
  firewall_drops_node: { remedy: 'Run a command from the message. Umpire never admits an address by itself.' },
  firewall_may_drop_node: {
    remedy: 'Look again in half a minute, or switch the firewall off with the command in the message.',
  },
  firewall_behind_nat: {
    remedy: "Switch the firewall off, unless the site's address is fixed. The message has both commands.",
  },
  cluster_absent_at_arbiter: {
    message: () =>
      'No node of this cluster is connected to the arbiter. Check the network between the nodes and the arbiter, and the certificates.',
    remedy:
      "No node is connected. Check the connection from the nodes to qnetd's port on the arbiter, then the certificates.",
    see: ['certificates.md#looking-by-hand'],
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
  ...each(['unexpected_client', 'unexpected_member'], {
    remedy:
      'This node is not registered. If it has joined the cluster, run `umpire reconcile`. Disconnect any other client.',
  }),
  client_from_elsewhere: {
    remedy:
      "A client connects from an address that its node does not have. If packets are translated on the way (VPN, NAT), all clients of the cluster come from one address, and this is only an info. Otherwise somebody has the node's certificate: find out who is at that address. Bring all nodes back first, because a cluster with one node left needs this vote. Then rotate the cluster, and revoke the old certificate. Until a node was checked over SSH, only its registered address is known.",
  },
  client_of_unknown_cluster: {
    remedy:
      'On an arbiter: a cluster is connected that is not registered on this instance. Register it, or revoke its certificate.',
  },
  client_appears_twice: {
    remedy:
      "On an arbiter: somebody connects from a node's address as another node or cluster, or two clients use one node id. Find out what runs on those hosts.",
  },
  client_absent: {
    message: (subject: string) =>
      `${capitalised(subject)} is not connected to the arbiter. Check corosync-qdevice on the node, and the network between them.`,
    remedy: 'That node is not connected to the arbiter. Check its corosync-qdevice, then the connection.',
  },
  client_duplicated: { remedy: 'Two machines use one node id. Take one away.' },
  client_undecided: {
    message: (subject: string) =>
      `The arbiter has not yet decided whether ${subject} gets its vote; it is waiting for a stable membership. If this lasts longer than a minute, compare the node lists and ring ids of all nodes.`,
    remedy:
      'The arbiter waits for the membership to settle. If it takes longer than a minute, compare node lists and ring ids.',
  },
  client_vote_refused: {
    message: (subject: string) =>
      `The arbiter refuses its vote to ${subject} (NACK), because another partition has it or this one is too small. Check the network between the nodes.`,
    remedy:
      'NACK: another part of the cluster has the vote, or this one is too small. Check the network between the nodes.',
  },
  views_disagree: {
    remedy:
      'Node and arbiter contradict each other. If it lasts, the node is connected to another arbiter. `corosync-qdevice-tool -sv` on the node shows which.',
    action: onNode('corosync-qdevice-tool -sv'),
  },
} satisfies Declarations;

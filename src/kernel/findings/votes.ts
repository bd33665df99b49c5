import { onCluster, reconcile } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const VOTES = {
  two_quorate_partitions: {
    remedy:
      'A split brain, confirmed by a second reading. Power off the nodes that the message names, now. Repair the network between the nodes before you start them again.',
  },
  nodes_on_two_qnetds: {
    remedy:
      'A cut between the nodes would make both sides quorate. Run `umpire reconcile`, or `umpire retry` if a job is frozen. If that has to wait, stop the quorum device on the nodes that the message names.',
  },
  split_brain_suspected: {
    remedy:
      'One reading suggests a split brain, or two qnetds. Nodes are read at different moments, so this can appear during any change. Umpire reads them again at once: wait for the result.',
  },
  quorum_lost: {
    message: (_subject: string, _params: { quorum: number }) =>
      'No partition of this cluster is quorate, so it does nothing until more nodes or the arbiter return. Bring back whichever is quickest. Never lower the expected votes while unreachable nodes may still be running.',
    remedy:
      'No part of the cluster is quorate. Bring back whichever node or arbiter is quickest. Never lower the expected votes while silent nodes may still be running.',
  },
  quorum_unproven: {
    message: (_subject: string, _params: { heard: readonly string[] }) =>
      'The nodes that answered are not quorate or report contradictory values, but the others may be quorate. Reach those before you change anything.',
    remedy:
      'The nodes that answered are not quorate, but the others may be. Reach the silent nodes before you do anything.',
  },
  no_fresh_node_view: {
    remedy:
      'No node answered. Check the connection from the service to the nodes. If the cluster is not onboarded, first ask again in a few seconds.',
    see: ['votes.md#before-onboarding'],
  },
  one_failure_from_loss: {
    remedy: 'One more failure stops the cluster. Repair this before any maintenance, also on the arbiter.',
  },
  no_device: { remedy: 'The cluster has no quorum device. Run `umpire onboard`.', action: onCluster('onboard') },
  unexpected_device: {
    remedy:
      'Another tool set up this device. Umpire reports its vote, but alerts only about two votes. Run `umpire reconcile` to adopt it.',
    action: reconcile,
    see: ['votes.md#before-onboarding'],
  },
  parity_flipped: {
    remedy:
      'Nodes were added or removed, and the device no longer fits their number. Run `umpire reconcile`. Until then, treat the cluster as one without an arbiter.',
    action: reconcile,
  },
  vote_not_watched: {
    message: (_subject: string, { from, to }: { from: string; to: string }) =>
      `The vote was not monitored from ${from} to ${to}, because the service was down or overloaded. Its state during that time is unknown.`,
    remedy:
      'In the history: nobody checked the vote in that time, because the service was down or overloaded. It counts as unknown.',
  },
  vote_watched_no_more: {
    message: () => 'The cluster was off-boarded, so its vote is no longer monitored.',
    remedy:
      'In the history: the cluster was off-boarded. From then on its vote is unknown, until it is onboarded again.',
  },
  ...each(['memberships_differ', 'ring_ids_differ'], {
    remedy: 'Check again in some seconds. If it persists, check the network between the nodes.',
  }),
  configured_nodes_differ: {
    remedy: 'Nodes were added or removed. Run `umpire reconcile`.',
    action: reconcile,
  },
  config_versions_differ: {
    message: (_subject: string, _params: { versions: readonly string[] }) =>
      'The device daemons report different versions of corosync.conf. This may be harmless, because each daemon reports the version from its own start. Compare the files on the nodes before you change anything.',
    remedy:
      'Usually harmless: each device reports the version from its own start. Compare the files before you make a change.',
  },
} satisfies Declarations;

import { inOrder } from '../in-order.ts';
import { onCluster, reconcile } from './actions.ts';
import type { Declarations } from './declaration.ts';

const WHY_KEPT = {
  'runs-alone': 'somebody gave that side quorum with umpire-alone, and it has been running since',
  'recorded-qnetd': 'that side uses the qnetd that Umpire has on record',
  larger: 'that side has more nodes',
  'lowest-node-id': 'the sides are equal, and that one has the lowest node id',
};

/** Which nodes go on and which have to stop, when a cluster has two votes. */
interface Sides {
  readonly keep: readonly string[];
  readonly stop: readonly string[];
  readonly reason: keyof typeof WHY_KEPT;
  /** What to run on the nodes that have to stop. */
  readonly command: string;
}

export interface Repair {
  readonly repairCommand: string;
  readonly hasJob: boolean;
}

/** How to bring all devices of a cluster back to its qnetd. */
export const repairAdvice = ({ repairCommand, hasJob }: Repair): string =>
  hasJob
    ? `A job on this cluster has not ended. If it is frozen, run "${repairCommand}".`
    : `Run "${repairCommand}", which connects all nodes to the cluster's qnetd.`;

const SPLIT_SIGNS = {
  'two-partitions': 'Two nodes that do not see each other both report that they are quorate.',
  'two-qnetds': 'The nodes report different addresses of their qnetd.',
};

type SplitSign = keyof typeof SPLIT_SIGNS;

/** The nodes, and perhaps the arbiter, of which the cluster cannot lose one. */
interface FatalFailures {
  readonly failures: readonly string[];
  readonly online: number;
  readonly quorum: number;
  readonly detail: { readonly names: readonly string[]; readonly stopsAll: boolean };
}

const READ_ON_REQUEST =
  'It is not onboarded, so it is read only on request: ask again in a few seconds. If this lasts, check';

const CHECK_AGAIN = 'Check again in some seconds. If it persists, check the network between the nodes.';

export const VOTES = {
  two_quorate_partitions: {
    message: (_subject: string, { keep, stop, reason, command }: Sides & { quorate: readonly string[] }) =>
      `Split brain: stop ${stop.join(', ')} now. Run "${command}" there, or cut the power. Keep ${keep.join(', ')} running, because ${WHY_KEPT[reason]}. Both sides are quorate without seeing each other, so both may run the same guests and write to the same storage. Repair the network between the nodes before you start ${stop.join(', ')} again.`,
    remedy:
      'A split brain, confirmed by a second reading. Power off the nodes that the message names, now. Repair the network between the nodes before you start them again.',
  },
  nodes_on_two_qnetds: {
    message: (_subject: string, params: Sides & Repair & { qnetds: readonly string[] }) =>
      `The nodes use different qnetds (${params.qnetds.join('; ')}), so a cut between them makes both sides quorate. ${repairAdvice(params)} If that has to wait, run "${params.command}" on ${params.stop.join(', ')}. Leave the device of ${params.keep.join(', ')} running, because ${WHY_KEPT[params.reason]}.`,
    remedy:
      'A cut between the nodes would make both sides quorate. Run `umpire reconcile`, or `umpire retry` if a job is frozen. If that has to wait, stop the quorum device on the nodes that the message names.',
  },
  split_brain_suspected: {
    message: (_subject: string, { reason }: { reason: SplitSign }) =>
      `${SPLIT_SIGNS[reason]} The nodes were read at different moments, so this may never have been true of both. Wait for the second reading.`,
    remedy:
      'One reading suggests a split brain, or two qnetds. Nodes are read at different moments, so this can appear during any job. Umpire reads them again at once: wait for the result.',
  },
  quorum_lost: {
    message: (_subject: string, _params: { quorum: number; isStarting?: boolean }) =>
      'No partition of this cluster is quorate, so it does nothing until more nodes or the arbiter return. Bring back whichever is quickest. Only if all other nodes are switched off and stay off, run "umpire-alone" on the last one.',
    remedy:
      'No part of the cluster is quorate. Bring back whichever node or arbiter is quickest. Only if all other nodes are switched off and stay off, run `umpire-alone` on the last one. `pvecm expected 1` has no effect. The manual also has the steps for a node without that command.',
    see: ['how-to/run-alone.md'],
  },
  quorum_unproven: {
    message: (_subject: string, _params: { heard: readonly string[]; mayRunAlone?: readonly string[] }) =>
      'The nodes that answered are not quorate or report contradictory values, but the others may be quorate. Reach those before you change anything.',
    remedy:
      'The nodes that answered are not quorate, but the others may be. Reach the silent nodes before you do anything. Only if they are switched off and stay off, run `umpire-alone` on the last node.',
    see: ['how-to/run-alone.md'],
  },
  no_fresh_node_view: {
    message: (_subject: string, { hasDevice }: { hasDevice: boolean }) =>
      `No node of this cluster was read recently, so it is unknown whether the cluster is quorate. ${hasDevice ? 'The view of the arbiter is no proof. Check' : READ_ON_REQUEST} that Umpire can reach the nodes over SSH.`,
    remedy:
      'No node answered. Check the connection from Umpire to the nodes. If the cluster is not onboarded, first ask again in a few seconds.',
    see: ['explanation/votes.md'],
  },
  one_failure_from_loss: {
    message: (_subject: string, { detail: { names, stopsAll } }: FatalFailures) =>
      `The cluster is quorate, but the failure of ${names.join(' or ')} alone would stop ${stopsAll ? 'it' : 'some or all of its other nodes'}. Repair the cluster before any maintenance, including maintenance of the arbiter.`,
    remedy: 'One more failure stops the cluster. Repair this before any maintenance, also on the arbiter.',
  },
  no_device: {
    message: (
      _subject: string,
      { nodeCount, lossesSurvived, twoNode }: { nodeCount: number; lossesSurvived: number; twoNode: boolean },
    ) => {
      const fence = twoNode
        ? ' two_node lets either node continue alone; after a network split both do, and only fencing decides between them.'
        : '';
      return `This cluster has no quorum device yet. With all ${nodeCount} nodes up, it survives the loss of ${lossesSurvived}.${fence} Onboard it to give it the arbiter's vote.`;
    },
    remedy: 'The cluster has no quorum device. Run `umpire onboard`.',
    action: onCluster('onboard'),
  },
  unexpected_device: {
    message: (_subject: string, _params: { name: string }) =>
      'Another tool, such as pvecm, pcs or crmsh, gave this cluster its quorum device. Run "umpire reconcile" to adopt it. Until then its vote has no history, and the only alerts are those about two votes.',
    remedy:
      'Another tool set up this device. Umpire reports its vote, but alerts only about two votes. Run `umpire reconcile` to adopt it.',
    action: reconcile,
    see: ['explanation/votes.md'],
  },
  parity_flipped: {
    message: (
      _subject: string,
      { registered, algorithm }: { nodelists: readonly string[]; registered: number; algorithm: string },
    ) =>
      `The cluster is registered with ${registered} nodes and ${algorithm}, but now has ${registered % 2 === 0 ? 'an odd' : 'an even'} number of nodes, so the quorum device no longer fits. Run "umpire reconcile", which replaces it.`,
    remedy:
      'Nodes were added or removed, and the device no longer fits their number. Run `umpire reconcile`. Until then, treat the cluster as one without an arbiter.',
    action: reconcile,
  },
  vote_not_watched: {
    message: (_subject: string, { from, to }: { from: string; to: string }) =>
      `The vote was not monitored from ${from} to ${to}, because Umpire was down, overloaded or out of disk space. Its state during that time is unknown.`,
    remedy:
      'In the history: nobody checked the vote in that time, because Umpire was down, overloaded or out of disk space. It counts as unknown.',
  },
  vote_flapping: {
    message: (_subject: string, { max }: { max: number }) =>
      `The state of the vote changed more than ${max} times in a day, so brief states were no longer recorded. This time counts as unknown.`,
    remedy:
      'In the history: the state changed too often to record. The changes before this one name the node. Alerts and incidents were not affected.',
  },
  vote_watched_no_more: {
    message: () => 'The cluster was off-boarded, so its vote is no longer monitored.',
    remedy:
      'In the history: the cluster was off-boarded. From then on its vote is unknown, until it is onboarded again.',
  },
  memberships_differ: {
    message: (_subject: string, _params: { members: readonly string[] }) =>
      'The nodes and the arbiter report different members. The cluster is split, or its membership is just changing. If this lasts longer than a few seconds, check the network between the nodes.',
    remedy: CHECK_AGAIN,
  },
  ring_ids_differ: {
    message: (_subject: string, _params: { rings: readonly string[] }) =>
      'The nodes and the arbiter disagree about which nodes are members. The cluster is split, or its membership is just changing. If this lasts longer than a few seconds, check the network between the nodes.',
    remedy: CHECK_AGAIN,
  },
  configured_nodes_differ: {
    message: (
      _subject: string,
      { registeredIds }: { nodelists: readonly string[]; registeredIds: readonly number[] },
    ) =>
      `The nodelist in corosync.conf does not match the registered nodes (${inOrder(registeredIds)}), because nodes were added or removed. Run "umpire reconcile".`,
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

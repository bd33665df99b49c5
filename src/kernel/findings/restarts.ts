import { listOfNames } from '../in-order.ts';
import { messageByReason, type Declarations, type Detail } from './declaration.ts';

/** The votes that the nodes have without the device, and those that they need. */
interface OwnVotes {
  readonly votesWithoutDevice: number;
  readonly quorum: number;
}

const REFUSED = {
  revoked: 'was revoked',
  ended: 'has expired',
  ca_not_trusted: 'is from a CA that qnetd does not trust',
};

type FailedCheck = Detail & { check: string; checked: string; command: string };
type RefusedNode = { node: string; cause: keyof typeof REFUSED; command: string };

const NO_QUORUM_TO_LOSE =
  'Stopping qnetd takes no quorum from this cluster. If it has none already, a rotation of the arbiter waits, because the cluster may need qnetd to get it back.';

export const RESTARTS = {
  restart_loses_quorum: {
    message: (subject: string, { votesWithoutDevice, quorum }: OwnVotes) =>
      `The nodes of ${subject} have only ${votesWithoutDevice} of the ${quorum} votes needed for quorum, so it depends on the arbiter's vote. Bring its nodes back first.`,
    remedy:
      "The cluster needs the arbiter's vote. Bring its nodes back before you stop qnetd. A rotation of the arbiter waits for that.",
    see: ['how-to/arbiters.md#restart-it'],
  },
  restart_loses_vote: {
    message: (_subject: string, params: FailedCheck | RefusedNode) =>
      'node' in params
        ? `The vote would not return after a restart, because the certificate of ${params.node} ${REFUSED[params.cause]}. First run "${params.command}".`
        : `The vote would not return after a restart, because a check of ${params.checked} has failed. ${params.detail} Then check again with "${params.command}".`,
    remedy:
      'qnetd would not start, or a node could not connect again. Fix that first. Repeat a failed check with `umpire conformance --now`.',
    see: ['how-to/arbiters.md#restart-it'],
  },
  restart_impact_unknown: {
    message: messageByReason({
      'not-onboarded': (subject) =>
        `"${subject}" is connected but was not onboarded by Umpire, so it is unknown whether it would stay quorate without qnetd. Onboard it, or have its owner disconnect it.`,
      'not-predicted': (_subject, { detail }: Detail) =>
        `It is unknown whether this cluster would stay quorate without qnetd: ${detail} Assume that it would lose quorum.`,
    }),
    remedy:
      'Treat it like a cluster that would lose quorum. Make the missing view available, or find out who owns the unregistered cluster.',
  },
  connected_clusters_unknown: {
    message: () =>
      'qnetd has not been read recently, so clusters that are not registered here may depend on it. Check the findings of the arbiter.',
    remedy:
      'Do not stop qnetd yet, because unknown clusters may depend on it. Check that Umpire reaches the arbiter, and run `umpire restart-safe` again.',
  },
  devices_restart_too: {
    message: (_subject: string, { clusters }: { clusters: readonly string[] }) =>
      `The job also ends and restarts corosync-qdevice on the nodes of ${listOfNames(clusters)}, so that they keep their vote while qnetd restarts.`,
    remedy: 'Nothing to do. corosync itself keeps running.',
    see: ['explanation/safety.md#the-hand-over'],
  },
  restart_keeps_quorum: {
    message: (_subject: string, params: OwnVotes | { allOnline: true }) =>
      'allOnline' in params
        ? 'All its nodes are online, and they have quorum without the device.'
        : `Its nodes have ${params.votesWithoutDevice} votes of their own, and ${params.quorum} are needed for quorum.`,
    remedy: NO_QUORUM_TO_LOSE,
  },
  quorum_lost_already: {
    message: () => 'The cluster has already lost quorum. It may need the arbiter to recover.',
    remedy: NO_QUORUM_TO_LOSE,
  },
} satisfies Declarations;

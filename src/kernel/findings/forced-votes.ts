import { capitalised } from '../capitalised.ts';
import type { Declarations } from './declaration.ts';

/** The values of a running corosync that its configuration does not explain. */
export interface VotesSetByHand {
  readonly nodeVotes?: number;
  readonly deviceVotes?: number;
  readonly expectedVotes?: number;
}

const listed = ({ nodeVotes, deviceVotes, expectedVotes }: VotesSetByHand): string =>
  Object.entries({
    'votes of the node': nodeVotes,
    'votes of the device': deviceVotes,
    'expected votes': expectedVotes,
  })
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}: ${value}`))
    .join(', ');

/** Why a node that runs alone has not reserved the arbiter's vote. */
const WITHOUT_RESERVATION = {
  off: ' Its quorum device is off, so the arbiter would vote for another node: run that command as soon as it can reach the arbiter.',
  disconnected: ' It is not connected to the arbiter, which would vote for another node meanwhile.',
};

export const FORCED_VOTES = {
  node_runs_alone: {
    message: (subject: string, { device }: { device?: keyof typeof WITHOUT_RESERVATION } = {}) =>
      `${capitalised(subject)} runs alone: somebody gave it quorum with umpire-alone. Another node that starts without reaching it can cause a split brain. Start the other nodes only when the network between the nodes works. It ends by itself when they have joined, or with "umpire-alone end" there.${device ? WITHOUT_RESERVATION[device] : ''}`,
    remedy:
      'Somebody ran `umpire-alone` on that node. Start the other nodes only when the network between the nodes works. It ends by itself when they have joined, or with `umpire-alone end`.',
    see: ['how-to/run-alone.md'],
  },
  peer_got_vote: {
    message: (subject: string) =>
      `Another node got the arbiter’s vote while ${subject} ran alone, so both have had quorum. Switch that node off, and look for guests that run twice.`,
    remedy:
      'Another node reached the arbiter before the one that runs alone, which has taken the vote back since. Switch the other node off, and look for guests that run twice.',
    see: ['how-to/incidents.md#split-brain'],
  },
  votes_set_by_hand: {
    message: (subject: string, votes: VotesSetByHand) =>
      `Somebody has set votes by hand in the running corosync of ${subject} (${listed(votes)}). Start a node that is off only when the network between the nodes works. When all nodes are online, run "corosync-cfgtool -R" on one of them, which restores the configured votes. Then start corosync-qdevice where it has stopped.`,
    remedy:
      'Votes were set with `corosync-quorumtool`, `pvecm expected` or `corosync-cmapctl`. When all nodes are online, run `corosync-cfgtool -R` on one of them. Then start `corosync-qdevice` where it has stopped.',
    see: ['how-to/run-alone.md'],
  },
} satisfies Declarations;

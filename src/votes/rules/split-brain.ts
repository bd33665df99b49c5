import type { VoteFindingCode } from './vote-finding.ts';
import type { State } from './vote-state.ts';

interface Found {
  readonly findings: readonly { readonly code: string; readonly params?: object }[];
}

const has = ({ findings }: Found, code: VoteFindingCode): boolean => findings.some((one) => one.code === code);

/** Two partitions are quorate, or two qnetds vote, so that a cut between the nodes would make it so. */
export const hasTwoVotes = (vote: Found): boolean =>
  has(vote, 'two_quorate_partitions') || has(vote, 'nodes_on_two_qnetds');

export const isSplitSuspected = (vote: Found): boolean => has(vote, 'split_brain_suspected');

/** Only some nodes that say they are connected are missing at the arbiter. If that lasts, one address leads to two qnetds. */
const mayUseAnotherHost = (vote: Found): boolean =>
  has(vote, 'views_disagree') && has(vote, 'client_absent') && !has(vote, 'cluster_absent_at_arbiter');

/** What is said about the quorum rests on a node that was read before another host showed a change. */
export const awaitsReading = ({ findings }: Found): boolean =>
  findings.some(({ params = {} }) => 'awaitsReading' in params);

export const needsSecondReading = (vote: Found): boolean =>
  awaitsReading(vote) ||
  isSplitSuspected(vote) ||
  has(vote, 'client_unconfirmed') ||
  (mayUseAnotherHost(vote) && !hasTwoVotes(vote));

/** No node that answers is quorate, and a silent one was running alone. */
export const hasSilentLoneNode = ({ findings }: Found): boolean =>
  findings.some(({ params = {} }) => 'mayRunAlone' in params);

/** Its device is connected, so the arbiter runs and has given its vote to the other side. */
const isOutvoted = (vote: Found): boolean =>
  has(vote, 'vote_not_cast') && !has(vote, 'device_not_connected') && !has(vote, 'qdevice_unreadable');

/**
 * No node that answers is quorate, and both another node and the arbiter are silent. Those two could still have a quorum together, so the
 * state is `unknown`, but they have far more likely failed. A lone node that has gone silent is as urgent.
 */
export const hasProbablyStopped = (vote: Found): boolean =>
  (has(vote, 'quorum_unproven') && has(vote, 'node_offline') && has(vote, 'arbiter_unreadable') && !isOutvoted(vote)) ||
  hasSilentLoneNode(vote);

/** No node answers, and the arbiter has lost them all. That is what a cluster looks like whose nodes are all off. */
export const isDark = (vote: Found): boolean =>
  has(vote, 'no_fresh_node_view') && has(vote, 'cluster_absent_at_arbiter');

export const lacksNode = (vote: Found): boolean => has(vote, 'node_offline');

export const isWithoutQuorum = (vote: Found): boolean => has(vote, 'quorum_lost') || hasProbablyStopped(vote);

/** The state `lost` also stands for two votes, and such a cluster is still running. */
export const hasStopped = (vote: Found & { readonly state: State }): boolean =>
  vote.state === 'lost' && (has(vote, 'quorum_lost') || !hasTwoVotes(vote));

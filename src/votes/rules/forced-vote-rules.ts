import { valueOf, type Evidence, type NodeEvidence } from './evidence.ts';
import { isConnected } from './opinion.ts';
import { about, clientsOf, ownCluster, type NodeRule } from './rule.ts';
import { voteError } from './vote-finding.ts';

export const hasForcedVotes = ({ nodes }: Evidence): boolean => nodes.some(({ forcedVotes }) => forcedVotes);

/** Such a node reserves the arbiter's vote with an algorithm of its own. */
export const hasLoneNode = ({ nodes }: Evidence): boolean => nodes.some(({ forcedVotes }) => forcedVotes === 'alone');

/** With ffsplit, one node of more than two gets no vote, and a held device does not start. */
const couldHaveVote = ({ nodes, inventory }: Evidence, { hold }: NodeEvidence): boolean =>
  hold === null && (nodes.length === 2 || inventory.device?.algorithm === 'lms');

/** `off` advises to stop running alone, which must not leave the node without quorum. */
const reservationOf = (evidence: Evidence, node: NodeEvidence): { readonly device?: 'off' | 'disconnected' } => {
  if (node.device.kind === 'down' && couldHaveVote(evidence, node)) return { device: 'off' };
  const daemon = valueOf(node.device);
  return daemon && isConnected(daemon) ? {} : { device: 'disconnected' };
};

/** Nobody has overridden the node's votes. A node that joins one that runs alone takes over its expected votes, which is no fault of its own. */
export const votesAreAsConfigured: NodeRule = (evidence, node) => {
  if (node.forcedVotes === 'alone') return voteError('node_runs_alone', about(node), reservationOf(evidence, node));
  if (!node.forcedVotes || hasLoneNode(evidence)) return null;
  return voteError('votes_set_by_hand', about(node), node.forcedVotes);
};

/** A node that runs alone gives its device votes only to take the arbiter's vote from another node (umpire-alone.sh). */
const hasCompeted = (evidence: Evidence, node: NodeEvidence): boolean =>
  node.forcedVotes === 'alone' &&
  (valueOf(node.quorum)?.device?.votes ?? 0) > 0 &&
  clientsOf(evidence, node).length > 0;

/** That takes only seconds, which is too short for two readings to show both sides quorate. */
export const wasFirstAtArbiter: NodeRule = (evidence, node) => {
  const { nodeId } = node;
  if (nodeId === null || !hasCompeted(evidence, node)) return null;
  const hasRival = ownCluster(evidence)?.clients.some(({ membership }) => membership?.includes(nodeId) === false);
  return hasRival ? voteError('peer_got_vote', about(node)) : null;
};

import type { Evidence } from './evidence.ts';
import { about, type NodeRule } from './rule.ts';
import { voteError } from './vote-finding.ts';

export const hasForcedVotes = ({ nodes }: Evidence): boolean => nodes.some(({ forcedVotes }) => forcedVotes);

/** Nobody has overridden the node's votes. A node that joins one that runs alone takes over its expected votes, which is no fault of its own. */
export const votesAreAsConfigured: NodeRule = ({ nodes }, node) => {
  if (node.forcedVotes === 'alone') return voteError('node_runs_alone', about(node));
  if (!node.forcedVotes || nodes.some(({ forcedVotes }) => forcedVotes === 'alone')) return null;
  return voteError('votes_set_by_hand', about(node), node.forcedVotes);
};

import { quoted } from '../../kernel/shell-word.ts';
import { valueOf } from './evidence.ts';
import { isConnected } from './opinion.ts';
import type { ClusterRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** The devices have followed their qnetd to its present host. */
export const usesPresentHost: ClusterRule = ({ formerQnetd, nodes, inventory: { clusterName } }) => {
  if (!formerQnetd) return null;
  const { address, unit } = formerQnetd;
  const daemons = nodes.flatMap((node) => valueOf(node.device) ?? []);
  const follow = `When all nodes are online, run "umpire reconcile ${quoted(clusterName)}".`;
  if (daemons.some(isConnected)) {
    const message = `The cluster still gets its vote from ${address}, the former host of its arbiter. Keep that host running. ${follow}`;
    return voteWarning('uses_former_host', clusterName, message, { address });
  }
  const message = `The cluster still asks ${address}, the former host of its arbiter, and gets no answer. ${follow} Until then only that host can give it the vote: start it, and run "systemctl enable --now ${unit}" there.`;
  return voteError('uses_former_host', clusterName, message, { address });
};

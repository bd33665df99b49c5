import { valueOf } from './evidence.ts';
import { isConnected } from './opinion.ts';
import type { ClusterRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** The devices have followed their qnetd to its present host. */
export const usesPresentHost: ClusterRule = ({ formerQnetd, nodes, inventory: { clusterName } }) => {
  if (!formerQnetd) return null;
  const { address, unit } = formerQnetd;
  const daemons = nodes.flatMap((node) => valueOf(node.device) ?? []);
  return daemons.some(isConnected)
    ? voteWarning('uses_former_host', clusterName, { address, unit, isConnected: true })
    : voteError('uses_former_host', clusterName, { address, unit, isConnected: false });
};

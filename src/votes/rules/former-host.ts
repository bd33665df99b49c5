import { valueOf } from './evidence.ts';
import { isConnected } from './opinion.ts';
import { repairOf } from './repair.ts';
import type { ClusterRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** The devices have followed their qnetd to its present host, and the record of their cluster to its present qnetd. */
export const usesRecordedQnetd: ClusterRule = ({ unrecordedQnetd: qnetd, nodes, inventory }) => {
  if (!qnetd) return null;
  const daemons = nodes.flatMap((node) => valueOf(node.device) ?? []);
  const params = { address: qnetd.address, unit: qnetd.unit, isConnected: daemons.some(isConnected) };
  const finding = params.isConnected ? voteWarning : voteError;
  return qnetd.kind === 'move'
    ? finding('move_unfinished', inventory.clusterName, { ...params, port: qnetd.port, ...repairOf(inventory) })
    : finding('uses_former_host', inventory.clusterName, params);
};

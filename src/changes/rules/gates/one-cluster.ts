import type { Conflict } from '../../../inventory/clusters/rules/ring-conflicts.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

/** These say to wait or to make the nodes alike, which is harmful if they belong to different clusters. */
export const assumesOneCluster = ({ code }: Finding): boolean =>
  ['views_differ', 'configs_differ', 'versions_differ'].includes(code);

export const notOneCluster = ({ member, other }: Conflict<{ readonly address: string }>): Finding => {
  const addresses = [member.address, other.address];
  const message = `${addresses.join(' and ')} are not in one running cluster: what ${member.address} sends to the ring addresses of its members does not arrive at ${other.address}. One of them may belong to another customer, so leave both as they are. Find out which one is wrong, and run "umpire reconcile" with the SSH address of the right node in --address.`;
  return error('not_one_cluster', other.address, message, { addresses });
};

/** For a job that needs a whole cluster, the absence of a conflict is not enough. */
export const notProven = ({ address }: { readonly address: string }): Finding => {
  const message = `${address} could not show that it is in one cluster with the other nodes, because corosync did not list them as members. Check "corosync-cmapctl runtime.members." on each node.`;
  return error('membership_not_tested', address, message);
};

/** @param other null if the caller may not know whose it is */
export const nodeOfAnother = (
  address: string,
  other: { readonly clusterId: string; readonly clusterName: string; readonly customerName: string } | null,
): Finding =>
  error('node_in_two_clusters', address, {
    reason: 'has-vote',
    ...(other && { clusterId: other.clusterId, detail: other }),
  });

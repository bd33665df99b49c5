import type { Conflict } from '../../../inventory/clusters/rules/ring-conflicts.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

/** These say to wait or to make the nodes alike, which is harmful if they belong to different clusters. */
export const assumesOneCluster = ({ code }: Finding): boolean =>
  ['views_differ', 'configs_differ', 'versions_differ'].includes(code);

export const notOneCluster = ({ member, other }: Conflict<{ readonly address: string }>): Finding =>
  error('not_one_cluster', other.address, { addresses: [member.address, other.address] });

/** For a job that needs a whole cluster, the absence of a conflict is not enough. */
export const notProven = ({ address }: { readonly address: string }): Finding =>
  error('membership_not_tested', address, { reason: 'not-listed' });

/** @param other null if the caller may not know whose it is */
export const nodeOfAnother = (
  address: string,
  other: { readonly clusterId: string; readonly clusterName: string; readonly customerName: string } | null,
): Finding =>
  error('node_in_two_clusters', address, {
    reason: 'has-vote',
    ...(other && { clusterId: other.clusterId, detail: other }),
  });

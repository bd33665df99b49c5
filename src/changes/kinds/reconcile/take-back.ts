import type { ReachedNode } from './node-records.ts';
import type { ReconcileOptions } from './reconcile-options.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { portsOf } from '../../../inventory/arbiters/rules/redirect.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { otherVoteOf } from '../../../votes/rules/other-qnetd.ts';

/** For an onboarded cluster that no qnetd of this service lists. Somebody else may be meant to give its vote now. */
export const takeBackFindings = (
  { target, options }: PlanRequest<ReconcileOptions>,
  members: readonly ReachedNode[],
): Finding[] => {
  const { name, dependencies } = clusterOf(target);
  const other = otherVoteOf(
    { host: voteAddressOf(target.arbiter), ports: portsOf(target.instance) },
    members.flatMap(({ facts: { device } }) => (device.kind === 'known' ? device.value.net : [])),
  );
  const isFormerHost = dependencies.some(({ address }) => address === other?.host);
  const finding = options.takeBack ? warning : error;
  return other && !isFormerHost ? [finding('takes_cluster_back', name, { ...other })] : [];
};

import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { forecast } from './arithmetic.ts';

export interface AdviceQuestion {
  readonly nodeCount: number;
  /** The user has read the three warnings for odd clusters and still wants the device. */
  readonly acceptOddNodeRisk: boolean;
}

const SUBJECT = 'nodes';

/**
 * Advice for a user who wants a quorum device for a cluster of this size.
 *
 * 2 nodes: strongly recommended. Other even numbers: recommended. Odd numbers: refused unless the user accepts the risk, which the three
 * warnings describe in either case. Fewer than 2: refused.
 * The recommendations are those of Proxmox VE's pvecm(1), "Corosync External Vote Support", Supported Setups.
 */
export const adviceFor = ({ nodeCount, acceptOddNodeRisk }: AdviceQuestion): readonly Finding[] => {
  if (!Number.isInteger(nodeCount) || nodeCount < 2) return [error('too_few_nodes', SUBJECT, { nodeCount })];
  const { now, after, afterWithoutQdevice } = forecast(nodeCount, { twoNode: false });
  const { quorum, expectedVotes, qdeviceVotes, nodeLossesSurvived: lossesWithArbiter } = after;
  const lossesWithoutArbiter = afterWithoutQdevice.nodeLossesSurvived;
  const lossesWithoutDevice = now.nodeLossesSurvived;
  const losses = { nodeCount, lossesWithArbiter, lossesWithoutArbiter };
  if (nodeCount === 2) return [info('qdevice_strongly_recommended', SUBJECT, { ...losses, quorum, expectedVotes })];
  if (nodeCount % 2 === 0) return [info('qdevice_recommended', SUBJECT, { ...losses, lossesWithoutDevice })];
  const votes = { nodeCount, qdeviceVotes, expectedVotes, quorum };
  const risks = [
    warning('qdevice_single_point_of_failure', SUBJECT, { ...votes, lossesWithoutArbiter, lossesWithoutDevice }),
    warning('last_node_overload', SUBJECT, { nodeCount, lossesWithArbiter }),
    // The figure is from the same section of pvecm(1): Ceph's monitors count their own majority, without the device.
    warning('ceph_stops_without_majority', SUBJECT, { nodeCount, cephStopsAtNodes: (nodeCount - 1) / 2 }),
  ];
  return acceptOddNodeRisk
    ? risks
    : [error('odd_node_risk_not_accepted', 'acceptOddNodeRisk', { nodeCount }), ...risks];
};

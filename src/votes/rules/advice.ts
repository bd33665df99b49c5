import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { deviceFor, figures, type QuorumFigures } from './arithmetic.ts';

export interface AdviceQuestion {
  readonly nodeCount: number;
  /** The user has read the three warnings for odd clusters and still wants the device. */
  readonly acceptOddNodeRisk: boolean;
}

const SUBJECT = 'nodes';

interface Comparison {
  readonly nodeCount: number;
  readonly plain: QuorumFigures;
  readonly voting: QuorumFigures;
  readonly away: QuorumFigures;
}

const compare = (nodeCount: number): Comparison => {
  const device = deviceFor(nodeCount);
  return {
    nodeCount,
    plain: figures({ nodeCount, device: null, twoNode: false, arbiter: 'down' }),
    voting: figures({ nodeCount, device, twoNode: false, arbiter: 'up' }),
    away: figures({ nodeCount, device, twoNode: false, arbiter: 'down' }),
  };
};

const tooFewNodes = (nodeCount: number): Finding => error('too_few_nodes', SUBJECT, { nodeCount });

const stronglyRecommended = ({ voting, away }: Comparison): Finding =>
  info('qdevice_strongly_recommended', SUBJECT, {
    nodeCount: 2,
    lossesWithArbiter: voting.nodeLossesSurvived,
    lossesWithoutArbiter: away.nodeLossesSurvived,
    quorum: voting.quorum,
    expectedVotes: voting.expectedVotes,
  });

const recommended = ({ nodeCount, plain, voting, away }: Comparison): Finding =>
  info('qdevice_recommended', SUBJECT, {
    nodeCount,
    lossesWithArbiter: voting.nodeLossesSurvived,
    lossesWithoutArbiter: away.nodeLossesSurvived,
    lossesWithoutDevice: plain.nodeLossesSurvived,
  });

const riskNotAccepted = ({ nodeCount }: Comparison): Finding =>
  error('odd_node_risk_not_accepted', 'acceptOddNodeRisk', { nodeCount });

const singlePointOfFailure = ({ nodeCount, plain, voting, away }: Comparison): Finding =>
  warning('qdevice_single_point_of_failure', SUBJECT, {
    nodeCount,
    qdeviceVotes: voting.qdeviceVotes,
    expectedVotes: voting.expectedVotes,
    quorum: voting.quorum,
    lossesWithoutArbiter: away.nodeLossesSurvived,
    lossesWithoutDevice: plain.nodeLossesSurvived,
  });

const lastNodeOverload = ({ nodeCount, voting }: Comparison): Finding =>
  warning('last_node_overload', SUBJECT, { nodeCount, lossesWithArbiter: voting.nodeLossesSurvived });

/** This figure comes from Proxmox VE (pvecm(1), "Corosync External Vote Support", Supported Setups): Ceph's monitors count their own majority, without the device. */
const cephStops = ({ nodeCount }: Comparison): Finding => {
  const tooFew = (nodeCount - 1) / 2;
  return warning('ceph_stops_without_majority', SUBJECT, { nodeCount, cephStopsAtNodes: tooFew });
};

/**
 * Advice for a user who wants a quorum device for a cluster of this size.
 *
 * 2 nodes: strongly recommended. Other even numbers: recommended. Odd numbers: refused unless the user accepts the risk, which the three
 * warnings describe in either case. Fewer than 2: refused.
 * The recommendations are those of Proxmox VE's pvecm(1), "Corosync External Vote Support", Supported Setups.
 */
export const adviceFor = ({ nodeCount, acceptOddNodeRisk }: AdviceQuestion): readonly Finding[] => {
  if (!Number.isInteger(nodeCount) || nodeCount < 2) return [tooFewNodes(nodeCount)];
  const comparison = compare(nodeCount);
  if (nodeCount === 2) return [stronglyRecommended(comparison)];
  if (nodeCount % 2 === 0) return [recommended(comparison)];
  const risks = [singlePointOfFailure(comparison), lastNodeOverload(comparison), cephStops(comparison)];
  return acceptOddNodeRisk ? risks : [riskNotAccepted(comparison), ...risks];
};

import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { deviceFor, figures, type QuorumFigures } from './arithmetic.ts';

export interface AdviceQuestion {
  readonly nodeCount: number;
  /** The user has read the three warnings for odd clusters and still wants the device. */
  readonly acceptOddNodeRisk: boolean;
}

const SUBJECT = 'nodes';

const counted = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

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

const tooFewNodes = (nodeCount: number): Finding =>
  error(
    'too_few_nodes',
    SUBJECT,
    `A quorum device needs at least 2 nodes; this cluster has ${nodeCount}. Join a second node first.`,
    { nodeCount },
  );

const stronglyRecommended = ({ voting, away }: Comparison): Finding =>
  info(
    'qdevice_strongly_recommended',
    SUBJECT,
    `A quorum device is strongly recommended for 2 nodes. With its 1 vote, ${voting.quorum} of ${voting.expectedVotes} votes make quorum, so either node can continue alone, and never both at once. While the arbiter is unavailable, the cluster stays quorate only while both nodes are up (it survives ${away.nodeLossesSurvived} node losses).`,
    { nodeCount: 2, lossesWithArbiter: voting.nodeLossesSurvived, lossesWithoutArbiter: away.nodeLossesSurvived },
  );

const recommended = ({ nodeCount, plain, voting, away }: Comparison): Finding =>
  info(
    'qdevice_recommended',
    SUBJECT,
    `A quorum device is recommended for ${nodeCount} nodes. With its 1 vote the cluster survives the loss of ${counted(voting.nodeLossesSurvived, 'node')} instead of ${plain.nodeLossesSurvived}, and while the arbiter is unavailable it still survives ${away.nodeLossesSurvived}, exactly as without a device.`,
    { nodeCount, lossesWithArbiter: voting.nodeLossesSurvived, lossesWithoutArbiter: away.nodeLossesSurvived },
  );

const riskNotAccepted = ({ nodeCount }: Comparison): Finding =>
  error('odd_node_risk_not_accepted', 'acceptOddNodeRisk', { nodeCount });

const singlePointOfFailure = ({ nodeCount, plain, voting, away }: Comparison): Finding =>
  warning(
    'qdevice_single_point_of_failure',
    SUBJECT,
    `The device would hold ${voting.qdeviceVotes} of ${voting.expectedVotes} votes. While the arbiter is unavailable, all ${nodeCount} nodes together have exactly the ${away.quorum} votes needed for quorum, and the loss of a single node stops the whole cluster. Without a device the same cluster survives the loss of ${counted(plain.nodeLossesSurvived, 'node')}. The arbiter becomes a single point of failure.`,
    {
      nodeCount,
      qdeviceVotes: voting.qdeviceVotes,
      expectedVotes: voting.expectedVotes,
      quorum: voting.quorum,
      lossesWithoutArbiter: away.nodeLossesSurvived,
      lossesWithoutDevice: plain.nodeLossesSurvived,
    },
  );

const lastNodeOverload = ({ nodeCount, voting }: Comparison): Finding =>
  warning(
    'last_node_overload',
    SUBJECT,
    `With the device the cluster stays quorate after the loss of ${counted(voting.nodeLossesSurvived, 'node')} of ${nodeCount}. High availability then moves all services to the one remaining node, which may be overloaded.`,
    { nodeCount, lossesWithArbiter: voting.nodeLossesSurvived },
  );

/** This figure comes from Proxmox VE (pvecm(1), "Corosync External Vote Support", Supported Setups): Ceph's monitors count their own majority, without the device. */
const cephStops = ({ nodeCount }: Comparison): Finding => {
  const tooFew = (nodeCount - 1) / 2;
  return warning(
    'ceph_stops_without_majority',
    SUBJECT,
    `If this cluster runs Ceph: Ceph stops serving when only ${counted(tooFew, 'node')} or fewer of ${nodeCount} remain, even if the device keeps the cluster quorate. The remaining nodes may then be quorate but have no storage.`,
    { nodeCount, cephStopsAtNodes: tooFew },
  );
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

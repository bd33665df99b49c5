import * as firewall from './firewall/vote-rules.ts';
import { isOnline } from './absence-rules.ts';
import * as agreement from './agreement-rules.ts';
import * as atArbiter from './arbiter-rules.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { hasForcedVotes, hasLoneNode, votesAreAsConfigured, wasFirstAtArbiter } from './forced-vote-rules.ts';
import { haIsArmed, hasNoFrozenGuests } from './ha-rules.ts';
import * as onNode from './node-rules.ts';
import { clientComesFromItsNode } from './origin-rules.ts';
import { usesNoOtherQnetd } from './other-qnetd.ts';
import * as risk from './risk-rules.ts';
import { withObstacle, repairOf, type ClusterRule, type NodeRule } from './rule.ts';
import * as view from './view-rules.ts';
import { hasOneVote } from './split-brain-rules.ts';
import { isProvenQuorate } from './verdict.ts';
import { voteError, voteWarning, type VoteFinding } from './vote-finding.ts';
import { isConnected } from './opinion.ts';

/** No hand-over keeps the node's device from starting. Only Umpire may lift a hold, because only it knows which qnetd the others use. */
const deviceIsNotHeld: NodeRule = ({ inventory }, node) => {
  const { name, address, hold, device } = node;
  if (hold === null) return null;
  const held = { subject: address, called: name };
  if (hold === 'brief') return voteWarning('device_in_hand_over', held);
  return voteError('device_held', held, {
    ...repairOf(inventory),
    ...withObstacle(node),
    isStopped: device.kind === 'down',
  });
};

/** The devices have followed their qnetd to its present host, and the record of their cluster to its present qnetd. */
const usesRecordedQnetd: ClusterRule = ({ unrecordedQnetd: qnetd, nodes, inventory }) => {
  if (!qnetd) return null;
  const daemons = nodes.flatMap((node) => valueOf(node.device) ?? []);
  const params = { address: qnetd.address, unit: qnetd.unit, isConnected: daemons.some(isConnected) };
  const finding = params.isConnected ? voteWarning : voteError;
  return qnetd.kind === 'move'
    ? finding('move_unfinished', inventory.clusterName, { ...params, port: qnetd.port, ...repairOf(inventory) })
    : finding('uses_former_host', inventory.clusterName, params);
};

/** What is true of a healthy cluster, most important first. */
const clusterRules: readonly ClusterRule[] = [
  hasOneVote,
  // A cause comes before its consequences.
  firewall.firewallDropsNoNode,
  isProvenQuorate,
  risk.survivesOneMoreFailure,
  risk.hasADevice,
  risk.hasNoUnexpectedDevice,
  hasNoFrozenGuests,
  haIsArmed,
  usesRecordedQnetd,
  usesNoOtherQnetd,
  view.arbiterAnswers,
  view.arbiterRequiresTls,
  atArbiter.isListedOnce,
  atArbiter.nameIsUnique,
  atArbiter.arbiterRunsTheAlgorithm,
  atArbiter.hasNoStrangers,
  atArbiter.strangersAreVerified,
  agreement.membersAreOurs,
  agreement.membershipsAgree,
  agreement.ringIdsAgree,
  agreement.configuredNodesAreOurs,
  agreement.parityFitsTheDevice,
  agreement.configVersionsAgree,
  firewall.firewallAddressesAreFixed,
];

/** What is true of each node of a healthy cluster. */
const nodeRules: readonly NodeRule[] = [
  view.nodeAnswers,
  votesAreAsConfigured,
  wasFirstAtArbiter,
  onNode.isSettled,
  isOnline,
  onNode.sharesTheQuorum,
  onNode.hasTheQuorumOfItsShape,
  onNode.hasNoIncompatibleOption,
  onNode.canStoreItsState,
  onNode.pveClusterRuns,
  onNode.deviceIsConfigured,
  deviceIsNotHeld,
  onNode.castsTheVote,
  view.deviceDaemonAnswers,
  onNode.deviceIsConnected,
  onNode.deviceUsesTls,
  onNode.deviceIsAsExpected,
  atArbiter.hasOneClient,
  atArbiter.clientIsVerified,
  clientComesFromItsNode,
  atArbiter.clientHasAck,
  atArbiter.viewsAgreeOnTheVote,
];

/**
 * These rules are skipped when the device is missing from the configuration, or a person has overridden the votes. Their findings would
 * only be consequences, and their advice would do harm: to start a daemon that cannot start, or to remove `two_node` from two nodes that
 * need it.
 */
const rulesThatNeedTheDevice: readonly NodeRule[] = [
  onNode.hasTheQuorumOfItsShape,
  onNode.hasNoIncompatibleOption,
  onNode.castsTheVote,
  view.deviceDaemonAnswers,
  atArbiter.hasOneClient,
];

/** The device of a node that runs alone only reserves the vote, and `node_runs_alone` says how that stands. */
const rulesThatMisreadAReservation: readonly NodeRule[] = [onNode.deviceIsConnected, onNode.deviceIsAsExpected];

/** These are skipped while a hold keeps the device stopped: they would advise starting it, which does nothing. */
const rulesThatStartTheDevice: readonly NodeRule[] = [
  onNode.castsTheVote,
  view.deviceDaemonAnswers,
  atArbiter.hasOneClient,
];

const rulesFor = (evidence: Evidence, { lacksItsDevice, hold, device }: NodeEvidence): readonly NodeRule[] => {
  if (hasLoneNode(evidence))
    return nodeRules.filter((rule) => ![...rulesThatNeedTheDevice, ...rulesThatMisreadAReservation].includes(rule));
  if (lacksItsDevice || hasForcedVotes(evidence))
    return nodeRules.filter((rule) => !rulesThatNeedTheDevice.includes(rule));
  if (hold !== null && device.kind === 'down')
    return nodeRules.filter((rule) => !rulesThatStartTheDevice.includes(rule));
  return nodeRules;
};

export const findingsIn = (evidence: Evidence): readonly VoteFinding[] =>
  [
    ...clusterRules.map((rule) => rule(evidence)),
    ...evidence.nodes.flatMap((node) => rulesFor(evidence, node).map((rule) => rule(evidence, node))),
  ].filter((finding) => finding !== null);

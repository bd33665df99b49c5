import { figures, furtherLosses, type QuorumFigures, type Shape } from '../../../votes/rules/arithmetic.ts';
import { countsDeviceVotes } from '../../../votes/rules/opinion.ts';
import { seenNodes, type NodeFound } from './situation.ts';

/** The cluster as its nodes report it (invariant 35). A vote that reaches only some of them is not counted on. */
export const figuresNow = (nodes: readonly NodeFound[], shape: Shape): QuorumFigures => {
  const { device } = shape;
  const statuses = seenNodes(nodes).flatMap(({ facts: { quorum } }) => (quorum.kind === 'known' ? quorum.value : []));
  const hasVote = device && statuses.length > 0 && statuses.every((status) => countsDeviceVotes(status, device));
  const arbiter = hasVote ? 'up' : 'down';
  const online = Math.max(0, ...statuses.map(({ members }) => members.length));
  const whole = figures({ ...shape, arbiter });
  return { ...whole, nodeLossesSurvived: furtherLosses({ ...shape, online, quorum: whole.quorum, arbiter }) };
};

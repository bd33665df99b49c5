import { fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { Instant } from '../../kernel/time.ts';
import { expectedVotesOf } from './arithmetic.ts';
import { nodesInWords, type Reason } from './device-vote.ts';
import { evidenceIn } from './evidence.ts';
import { routerFindings, routersIn, routersLost } from './guest-routers.ts';
import { lossesSurvived, type LossesSurvived } from './losses.ts';
import { predict, problemsWith, type Failure, type Prediction } from './prediction.ts';
import { presentSituation } from './present-situation.ts';
import { leavingNodes, possiblyLeavingNodes } from './readiness.ts';
import { withoutPushes } from './pushes.ts';
import { healthySituation, isUnknown, lastListed, type Situation, type Unknown } from './situation.ts';
import { isFresh, type ClusterViews } from './views.ts';
import type { WhatIf } from './what-if.ts';

/** `now`: the cluster as it is. `healthy`: as it would be if nothing were broken. */
export type StartingPoint = 'now' | 'healthy';

export interface WhatIfAnswer extends WhatIf {
  readonly verdict: Prediction['verdict'] | 'unknown';
  readonly from: StartingPoint;
  /** When the oldest view behind the answer was taken. */
  readonly asOf: Instant | null;
  /** What the cluster could lose after this failure. */
  readonly lossesSurvived: LossesSurvived;
  /** Risks that the votes do not show. */
  readonly findings: readonly Finding[];
  readonly assumed: Pick<Situation, 'device' | 'tieBreaker' | 'twoNode' | 'activePartition'> & {
    readonly tieBreakerSeen: boolean;
  };
}

const READ = 'corosync-quorumtool, corosync-qdevice-tool and corosync-qnetd-tool';

const IF_HEALTHY: Reason = {
  text: 'This assumes a healthy cluster, whatever its state is now.',
  source: 'votequorum(5)',
};

/** What is broken before the failure. */
const damageIn = ({ down, partitions, arbiter, disconnected, unwritable, device, names }: Situation): Reason[] => {
  const sides = partitions.map((partition) => nodesInWords(partition, names));
  const texts = [
    down.length > 0 && `Already down: ${nodesInWords(down, names)}.`,
    sides.length > 1 && `The cluster is already split: ${sides.join(' / ')}.`,
    unwritable.length > 0 &&
      `corosync cannot store its state on ${nodesInWords(unwritable, names)}, so it exits there whenever a node leaves or joins.`,
    device && arbiter === 'down' && 'qnetd is not running on the arbiter.',
    device &&
      arbiter === 'up' &&
      disconnected.length > 0 &&
      `The quorum ${disconnected.length > 1 ? 'devices' : 'device'} on ${nodesInWords(disconnected, names)} ${disconnected.length > 1 ? 'are' : 'is'} not connected to the arbiter, so the vote does not count there.`,
  ];
  return texts.flatMap((text) => (text ? [{ text, source: READ }] : []));
};

const oldestFreshView = ({ arbiter, nodes, at, limits }: ClusterViews): Instant | null => {
  const views = [
    ...nodes.filter((view) => isFresh(view, at, limits.nodeFreshMs)),
    ...(arbiter && isFresh(arbiter, at, limits.arbiterFreshMs) ? [arbiter] : []),
  ];
  return views.length === 0 ? null : (Math.min(...views.map((view) => view.at)) as Instant);
};

const answerFrom = (
  situation: Situation | Unknown,
  from: StartingPoint,
  failure: Failure,
  views: ClusterViews,
): WhatIfAnswer => {
  const start = isUnknown(situation) ? healthySituation(views) : situation;
  const { device, tieBreaker, twoNode, activePartition } = start;
  const assumed = { device, tieBreaker, tieBreakerSeen: lastListed(views) !== null, twoNode, activePartition };
  const findings = routerFindings(views.inventory.clusterName, routersIn(views));
  const cutOff = routersLost(views, failure);
  const prediction = predict(situation, cutOff.length > 0 ? { ...failure, isArbiterDown: true } : failure);
  if (isUnknown(prediction)) {
    return {
      verdict: 'unknown',
      from,
      asOf: null,
      expectedVotes: expectedVotesOf({ nodeCount: start.nodes.length, device, twoNode }),
      quorum: start.quorum,
      quorate: [],
      outcomes: [],
      reasons: [{ text: `The present state of the cluster is not known: ${prediction.unknown}`, source: READ }],
      lossesSurvived: lossesSurvived(prediction),
      findings,
      assumed,
    };
  }
  const { after, reasons, ...result } = prediction;
  return {
    ...result,
    from,
    asOf: from === 'now' ? oldestFreshView(views) : null,
    reasons: [...(from === 'now' ? damageIn(start) : [IF_HEALTHY]), ...cutOff, ...reasons],
    lossesSurvived: lossesSurvived(after),
    findings,
    assumed,
  };
};

/** A node that is shutting down counts as down, although its vote is still there. An answer that needs one that may be is unknown. */
const answerNow = (failure: Failure, views: ClusterViews): WhatIfAnswer => {
  const evidence = evidenceIn(views);
  const situation = presentSituation(evidence);
  if (isUnknown(situation)) return answerFrom(situation, 'now', failure, views);
  const { down = [] } = failure;
  const isCounted = (id: NodeId): boolean => !situation.down.includes(id) && !down.includes(id);
  const without = (ids: readonly NodeId[]): WhatIfAnswer =>
    answerFrom(situation, 'now', { ...failure, down: [...down, ...ids] }, views);
  const leaving = leavingNodes(evidence).filter(isCounted);
  const doubtful = possiblyLeavingNodes(evidence).filter(isCounted);
  const answer = without(leaving);
  if (
    answer.verdict === 'keeps-quorum' &&
    doubtful.length > 0 &&
    without([...leaving, ...doubtful]).verdict !== answer.verdict
  ) {
    const unknown = `Umpire cannot tell whether a shutdown has begun on ${nodesInWords(doubtful, situation.names)}.`;
    return answerFrom({ unknown }, 'now', failure, views);
  }
  if (leaving.length === 0) return answer;
  const text = `Shutting down, and so counted as down: ${nodesInWords(leaving, situation.names)}.`;
  return { ...answer, reasons: [{ text, source: 'systemctl is-system-running' }, ...answer.reasons] };
};

const WORST_FIRST: readonly WhatIfAnswer['verdict'][] = ['loses-quorum', 'unknown', 'partly', 'keeps-quorum'];

const isWorse = (a: WhatIfAnswer, b: WhatIfAnswer): boolean =>
  a.verdict === b.verdict
    ? a.quorate.length < b.quorate.length
    : WORST_FIRST.indexOf(a.verdict) < WORST_FIRST.indexOf(b.verdict);

/**
 * Answers a question about a failure from the views of a cluster. As for the state, reports from agents count only if they make the answer
 * worse.
 * @returns `what_if_…` errors if the question does not fit the cluster
 */
export const answerWhatIf = (views: ClusterViews, from: StartingPoint, failure: Failure): Result<WhatIfAnswer> => {
  const polledViews = withoutPushes(views);
  const healthy = healthySituation(views);
  const start = from === 'healthy' ? healthy : presentSituation(evidenceIn(polledViews));
  const problems = problemsWith(failure, healthy, isUnknown(start) ? healthy.nodes : start.down);
  if (problems.length > 0) return fail(...problems);
  if (from === 'healthy') return succeed(answerFrom(start, from, failure, polledViews));
  const polled = answerNow(failure, polledViews);
  const reported = answerNow(failure, views);
  return succeed(isWorse(reported, polled) ? reported : polled);
};

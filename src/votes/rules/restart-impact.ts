import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { lockHeld } from '../../inventory/reboot-locks/rules/owner.ts';
import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import { evidenceIn, type Evidence } from './evidence.ts';
import { predict } from './prediction.ts';
import { presentSituation } from './present-situation.ts';
import { withoutPushes } from './pushes.ts';
import { leavingNodes, possiblyLeavingNodes, unsettledNodes } from './readiness.ts';
import { isUnknown } from './situation.ts';
import { verdictOf } from './verdict.ts';
import type { ClusterViews } from './views.ts';

/** What would happen to a cluster if its qnetd stopped now. `lost`: it has already lost quorum. */
export type Impact = 'stays-quorate' | 'would-lose' | 'not-known' | 'lost';

export interface RestartImpact {
  readonly impact: Impact;
  readonly reason: Finding;
}

/** @param why the end of a sentence */
export const notKnown = (name: string, why: string): RestartImpact => ({
  impact: 'not-known',
  reason: warning('restart_impact_unknown', name, { reason: 'not-predicted', detail: why }),
});

/** Whether the nodes' own votes are enough (invariants 4 and 5). */
export const byVotes = (
  name: string,
  { own, quorum }: { readonly own: number; readonly quorum: number },
): RestartImpact => {
  const params = { votesWithoutDevice: own, quorum };
  if (own >= quorum) return { impact: 'stays-quorate', reason: info('restart_keeps_quorum', name, params) };
  return { impact: 'would-lose', reason: error('restart_loses_quorum', name, params) };
};

export const alreadyLost = (name: string): RestartImpact => ({
  impact: 'lost',
  reason: info('quorum_lost_already', name),
});

/** A node that is shutting down still has its vote, but not for long. @returns null if all nodes run as usual */
const whileUnsettled = (evidence: Evidence): RestartImpact | null => {
  const [reason] = unsettledNodes(evidence);
  return reason ? { impact: leavingNodes(evidence).length > 0 ? 'would-lose' : 'not-known', reason } : null;
};

/** In an `ok` cluster every node is online, so their own votes are enough while they stay. */
export const whileOk = (views: ClusterViews): RestartImpact =>
  whileUnsettled(evidenceIn(withoutPushes(views))) ??
  whileUnsettled(evidenceIn(views)) ?? {
    impact: 'stays-quorate',
    reason: info('restart_keeps_quorum', views.inventory.clusterName, { allOnline: true }),
  };

/** Its node may go at any moment, however well the cluster looks now (invariant 55). */
export const whileLocked = (lock: KnownLock): RestartImpact => ({ impact: 'would-lose', reason: lockHeld(lock) });

/** @param down the nodes that go together with qnetd */
const predicted = (evidence: Evidence, down: readonly NodeId[]): RestartImpact => {
  const name = evidence.inventory.clusterName;
  const prediction = predict(presentSituation(evidence), { isArbiterDown: true, down });
  if (isUnknown(prediction)) return notKnown(name, prediction.unknown);
  return byVotes(name, { own: Math.max(...prediction.outcomes.map(({ votes }) => votes)), quorum: prediction.quorum });
};

const impactIn = (views: ClusterViews): RestartImpact => {
  const evidence = evidenceIn(views);
  const name = evidence.inventory.clusterName;
  if (verdictOf(evidence) === 'lost') return alreadyLost(name);
  const counted = predicted(evidence, []);
  if (counted.impact !== 'stays-quorate') return counted;
  const needsDoubtful = predicted(evidence, possiblyLeavingNodes(evidence)).impact !== 'stays-quorate';
  return whileUnsettled(evidence) ?? (needsDoubtful ? notKnown(name, 'a node may be shutting down.') : counted);
};

const WORST_FIRST: readonly Impact[] = ['would-lose', 'not-known', 'lost', 'stays-quorate'];

/**
 * Whether a cluster would lose quorum if qnetd stopped now. As for the state, reports from agents count only if they make the result worse: an attacker with a
 * node's token must not be able to make an unsafe restart look safe.
 */
export const restartImpactFrom = (views: ClusterViews): RestartImpact => {
  const polled = impactIn(withoutPushes(views));
  const reported = impactIn(views);
  return WORST_FIRST.indexOf(reported.impact) < WORST_FIRST.indexOf(polled.impact) ? reported : polled;
};

/** Whether qnetd can stop: every cluster is known to keep quorum, or has already lost it. */
export const isSafe = (impacts: readonly Pick<RestartImpact, 'impact'>[]): boolean =>
  impacts.every(({ impact }) => impact === 'stays-quorate' || impact === 'lost');

export type RestartVerdict = 'safe' | 'unsafe' | 'unknown';

/** `unsafe` needs a cluster that is known to lose quorum; every other obstacle is something that Umpire does not know. */
export const restartVerdict = (safe: boolean, impacts: readonly Pick<RestartImpact, 'impact'>[]): RestartVerdict => {
  if (safe) return 'safe';
  return impacts.some(({ impact }) => impact === 'would-lose') ? 'unsafe' : 'unknown';
};

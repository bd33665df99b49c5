import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { fewerLosses } from './losses.ts';
import type { Presence, State, VoteState } from './vote-state.ts';
import { isUnproven } from './verdict.ts';
import { ageMs, isFresh, type NodeView, type ClusterViews } from './views.ts';
import { voteInfo, type VoteFinding, type VoteFindingCode } from './vote-finding.ts';

/**
 * From best to worst. Reports, for which a node's token is enough, can move a cluster down this list but never up. `unseen` is an `unknown`
 * cluster that is provably quorate and only lacks some views: a report can then add a fault, but cannot hide one that the service has seen.
 */
const BADNESS: Readonly<Record<State | 'unseen', number>> = { ok: 0, unseen: 1, 'at-risk': 2, unknown: 3, lost: 4 };
const ABSENCE: Readonly<Record<Presence, number>> = { present: 0, degraded: 1, unknown: 2, absent: 2 };

/** A larger difference is reported, although nothing depends on a node's clock here. The same limit as for certificates (`changes/rules/gates/host-gates.ts`). */
const MAX_SKEW_MS = 30 * SECOND_MS;

/** These lead to an alert or a second reading, so they count even if the service cannot reach the nodes and the state stays unknown. */
const NEVER_DROPPED: readonly VoteFindingCode[] = ['split_brain_suspected', 'device_held'];

const isPush = ({ source }: NodeView): boolean => source === 'push';

/** Only the evidence that the service has read itself. */
export const withoutPushes = (views: ClusterViews): ClusterViews => ({
  ...views,
  nodes: views.nodes.filter((view) => !isPush(view)),
});

const badnessOf = ({ state, findings }: VoteState): number =>
  BADNESS[state === 'unknown' && !isUnproven(findings.map(({ code }) => code)) ? 'unseen' : state];

const isMoreAbsent = (a: Presence, b: Presence): boolean => ABSENCE[a] > ABSENCE[b];

const isWorse = (a: VoteState, b: VoteState): boolean =>
  badnessOf(a) === badnessOf(b) ? isMoreAbsent(a.presence, b.presence) : badnessOf(a) > badnessOf(b);

/**
 * The state without the agents' reports, or with them if that is worse. The service must confirm good news from an agent with a reading of
 * its own, while bad news counts at once. So no number of reports can improve the state.
 * @param evaluate evaluates all given views equally
 */
export const loweredByPushes = (evaluate: (views: ClusterViews) => VoteState, views: ClusterViews): VoteState => {
  const pushes = views.nodes.filter(isPush);
  if (pushes.length === 0) return evaluate(views);
  const polled = evaluate(withoutPushes(views));
  const reported = evaluate(views);
  const worse = isWorse(reported, polled) ? reported : polled;
  // A reported fault makes the state worse, but does not prove that the vote is present: if that was unknown, it stays unknown.
  const presence = isMoreAbsent(polled.presence, worse.presence) ? polled.presence : worse.presence;
  const others = reported.findings
    .filter(({ code }) => reported.state === worse.state || NEVER_DROPPED.includes(code))
    .filter((finding) => !sameIn(worse, finding));
  // An agent may have seen a node come back and crash since the service last read how it had left.
  const current = worse.findings.map((one) => {
    const newer = sameIn(reported, one);
    return newer && isCleanAbsence(one) && !isCleanAbsence(newer) ? newer : one;
  });
  const findings = [...current, ...others, ...agentFindings(pushes, views)];
  const lossesSurvived = fewerLosses(polled.lossesSurvived, reported.lossesSurvived);
  return { ...worse, presence, findings, lossesSurvived, sources: reported.sources };
};

const isCleanAbsence = ({ code, params }: VoteFinding): boolean =>
  code === 'node_offline' && params['reason'] === 'shut_down';

const sameIn = ({ findings }: VoteState, { code, subject }: VoteFinding): VoteFinding | undefined =>
  findings.find((finding) => finding.code === code && finding.subject === subject);

/** Checks the agents themselves, by the newest report of each registered node. */
const agentFindings = (pushes: readonly NodeView[], { inventory, at, limits }: ClusterViews): VoteFinding[] =>
  inventory.nodes.flatMap((node) => {
    const subject = subjectOf(node, inventory.nodes);
    const last = pushes.filter((view) => view.id === node.id).toSorted((a, b) => b.at - a.at)[0];
    if (!last) return [];
    if (!isFresh(last, at, limits.nodeFreshMs)) return [voteInfo('agent_silent', subject, { ageMs: ageMs(last, at) })];
    const offsetMs = last.clockOffsetMs ?? 0;
    const seconds = Math.round(offsetMs / SECOND_MS);
    return Math.abs(offsetMs) > MAX_SKEW_MS ? [voteInfo('node_clock_differs', subject, { seconds })] : [];
  });

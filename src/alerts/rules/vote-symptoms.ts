import type { Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import type { ArbiterVote, Presence, State } from '../../votes/rules/vote-state.ts';
import {
  awaitsReading,
  hasProbablyStopped,
  hasSilentLoneNode,
  hasStopped,
  isSplitSuspected,
} from '../../votes/rules/split-brain.ts';
import { isUnproven } from '../../votes/rules/verdict.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import { REFUSALS } from '../../diagnosis/rules/access.ts';
import { reasonOf } from '../../diagnosis/rules/cluster-facts.ts';
import { unauthorisedClientsIn } from '../../diagnosis/rules/strangers.ts';
import { isMissingView } from '../../votes/rules/view-rules.ts';
import type { AlertRuleName } from './rule.ts';
import { bad, symptomOf, verdictFrom, withCodes, type Symptom, type SymptomVerdict } from './symptom.ts';

export interface JudgedVote {
  readonly clusterName: string;
  readonly state: State;
  readonly since: Instant;
  readonly presence: Presence;
  readonly findings: readonly Finding[];
  readonly arbiterVote: ArbiterVote | null;
  readonly lossesWithArbiter: number | null;
  readonly lossesWithoutArbiter: number | null;
  readonly judgedAt: Instant;
  /** The state is `lost`, and was `unknown` before. */
  readonly wasUnknown?: boolean;
  /** A node was last read before Umpire started. */
  readonly isUnread?: boolean;
}

const MEMBERSHIP_CODES = ['unexpected_member', 'configured_nodes_differ', 'parity_flipped', 'node_is_another'] as const;

/** Without qnetd there is no vote, whatever the nodes last reported. */
const isVoteAbsent = ({ state, presence, findings }: JudgedVote): boolean =>
  state === 'at-risk' && (presence === 'absent' || withCodes(findings, ['qnetd_down']).length > 0);

/** A missing vote has its own alert, which already says that the next failure may stop the cluster. */
const nextFailureVerdict = (vote: JudgedVote): SymptomVerdict =>
  isVoteAbsent(vote)
    ? 'unclear'
    : verdictFrom(withCodes(vote.findings, ['one_failure_from_loss']), vote.lossesWithArbiter === null);

/** Its outage is about to end, and is then reported as one that is over. */
const isStarting = ({ findings }: JudgedVote): boolean =>
  withCodes(findings, ['quorum_lost']).some(({ params }) => params['isStarting'] === true);

const lossVerdict = (vote: JudgedVote): SymptomVerdict => {
  if (vote.isUnread) return 'unclear';
  if (hasProbablyStopped(vote)) return 'bad';
  return vote.state === 'unknown' || isStarting(vote) || awaitsReading(vote) ? 'unclear' : bad(hasStopped(vote));
};

const RECONNECT_SECONDS = 15;
const JOIN_SECONDS = 9;
const LOGIN_SECONDS = 20;
/** The nodes of a site boot about this far apart after a power cut, and the one that ran last needs half of it for its vote. */
const BOOT_SECONDS = 60;

const waitsAfterBoot = (findings: readonly Finding[]): boolean =>
  findings.some(({ params }) => params['waitsFor'] === 'nodes' || params['waitsFor'] === 'arbiter');

/** Such a node counts as running until the next login has timed out. */
const hasRefused = (findings: readonly Finding[]): boolean =>
  findings.some(
    (one) => [...REFUSALS, 'ssh_connection_refused'].includes(reasonOf(one)) && one.code === 'node_unreachable',
  );

/** When a switch returns, a node may answer before it has found its peer and the arbiter again. */
const lossDelay = ({ state, since, judgedAt, wasUnknown, findings }: JudgedVote): number | undefined => {
  if (waitsAfterBoot(findings)) return BOOT_SECONDS;
  const has = (code: FindingCode): boolean => withCodes(findings, [code]).length > 0;
  const wasSilent = wasUnknown || (state === 'unknown' && judgedAt - since > JOIN_SECONDS * SECOND_MS);
  if (wasUnknown && has('cluster_absent_at_arbiter') && has('device_not_connected')) return RECONNECT_SECONDS;
  if (has('node_offline') && hasRefused(findings)) return LOGIN_SECONDS;
  const areAllRunning = has('memberships_differ') && !has('node_unreachable') && !has('corosync_down');
  return wasSilent || areAllRunning ? JOIN_SECONDS : undefined;
};

/** qnetd decides again when a node that has booted joins. The others keep the vote meanwhile. */
const absenceDelay = ({ arbiterVote, findings }: JudgedVote): number | undefined =>
  arbiterVote === 'wait-for-reply' && waitsAfterBoot(findings) ? RECONNECT_SECONDS : undefined;

const lossSummary = (vote: JudgedVote): string =>
  hasSilentLoneNode(vote)
    ? `Cluster ${vote.clusterName} has no quorum, unless a silent node still runs alone.`
    : `Cluster ${vote.clusterName} has ${hasProbablyStopped(vote) ? 'probably ' : ''}lost its quorum.`;

/** A cluster whose state got worse or unknown is still at risk. */
const riskVerdict = ({ state }: JudgedVote): SymptomVerdict =>
  state === 'ok' ? 'fine' : state === 'at-risk' ? 'bad' : 'unclear';

const OUTAGE_CODES = ['node_offline', 'corosync_down', 'qdevice_down', 'device_not_connected'] as const;
const OUTAGE_DELAY_SECONDS = 45;

/** A cluster that would survive another failure has no earlier alert, and only a reboot needs the rule's five minutes. */
const riskDelay = ({ findings, lossesWithArbiter }: JudgedVote): number | undefined => {
  const hasOutage = withCodes(findings, OUTAGE_CODES).some(({ params }) => params['reason'] !== 'shut_down');
  return hasOutage && (lossesWithArbiter ?? 0) > 0 ? OUTAGE_DELAY_SECONDS : undefined;
};

const survives = ({ lossesWithArbiter: now, lossesWithoutArbiter: alone }: JudgedVote): string => {
  if (now === null) return 'It is unknown how many more node failures it can survive.';
  if (now === 0) return 'The next node failure can stop it.';
  const without = alone === null || alone === now ? '' : `, or ${alone} if the arbiter fails too`;
  return `It can survive ${now} more node ${now === 1 ? 'failure' : 'failures'}${without}.`;
};

const unknownSummary = ({ clusterName: name, findings }: JudgedVote): string =>
  isUnproven(findings.map(({ code }) => code))
    ? `Umpire cannot tell whether cluster ${name} has its vote.`
    : `Cluster ${name} is quorate, but a report is missing, so Umpire cannot tell whether it has its vote.`;

export const voteSymptoms = (vote: JudgedVote): readonly Symptom[] => {
  const { clusterName: name, state, since, presence, findings, judgedAt } = vote;
  const details = {
    vote: {
      state,
      presence,
      arbiter: vote.arbiterVote,
      lossesSurvived: { withArbiter: vote.lossesWithArbiter, withoutArbiter: vote.lossesWithoutArbiter },
    },
  };
  const symptom = (verdict: SymptomVerdict, rule: AlertRuleName, began: Instant, summary: string): Symptom => ({
    rule,
    verdict,
    since: began,
    summary,
    findings,
    details,
  });
  const unauthorised = unauthorisedClientsIn(findings);
  const differing = withCodes(findings, MEMBERSHIP_CODES);
  const isKnown = state !== 'lost' && state !== 'unknown';
  const arbiterUnseen = state === 'unknown' || withCodes(findings, ARBITER_UNSEEN_CODES).length > 0;
  const fatal = isKnown ? nextFailureVerdict(vote) : 'unclear';
  // These alerts stay open when the cluster stops or goes silent, and must then no longer say what it survives.
  const absent = isKnown
    ? `Cluster ${name} is running without the arbiter’s vote. ${survives(vote)}`
    : `Cluster ${name} has lost the arbiter’s vote.`;
  const atRisk = isKnown ? `Cluster ${name} is at risk. ${survives(vote)}` : `Cluster ${name} is at risk.`;
  const intruded = `An unauthorised client is connected to the arbiter as cluster ${name}.`;
  const changed = `The nodes of cluster ${name} differ from the registered ones.`;
  return [
    ...twoVoteSymptoms(vote, details),
    {
      ...symptom(lossVerdict(vote), 'vote_lost', state === 'lost' ? since : judgedAt, lossSummary(vote)),
      afterSeconds: lossDelay(vote),
      restartsDelay: state === 'unknown' && !isUnproven(findings.map(({ code }) => code)),
    },
    {
      ...symptom(isKnown ? bad(isVoteAbsent(vote)) : 'unclear', 'vote_absent', judgedAt, absent),
      hasFigures: true,
      afterSeconds: absenceDelay(vote),
    },
    symptom(fatal, 'next_failure_fatal', judgedAt, `One more failure would stop cluster ${name}.`),
    { ...symptom(riskVerdict(vote), 'vote_at_risk', since, atRisk), hasFigures: true, afterSeconds: riskDelay(vote) },
    // From `judgedAt`, not `since`: after a downtime of this service, the next reports get time to arrive.
    symptom(bad(state === 'unknown'), 'vote_unknown', judgedAt, unknownSummary(vote)),
    symptomOf('imposter', unauthorised, { isBlind: arbiterUnseen, since: judgedAt, details }, intruded),
    symptomOf('membership_differs', differing, { isBlind: state === 'unknown', since: judgedAt, details }, changed),
  ];
};

export const TWO_VOTE_RULES: readonly AlertRuleName[] = [
  'split_brain',
  'split_brain_unchecked',
  'two_qnetds',
  'device_held',
];

/** Without the arbiter's list of clients, nothing says that there are no unknown ones. */
const ARBITER_UNSEEN_CODES: readonly FindingCode[] = [
  'arbiter_not_read',
  'arbiter_view_stale',
  'arbiter_unreadable',
  'qnetd_down',
];

interface Vote extends Pick<JudgedVote, 'clusterName' | 'state' | 'findings' | 'judgedAt'> {
  /** Whether the cluster is only registered. */
  readonly isRegistered?: boolean;
}

export const signsOfSplitBrain = (findings: readonly Finding[]): readonly Finding[] =>
  withCodes(findings, ['two_quorate_partitions', 'peer_got_vote']);

/** A pager may show nothing but the summary. */
const splitSummary = (name: string, [finding]: readonly Finding[]): string => {
  const stop = finding?.params['stop'];
  return `Cluster ${name} has a split brain.${Array.isArray(stop) ? ` Stop ${stop.join(', ')} now.` : ''}`;
};

export const twoVoteSymptoms = (vote: Vote, details: Symptom['details'] = {}): readonly Symptom[] => {
  const { clusterName: name, state, findings, judgedAt: since } = vote;
  const symptom = (rule: AlertRuleName, found: readonly Finding[], isBlind: boolean, summary: string): Symptom =>
    symptomOf(rule, found, { isBlind, since, details }, summary);
  const held = withCodes(findings, ['device_held']);
  const split = withCodes(findings, ['two_quorate_partitions']);
  const isNodeUnseen = findings.some((one) => isMissingView(one) && !ARBITER_UNSEEN_CODES.includes(one.code));
  // Another tool's device may use a qnetd that Umpire never reads, and its state then stays unknown.
  const usesUnreadQnetd = vote.isRegistered === true && withCodes(findings, ['arbiter_not_read']).length > 0;
  const isStateUnknown = state === 'unknown' && !usesUnreadQnetd;
  // A node that has gone silent may still be quorate, or vote elsewhere.
  const isBlind = isNodeUnseen || isStateUnknown;
  const isUnclear = isBlind || isSplitSuspected(vote);
  const unchecked = `Guests of cluster ${name} may run twice after a split brain.`;
  const divided = `The nodes of cluster ${name} use different qnetds. A cut between them causes a split brain.`;
  return [
    symptom('split_brain', split, isUnclear, splitSummary(name, split)),
    symptom('split_brain_unchecked', signsOfSplitBrain(findings), isUnclear, unchecked),
    symptom('two_qnetds', withCodes(findings, ['nodes_on_two_qnetds']), isUnclear || split.length > 0, divided),
    symptom('device_held', held, isBlind, `A quorum device of cluster ${name} stays held.`),
  ];
};

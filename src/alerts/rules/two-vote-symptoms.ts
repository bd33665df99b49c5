import type { Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import type { Instant } from '../../kernel/time.ts';
import { isMissingView } from '../../votes/rules/view-rules.ts';
import { isSplitSuspected } from '../../votes/rules/split-brain.ts';
import type { State } from '../../votes/rules/vote-state.ts';
import type { AlertRuleName } from './rule.ts';
import { symptomOf, withCodes, type Symptom } from './symptom.ts';

export const TWO_VOTE_RULES: readonly AlertRuleName[] = [
  'split_brain',
  'split_brain_unchecked',
  'two_qnetds',
  'device_held',
];

/** Without the arbiter's list of clients, nothing says that there are no unknown ones. */
export const ARBITER_UNSEEN_CODES: readonly FindingCode[] = [
  'arbiter_not_read',
  'arbiter_view_stale',
  'arbiter_unreadable',
  'qnetd_down',
];

interface Vote {
  readonly clusterName: string;
  readonly state: State;
  readonly findings: readonly Finding[];
  readonly judgedAt: Instant;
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
  return [
    symptom('split_brain', split, isUnclear, splitSummary(name, split)),
    symptom(
      'split_brain_unchecked',
      signsOfSplitBrain(findings),
      isUnclear,
      `Guests of cluster ${name} may run twice after a split brain.`,
    ),
    symptom(
      'two_qnetds',
      withCodes(findings, ['nodes_on_two_qnetds']),
      isUnclear || split.length > 0,
      `The nodes of cluster ${name} use different qnetds. A cut between them causes a split brain.`,
    ),
    symptom('device_held', held, isBlind, `A quorum device of cluster ${name} stays held.`),
  ];
};

import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { AlertChange } from './judge.ts';
import { ruleIs, type AlertRuleName } from './rule.ts';
import { withCodes, type Symptom } from './symptom.ts';
import type { JudgedVote } from './vote-symptoms.ts';

type Vote = Pick<JudgedVote, 'findings' | 'judgedAt'>;

/** A job stops devices and qnetds, but no node and no host. */
const NOT_BY_JOBS = ['node_offline', 'corosync_down', 'arbiter_unreadable'] as const;

/** Until every node has been read again, also in a large fleet. */
const OUTDATED_FOR_MS = 2 * MINUTE_MS;

/**
 * qnetd grants the vote to every node that says it is not connected, so one of the two readings is out of date. Either the vote is already
 * back, or the next reading of the arbiter shows why it is not.
 */
const isOutdated = ({ findings, judgedAt }: Vote, now: Instant): boolean => {
  const granted = withCodes(findings, ['views_disagree']).filter(({ params }) => params['arbiterSays'] === 'ack');
  const disconnected = withCodes(findings, ['device_not_connected']);
  return (
    now - judgedAt < OUTDATED_FOR_MS &&
    disconnected.length > 0 &&
    disconnected.every((node) => granted.some(({ subject }) => subject === node.subject))
  );
};

/** Whether what the vote lacks is the work of a running job, or has probably ended already. */
export const isExcused = (vote: Vote, isJobRunning: boolean, now: Instant): boolean =>
  withCodes(vote.findings, NOT_BY_JOBS).length === 0 && (isJobRunning || isOutdated(vote, now));

/** The one subject of all faults, apart from the verdict that follows from them. */
export const onlyCulpritOf = ({ findings }: Vote): string | undefined => {
  const faults = findings.filter(({ code, severity }) => severity !== 'info' && code !== 'one_failure_from_loss');
  return faults.every(({ subject }) => subject === faults[0]?.subject) ? faults[0]?.subject : undefined;
};

/** An unclear verdict neither opens an alert nor resolves one. */
export const excused = (symptom: Symptom): Symptom =>
  symptom.verdict === 'bad' && ruleIs(symptom.rule, 'excusable') ? { ...symptom, verdict: 'unclear' } : symptom;

interface Decided {
  readonly rule: { readonly name: AlertRuleName };
  readonly change: AlertChange;
}

/** Faults that do not end when the arbiter returns. */
const OTHER_FAULTS = ['node_offline', 'corosync_down', 'qdevice_down', 'memberships_differ'] as const;

/** `views_disagree`: the arbiter lists the nodes again, but they have not been read since. */
const isVoteReturning = ({ rule, verdict, findings }: Symptom): boolean =>
  rule === 'vote_absent' &&
  (verdict === 'fine' || withCodes(findings, ['views_disagree']).length > 0) &&
  withCodes(findings, OTHER_FAULTS).length === 0;

/** Opens no lesser alert while a missing vote returns. If its problem lasts, it opens when `vote_absent` is resolved. */
export const withoutAftermath = <Decision extends Decided>(
  decisions: readonly Decision[],
  open: readonly { readonly rule: AlertRuleName }[],
  symptoms: readonly Symptom[],
): readonly Decision[] => {
  const wasOpen = open.some(({ rule }) => rule === 'vote_absent');
  const isResolved = decisions.some(({ rule, change }) => rule.name === 'vote_absent' && change.kind === 'resolve');
  if (!wasOpen || isResolved || !symptoms.some(isVoteReturning)) return decisions;
  return decisions.filter(({ rule, change }) => change.kind !== 'open' || !ruleIs(rule.name, 'aftermath'));
};

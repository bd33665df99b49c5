import type { Finding } from '../../kernel/finding.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { ruleIs } from './rule.ts';
import { withCodes, type Symptom } from './symptom.ts';

interface Vote {
  readonly findings: readonly Finding[];
  readonly judgedAt: Instant;
}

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

import type { Assessment } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { Resolution } from '../../alerts/rules/judge.ts';
import type { AlertAction } from '../../alerts/rules/notice.ts';
import { ALERT_SEVERITIES, type AlertSeverity } from '../../alerts/rules/rule.ts';
import { GRACE_PERIOD_MS, notAfter, timersFor } from './grace-period.ts';
import { belongsToQuorum, STABLE_MS, withStart } from './cause-start.ts';
import { withBreaks } from './frequent-breaks.ts';
import { isFirstNoticeDue, longestOf, type Part, type Urgency, type Waiting } from './waiting.ts';

/** `merged`: its alerts have moved to another incident, although its cause has not ended. */
export type IncidentResolution = Resolution | 'merged';

/** What is known now about the cause of an incident. */
export type CauseStatus = Assessment | 'over' | 'unknown';

/** What the last notice of an incident said. */
export interface Notified {
  readonly severity: AlertSeverity;
  readonly assessment: Assessment;
  /** Decided with the first notice, so that nobody gets only the later ones. */
  readonly isForProviderOnly?: true;
}

export interface Reviewed {
  readonly since: Instant;
  readonly severity: AlertSeverity;
  readonly assessment: Assessment;
  readonly changedAt: Instant;
  readonly clearedAt: Instant | null;
  readonly notified: Notified | null;
  readonly waiting?: Waiting | null | undefined;
  readonly updateSentAt: Instant | null;
  readonly mutedUntil: Instant | null;
}

/** What one round has found out about an incident. */
export interface Observation extends Urgency {
  readonly status: CauseStatus;
  /** See `severityOf`. */
  readonly severity: AlertSeverity;
  /** Customers hear only of what lasts. */
  readonly isAboutShortBreaks: boolean;
}

export const UPDATE_EVERY_MS = 5 * MINUTE_MS;

const isWorse = (one: AlertSeverity, other: AlertSeverity): boolean =>
  ALERT_SEVERITIES.indexOf(one) < ALERT_SEVERITIES.indexOf(other);

/**
 * The worst of its open alerts. One whose problem has ended counts only up to the severity that people know: it holds that level in case
 * the problem returns, but wakes nobody for what is over. The same goes for a critical alert from the last seconds before a site went
 * dark, because it is chance whether Umpire has seen those.
 */
export const severityOf = (
  { severity, notified }: Reviewed,
  alerts: readonly (Part & { readonly severity: AlertSeverity })[],
  status: CauseStatus,
): AlertSeverity => {
  const isKnown = (level: AlertSeverity): boolean => notified !== null && !isWorse(level, notified.severity);
  const counted = alerts.filter((alert) => alert.since !== null || isKnown(alert.severity));
  const worst = ALERT_SEVERITIES.find((level) => counted.some((alert) => alert.severity === level)) ?? severity;
  const isDark = typeof status === 'object' && status.causes[0]?.code === 'site_dark';
  const isChosen = counted.some((alert) => alert.hasSetRule && alert.severity === worst);
  return isDark && worst === 'critical' && !isKnown(worst) && !isChosen ? 'error' : worst;
};

/** Changes when people have something else to do. That more clusters are affected is no such change. */
const causesIn = ({ causes }: Assessment): string =>
  JSON.stringify(causes.map(({ code, culprits, action }) => [code, culprits, action?.command]));

/** People who were told to wait hear when the job can run. */
const isUnblocked = ({ causes: [now] }: Assessment, { causes: [known] }: Assessment): boolean =>
  known?.blocked !== undefined && now?.blocked === undefined;

const culpritsIn = ({ causes }: Assessment): string[] => causes.flatMap(({ culprits }) => culprits);

/** A mute covers only the hosts that people were told about. */
const hasNewCulprit = (assessment: Assessment, known: Assessment): boolean =>
  culpritsIn(assessment).some((name) => !culpritsIn(known).includes(name));

const isUpdateDue = (incident: Reviewed, now: Instant): boolean => {
  const { severity, assessment, notified, changedAt, updateSentAt, mutedUntil } = incident;
  if (notified === null) return false;
  // It is as critical as the two qnetds or the lost quorum before it, but destroys data by the second.
  if (assessment.meaning === 'runs_twice' && notified.assessment.meaning !== 'runs_twice') return true;
  // A lost quorum must not wait behind the check after a split brain.
  if (notified.assessment.meaning === 'ran_twice' && assessment.meaning !== 'ran_twice') return true;
  // A dark site that comes back seems worse for a moment: its nodes answer before their devices have reconnected.
  const wasDark = notified.assessment.causes[0]?.code === 'site_dark';
  // Its tunnels return later than its votes.
  const isReturning = wasDark && assessment.causes[0]?.code === 'only_tunnel_absent';
  const isStable = now - changedAt >= (isReturning ? GRACE_PERIOD_MS.unseen : STABLE_MS);
  if (isWorse(severity, notified.severity)) return isStable || !wasDark;
  if (assessment.meaning === 'ran_twice' && notified.assessment.meaning !== 'ran_twice') return isStable;
  const isNews =
    severity !== notified.severity ||
    causesIn(assessment) !== causesIn(notified.assessment) ||
    isUnblocked(assessment, notified.assessment);
  const isPaced = updateSentAt === null || now - updateSentAt >= UPDATE_EVERY_MS;
  const isMuted = now < (mutedUntil ?? now) && !hasNewCulprit(assessment, notified.assessment);
  return isNews && isStable && isPaced && !isMuted;
};

/** An incident ends with the words that people know, not with what a booting node seemed to suffer from last. */
export const finalAssessment = (incident: Reviewed, now: Instant): Assessment =>
  (incident.notified ?? longestOf(incident, now) ?? incident).assessment;

const withStatus = <T extends Reviewed>(incident: T, status: CauseStatus, severity: AlertSeverity, now: Instant): T => {
  if (status === 'over')
    return { ...incident, assessment: finalAssessment(incident, now), clearedAt: incident.clearedAt ?? now };
  if (status === 'unknown' || (belongsToQuorum(status) && !belongsToQuorum(incident.assessment)))
    return isWorse(severity, incident.severity) ? { ...incident, severity, changedAt: now } : incident;
  const hasChanged = severity !== incident.severity || causesIn(status) !== causesIn(incident.assessment);
  return {
    ...incident,
    severity,
    assessment: withStart(status, incident, now),
    clearedAt: null,
    changedAt: hasChanged ? now : incident.changedAt,
  };
};

/** The timers keep running while the cause cannot be seen, because nothing shows that it is over. */
const waitingOf = (before: Reviewed, after: Reviewed, now: Instant): Waiting => {
  const timers = notAfter(before.waiting?.timers ?? [], now);
  const hasChanged = after.changedAt !== before.changedAt || after.clearedAt !== null;
  return {
    timers: after.clearedAt === null ? timersFor(after.assessment, timers, now) : [],
    longest: hasChanged ? longestOf(before, now) : (before.waiting?.longest ?? null),
    breaks: withBreaks(before.waiting?.breaks ?? [], after.clearedAt === null ? [] : timers, now),
  };
};

/**
 * Brings an incident that still has open alerts up to date. Idempotent: applied to its own result, it changes nothing.
 * @returns with the notice that is due, if any
 */
export const reviewIncident = <T extends Reviewed>(
  before: T,
  { status, severity, isAboutShortBreaks, ...urgency }: Observation,
  now: Instant,
): { readonly incident: T; readonly notice: Exclude<AlertAction, 'resolve'> | null } => {
  const incident = withStatus(before, status, severity, now);
  const notified = { ...incident.notified, severity: incident.severity, assessment: incident.assessment };
  if (incident.notified === null) {
    const waiting = waitingOf(before, incident, now);
    const first: Notified = isAboutShortBreaks ? { ...notified, isForProviderOnly: true } : notified;
    return incident.clearedAt === null && isFirstNoticeDue(waiting.timers, urgency, now)
      ? { incident: { ...incident, notified: first, waiting: null }, notice: 'open' }
      : { incident: { ...incident, waiting }, notice: null };
  }
  if (incident.clearedAt !== null || !isUpdateDue(incident, now)) return { incident, notice: null };
  return { incident: { ...incident, notified, updateSentAt: now }, notice: 'update' };
};

import type { Assessment } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { earliestOf } from '../../alerts/rules/judge.ts';
import type { Break } from './frequent-breaks.ts';
import { GRACE_PERIOD_MS, dueAt, timersFor, type Timer } from './grace-period.ts';

/** What is stored about an incident that has sent no message. */
export interface Waiting {
  /** None while its cause is over. */
  readonly timers: readonly Timer[];
  /** Of its earlier assessments, the one that lasted longest. It says what happened better than the last one, of a host that boots. */
  readonly longest: { readonly assessment: Assessment; readonly ms: number } | null;
  /** Those that have ended within their grace period in the last hour. */
  readonly breaks: readonly Break[];
}

/** What decides about the first message, besides the causes. */
export interface Urgency {
  /** An operator has set the rule of one of its alerts, or it continues an incident that people were told about. */
  readonly skipsGracePeriod: boolean;
  /** None of its alerts counts as lasting, as when the host of a failed check does not answer the second one. */
  readonly isUnconfirmed: boolean;
  /** How long Umpire has been running. At first, what it knows may be from before its downtime. */
  readonly uptimeMs: number;
}

/** By then, the hosts that answer have been read. */
const STARTING_MS = MINUTE_MS;

interface FirstAlert {
  readonly incidentId: string | null;
  readonly lastingSince: Instant | null;
  readonly openedAt: Instant;
  readonly updatedAt: Instant;
}

/**
 * The delay of an alert's rule is part of the grace period, but an earlier break is not. An alert from another incident may have begun with
 * another cause.
 */
const startOf = ({ incidentId, lastingSince, openedAt, updatedAt }: FirstAlert): Instant | null =>
  incidentId === null || updatedAt === openedAt ? lastingSince : updatedAt;

/** Alerts that come from another incident have lasted longer than the cause of a new one. */
export const sinceOf = (alerts: readonly FirstAlert[]): Instant | null => {
  const fresh = alerts.filter(({ incidentId }) => incidentId === null);
  return earliestOf(fresh.map(startOf)) ?? earliestOf(alerts.map(startOf));
};

export const beginWaiting = (assessment: Assessment, alerts: readonly FirstAlert[], now: Instant): Waiting => ({
  timers: timersFor(assessment, [], earliestOf(alerts.map(startOf)) ?? now),
  longest: null,
  breaks: [],
});

/** Umpire's own downtime also ends the tunnels, so hosts that it cannot see get their whole grace period again. */
const uptimeFor = ({ kind }: Timer): number => {
  if (kind === 'none' || kind === 'superseded') return 0;
  return kind === 'unseen' ? GRACE_PERIOD_MS.unseen : STARTING_MS;
};

export const isFirstNoticeDue = (timers: readonly Timer[], urgency: Urgency, now: Instant): boolean => {
  const counts = (timer: Timer): boolean =>
    urgency.uptimeMs >= uptimeFor(timer) && !(timer.kind === 'unconfirmed' && urgency.isUnconfirmed);
  const due = dueAt(timers.filter(counts));
  return urgency.skipsGracePeriod || (due !== null && now >= due);
};

interface Assessed {
  readonly assessment: Assessment;
  readonly changedAt: Instant;
  readonly clearedAt: Instant | null;
  readonly waiting?: Waiting | null | undefined;
}

/** Counts the current assessment too. */
export const longestOf = (
  { assessment, changedAt, clearedAt, waiting }: Assessed,
  now: Instant,
): Waiting['longest'] => {
  const earlier = waiting?.longest ?? null;
  const ms = now - changedAt;
  return clearedAt === null && ms >= (earlier?.ms ?? 0) ? { assessment, ms } : earlier;
};

/** The alerts that one customer has in an incident of the provider. */
export interface Part {
  /** Since when the oldest of their problems has lasted without a break; null if all have ended. */
  readonly since: Instant | null;
  /** An operator has set the rule of one of them. */
  readonly hasSetRule: boolean;
}

/** A customer is not told of a short break because it coincides with a fault that the provider has elsewhere. */
export const hasLasted = ({ since, hasSetRule }: Part, now: Instant): boolean =>
  since !== null && (hasSetRule || now - since >= GRACE_PERIOD_MS.interruption);

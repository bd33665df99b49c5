import type { AlertRuleName, AlertSeverity } from '../../alerts/rules/rule.ts';
import type { Owner } from '../../alerts/rules/symptom.ts';
import type { Assessment, CauseCode } from '../../diagnosis/rules/cause.ts';
import type { GracePeriodKind } from '../../diagnosis/rules/causes/declaration.ts';
import { MINUTE_MS, type Instant, type Period } from '../../kernel/time.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import { covers } from '../../votes/rules/events/spans.ts';

/** What an incident needs to know of an open alert. */
export interface AlertSummary {
  readonly rule: AlertRuleName;
  readonly severity: AlertSeverity;
  readonly isCleared: boolean;
  /** Its problem is known to be there now. */
  readonly applies: boolean;
  /** An operator has set its rule. */
  readonly isSet: boolean;
}

/** Counts the grace period of one kind of event on one host, so that a second fault is treated as if it were alone. */
export interface Timer {
  readonly kind: GracePeriodKind;
  /** The name of a host, or the unit of a qnetd. null if none is at fault by itself. */
  readonly host: string | null;
  /** The last cause that it has counted. */
  readonly code: CauseCode;
  readonly since: Instant;
  /** When it began itself, if `since` is from an earlier cause that kept Umpire from reading its host. */
  readonly ownSince?: Instant | undefined;
  /** Since when it is hidden, or its host shows something else. It is not due meanwhile. */
  readonly pausedAt?: Instant | undefined;
  /** Its cause has just changed, perhaps only for a moment, and is not named during this time. */
  readonly renamed?: Period | undefined;
  /** People know of it from another incident, so it gets no grace period. */
  readonly isReported?: true | undefined;
}

/** That one cluster or arbiter shows the causes with one key. It has its own clocks, whatever else is wrong and wherever the alerts are. */
export interface Sighting extends Owner {
  readonly id: string;
  readonly key: string;
  /** null until it has lasted, or an alert needs it. */
  readonly incidentId: string | null;
  /** The last one that showed it. */
  readonly assessment: Assessment;
  /** None once it has ended. */
  readonly timers: readonly Timer[];
  /** The open alerts of its subject that are in its incident. */
  readonly alerts: readonly AlertSummary[];
  readonly since: Instant;
  /** It is then kept until its incident ends. */
  readonly endedAt: Instant | null;
  /** Its subject is settling. Until then it sends no message: no first one while it lasts, and no last one after its end. */
  readonly heldUntil: Instant | null;
  readonly version: number;
}

/** After a power cut or a lost quorum, the hosts come back one after another, and each seems to have a fault of its own meanwhile. */
export const SETTLING_MS = MINUTE_MS;

/** It is shown, or hidden by another fault. */
export const lasts = ({ endedAt }: Sighting): boolean => endedAt === null;

export const runningTimers = ({ timers }: Sighting): Timer[] => timers.filter(({ pausedAt }) => !pausedAt);

export const isRenamed = ({ renamed }: Timer, now: Instant): boolean => covers(renamed ? [renamed] : [], now);

export const isShown = ({ timers }: Sighting): boolean => timers.some(({ pausedAt }) => !pausedAt);

export const isHeld = ({ heldUntil }: Sighting, now: Instant): boolean => heldUntil !== null && now < heldUntil;

/** Those that run, without what has only come up while its subject is settling. A crash gets less margin, because it is due in 90 s. */
export const unheldTimers = (sighting: Sighting, now: Instant): Timer[] => {
  const settlingSince = isHeld(sighting, now) ? (sighting.heldUntil ?? now) - SETTLING_MS : null;
  const isOlder = ({ kind, code, since }: Timer): boolean =>
    code === 'link_cut' || since + (kind === 'crash' ? SKEW_MS / 2 : SKEW_MS) < (settlingSince ?? 0);
  return runningTimers(sighting).filter(
    (timer) => !isRenamed(timer, now) && (settlingSince === null || (isOlder(timer) && !timer.isReported)),
  );
};

/** Umpire cannot log in, and the votes may be fine. */
export const isAboutAccess = ({ kind }: Timer): boolean => kind === 'unseen' || kind === 'refusal';

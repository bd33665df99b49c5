import { HOUR_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';

/** `burst` messages may go at once, and then one every `everyMs`. */
export interface Rate {
  readonly burst: number;
  readonly everyMs: number;
}

/** What a receiver accepts. */
export interface Limit {
  readonly rate?: Rate | undefined;
  /** Concurrent attempts of all processes together. */
  readonly connections?: number;
}

/** How much of its limit a receiver has left. */
export interface ReceiverPace {
  /** When its rate allows the next message. The further that is in the past, the more may go at once. */
  readonly nextAt: Instant;
  /** Until when it has asked for a pause. */
  readonly pausedUntil: Instant;
  /** The pauses since it last accepted a message. */
  readonly pauses: number;
}

export const UNUSED_PACE: ReceiverPace = { nextAt: instant(0), pausedUntil: instant(0), pauses: 0 };

/** Receivers can ask for a longer pause, but notices must still arrive in useful time. */
const LONGEST_PAUSE_MS = 6 * HOUR_MS;
/** For a receiver that does not say how long it needs. The pause doubles from the first to the second. */
const OWN_PAUSES_MS = [5 * SECOND_MS, 5 * MINUTE_MS] as const;
/** After this many pauses without any success, short ones evidently do not help, and would only fill the log. */
const MOST_SHORT_PAUSES = 10;
/** For this long after a pause, messages go one by one, so that only one is refused if the receiver is still busy. */
const ONE_BY_ONE_MS = MINUTE_MS;

/** Unused time counts only up to a full burst. */
const firstSlot = ({ nextAt }: ReceiverPace, { burst, everyMs }: Rate, now: Instant): Instant =>
  instant(Math.max(nextAt, now - (burst - 1) * everyMs));

/** How many attempts may begin now. @param underWay the attempts that have begun and not ended, in all processes */
export const allowedAttempts = (
  pace: ReceiverPace,
  { rate, connections }: Limit,
  underWay: number,
  now: Instant,
): number => {
  if (now < pace.pausedUntil) return 0;
  const atOnce = now < pace.pausedUntil + ONE_BY_ONE_MS ? 1 : (connections ?? Infinity);
  const byRate = rate ? Math.floor((now - firstSlot(pace, rate, now)) / rate.everyMs) + 1 : Infinity;
  return Math.max(0, Math.min(atOnce - underWay, byRate));
};

export const afterAttempts = (pace: ReceiverPace, { rate }: Limit, attempts: number, now: Instant): ReceiverPace =>
  rate ? { ...pace, nextAt: plus(firstSlot(pace, rate, now), attempts * rate.everyMs) } : pace;

const pauseMs = (askedMs: number | null, earlierPauses: number): number => {
  const [first, last] = OWN_PAUSES_MS;
  if (askedMs === null) return Math.min(first * 2 ** earlierPauses, last);
  const shortest = earlierPauses < MOST_SHORT_PAUSES ? SECOND_MS : MINUTE_MS;
  return Math.min(Math.max(askedMs, shortest), LONGEST_PAUSE_MS);
};

/** @param askedMs from `Retry-After`; null if the receiver has only said that it is busy */
export const afterPauseRequest = (pace: ReceiverPace, askedMs: number | null, now: Instant): ReceiverPace => {
  // Attempts that were under way together are refused together, which is one pause.
  const pauses = now < pace.pausedUntil ? Math.max(pace.pauses, 1) : pace.pauses + 1;
  const pausedUntil = instant(Math.max(pace.pausedUntil, now + pauseMs(askedMs, pauses - 1)));
  return { ...pace, pausedUntil, pauses };
};

/** When a delivery that is due at this time can be attempted at the earliest. */
export const earliestAttempt = ({ nextAt, pausedUntil }: ReceiverPace, dueAt: Instant): Instant =>
  instant(Math.max(dueAt, nextAt, pausedUntil));

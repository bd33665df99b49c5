import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';

/** How long after the first attempt a delivery is given up. */
export const TRIED_FOR_MS = DAY_MS;

/** The delay after the first attempt, the second, and so on. The last one repeats. */
export const PAUSES_MS: readonly number[] = [
  5 * SECOND_MS,
  30 * SECOND_MS,
  2 * MINUTE_MS,
  10 * MINUTE_MS,
  30 * MINUTE_MS,
  HOUR_MS,
  2 * HOUR_MS,
  4 * HOUR_MS,
];

/** Random extra delay as a share of the delay, so that deliveries that failed together are not retried together. */
export const JITTER = 0.2;

export const LONGEST_PAUSE_MS = Math.ceil(Math.max(...PAUSES_MS) * (1 + JITTER));

/**
 * What follows a failed attempt. `after-pause`: the receiver is busy, so the attempt does not count. `never`: every further attempt
 * would fail. `gone`: the receiver accepts no messages any more.
 */
export type Retry = 'later' | 'after-pause' | 'never' | 'gone';

export interface Failed {
  /** At least one. */
  readonly attempts: number;
  readonly now: Instant;
  /** null: do not give up yet, whatever the time. */
  readonly giveUpAt: Instant | null;
  /** Random, from 0 to less than 1. */
  readonly chance: number;
}

/** null: never. */
export const nextAttemptAt = ({ attempts, now, giveUpAt, chance }: Failed): Instant | null => {
  const pause = PAUSES_MS[Math.min(attempts, PAUSES_MS.length) - 1] ?? 0;
  const next = plus(now, pause * (1 + JITTER * chance));
  return giveUpAt !== null && next > giveUpAt ? null : next;
};

/**
 * Reads a `Retry-After` header (RFC 9110, section 10.2.3): seconds or an HTTP date.
 * @returns milliseconds, or null if the header is missing or invalid
 */
export const readRetryAfter = (header: string | undefined, now: Instant): number | null => {
  const text = header?.trim() ?? '';
  if (/^\d{1,9}$/.test(text)) return Number(text) * SECOND_MS;
  if (!/^[A-Z][a-z]{2}, \d{2} [A-Z][a-z]{2} \d{4} \d{2}:\d{2}:\d{2} GMT$/.test(text)) return null;
  const at = Date.parse(text);
  return Number.isNaN(at) ? null : Math.max(0, at - now);
};

/** Whether a person can have it sent now: it has ended, or it has failed and waits for its next attempt. */
export const canRedeliver = (delivery: { state: string; attempts: number; claim: string | null }): boolean =>
  delivery.state !== 'pending' || (delivery.attempts > 0 && delivery.claim === null);

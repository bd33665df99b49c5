import type { Finding } from '../../kernel/finding.ts';
import { DAY_MS, instant, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import { mayBegin, type Hours, type Permission } from './begin.ts';
import type { RenewalNeed, RenewalReason, TargetNeed } from './reasons.ts';

/** What is remembered about a target from one evaluation to the next. */
export interface Remembered {
  /** Consecutive rotations that were refused or undone. */
  readonly failures: number;
  readonly heldUntil: Instant | null;
  readonly essence: string | null;
  readonly finding: Finding | null;
}

export interface Resting extends Remembered {
  readonly state: 'resting';
  readonly reason: RenewalReason | null;
  readonly since: Instant | null;
  readonly dueAt: Instant | null;
  readonly message: string | null;
  readonly waitsFor: null;
  readonly readyAt: null;
  readonly nextCheckAt: Instant;
}

export interface Due extends Remembered, RenewalNeed {
  readonly state: 'due';
  readonly waitsFor: 'schedule' | 'back_off' | 'turn';
  /** When a rotation may be requested. */
  readonly readyAt: Instant;
  readonly nextCheckAt: Instant;
  readonly permission: Permission;
}

export const NOTHING_REMEMBERED: Remembered = { failures: 0, heldUntil: null, essence: null, finding: null };

/** Connections and the trust in a CA change at any time, so every target is evaluated at least twice a day. */
export const LONGEST_REST_MS = DAY_MS / 2;
/** While a target is due, its vote may return or somebody may plan a maintenance window. */
const DUE_CHECK_MS = 10 * MINUTE_MS;

const earlier = (a: Instant, b: Instant): Instant => (a < b ? a : b);
const later = (a: Instant, b: Instant | null): Instant => (b === null || a > b ? a : b);

/**
 * Decides what a target needs now.
 * @param vote the state of its vote. When this or the reason changes, earlier failures are forgotten.
 */
export const judgeRenewal = (
  target: TargetNeed | null,
  remembered: Remembered,
  { hours, vote }: { readonly hours: Hours; readonly vote: string },
  now: Instant,
): Resting | Due => {
  if (!target?.need) return resting(target, now);
  const { reason } = target.need;
  const essence = JSON.stringify([reason, target.serials, vote]);
  const kept = remembered.essence === essence ? remembered : { ...NOTHING_REMEMBERED, essence };
  const permission = mayBegin({ reason, lastCallAt: target.lastCallAt }, hours, now);
  const isHeld = kept.heldUntil !== null && kept.heldUntil > now;
  const opensAt = permission.mayBegin ? now : permission.until;
  return {
    ...kept,
    ...target.need,
    state: 'due',
    permission,
    waitsFor: isHeld ? 'back_off' : permission.mayBegin ? 'turn' : 'schedule',
    readyAt: later(opensAt, kept.heldUntil),
    nextCheckAt: plus(now, DUE_CHECK_MS),
  };
};

const resting = (target: TargetNeed | null, now: Instant): Resting => {
  const next = target?.next ?? null;
  const latest = plus(now, LONGEST_REST_MS);
  return {
    ...NOTHING_REMEMBERED,
    state: 'resting',
    reason: next?.reason ?? null,
    since: null,
    dueAt: next?.dueAt ?? null,
    message: next?.message ?? null,
    waitsFor: null,
    readyAt: null,
    nextCheckAt: next === null ? latest : earlier(next.dueAt, latest),
  };
};

/** What to remember after a rotation that was refused, was undone or changed nothing. */
export const afterFailure = (
  { failures: before, essence }: Remembered,
  finding: Finding,
  windowMs: number,
  now: Instant,
): Remembered => {
  const failures = before + 1;
  return { failures, heldUntil: instant(now + pauseAfter(failures, windowMs)), essence, finding };
};

const FIRST_MS = 15 * MINUTE_MS;
const SHORTEST_MS = MINUTE_MS;
export const LONGEST_PAUSE_MS = DAY_MS;

/**
 * How long to wait after consecutive rotations that were refused or undone: 15 minutes, doubled each time, up to a day. The pauses are
 * shorter if the renewal window is short, so that there is time for at least sixteen attempts.
 * @param failures from 1
 * @param windowMs the renewal window
 */
export const pauseAfter = (failures: number, windowMs: number): number => {
  const longest = Math.max(SHORTEST_MS, Math.min(LONGEST_PAUSE_MS, windowMs / 16));
  const first = Math.min(FIRST_MS, longest);
  return Math.round(Math.min(longest, first * 2 ** Math.min(failures - 1, 20)));
};

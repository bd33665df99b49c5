import { SECOND_MS, type Clock, type Instant } from './time.ts';

/*
 * A clock can be ahead for a while and then be set back. The times that were noted meanwhile are then in the future, and nothing may
 * wait for them. Code that holds a time in memory compares it with these functions. For stored times see `src/timekeeping`.
 */

/** The clocks of processes that share a database differ by less than this. */
const MAX_CLOCK_DIFFERENCE_MS = 5 * SECOND_MS;

/** Whether something is said to have happened so far in the future that the clock must have been set back since. */
export const isInFuture = (happenedAt: number, now: Instant): boolean => happenedAt - now > MAX_CLOCK_DIFFERENCE_MS;

/** Whether a wait is over. One that began in the future is. */
export const hasElapsed = (since: number, waitMs: number, now: Instant): boolean =>
  now - since >= waitMs || isInFuture(since, now);

/** Whether the passing of time may be a reason to do what cannot be undone, such as deleting old rows. */
export const isTrusted = (clock: Clock): boolean => clock.isSteady?.() ?? true;

/** The same for the time that has passed since a moment, which needs no right clock, only one that has not jumped. */
export const isTrustedSince = (clock: Clock, since: Instant): boolean =>
  isTrusted(clock) || (clock.steadySince?.() ?? Infinity) <= since;

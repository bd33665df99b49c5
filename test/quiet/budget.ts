/* What the manual promises, in seconds. None of it is imported from the service, so that a wrong limit there fails here. */

export interface Limits {
  /** Whatever ends within this time is no fault, and nobody may hear of it. */
  readonly allowed: number;
  /** If it lasts this long, the provider must have a message. */
  readonly due: number;
}

/** Everything that the run can do to the hosts. */
export const BUDGET = {
  'no-quorum': { allowed: 0, due: 30 },
  'two-votes': { allowed: 0, due: 30 },
  crashed: { allowed: 0, due: 90 },
  'shut-down': { allowed: 600, due: 660 },
  'line-away': { allowed: 120, due: 180 },
  /** Without its switch or its power. From outside, that looks like a line that is away. */
  'site-dark': { allowed: 120, due: 180 },
  'corosync-stopped': { allowed: 120, due: 180 },
  'device-stopped': { allowed: 120, due: 180 },
  'qnetd-stopped': { allowed: 120, due: 180 },
  'arbiter-off': { allowed: 120, due: 180 },
  /** Begins with the break that is one too many. The rule `bad_line` then waits ten minutes. */
  'repeated-breaks': { allowed: 0, due: 780 },
  /** The next conformance check finds it, which may be after the run. */
  'wrong-clock': { allowed: 0, due: Infinity },
} as const satisfies Record<string, Limits>;

export type State = keyof typeof BUDGET;

/** These are worth one quiet warning, and do not end during a run. */
export const WARNINGS: readonly State[] = ['repeated-breaks', 'wrong-clock'];

/** So many short breaks in an hour, at one site or one arbiter, are worth a warning. */
export const TOO_MANY_BREAKS = 6;

/** How far the start and the end of an event may be off in Umpire's record. A shorter event need not be there. */
export const TOLERANCE_SECONDS = 10;

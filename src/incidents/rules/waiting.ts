import type { Assessment } from '../../diagnosis/rules/cause.ts';
import type { Instant } from '../../kernel/time.ts';
import { withBreaks, type Break } from './frequent-breaks.ts';
import { topicOf } from './grace-period.ts';
import { runningTimers, type Sighting, type Timer } from './sighting.ts';

/** What is stored about an incident that has sent no message. */
export interface Waiting {
  /** The oldest of each topic among its sightings. None while its cause is over. */
  readonly timers: readonly Timer[];
  /** Of its earlier assessments, the one that lasted longest. It says what happened better than the last one, of a host that boots. */
  readonly longest: { readonly assessment: Assessment; readonly ms: number } | null;
  /** Those that have ended within their grace period in the last hour. */
  readonly breaks: readonly Break[];
}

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

export const waitingOf = (before: Assessed, after: Assessed, sightings: readonly Sighting[], now: Instant): Waiting => {
  const newestFirst = sightings.flatMap(runningTimers).toSorted((a, b) => b.since - a.since);
  const hasEnded = after.clearedAt !== null;
  return {
    timers: [...new Map(newestFirst.map((timer) => [topicOf(timer), timer])).values()],
    longest:
      hasEnded || after.changedAt !== before.changedAt ? longestOf(before, now) : (before.waiting?.longest ?? null),
    breaks: withBreaks(before.waiting?.breaks ?? [], hasEnded ? (before.waiting?.timers ?? []) : [], now),
  };
};

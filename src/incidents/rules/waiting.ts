import type { Instant } from '../../kernel/time.ts';
import { withBreaks } from './frequent-breaks.ts';
import { topicOf } from './grace-period.ts';
import type { Reviewed, Waiting } from './incident-state.ts';
import { runningTimers, type Sighting } from './sighting.ts';

/** Counts the current assessment too. */
export const longestOf = (
  { assessment, changedAt, clearedAt, waiting }: Reviewed,
  now: Instant,
): Waiting['longest'] => {
  const earlier = waiting?.longest ?? null;
  const ms = now - changedAt;
  return clearedAt === null && ms >= (earlier?.ms ?? 0) ? { assessment, ms } : earlier;
};

export const waitingOf = (before: Reviewed, after: Reviewed, sightings: readonly Sighting[], now: Instant): Waiting => {
  const newestFirst = sightings.flatMap(runningTimers).toSorted((a, b) => b.since - a.since);
  const hasEnded = after.clearedAt !== null;
  return {
    timers: [...new Map(newestFirst.map((timer) => [topicOf(timer), timer])).values()],
    longest:
      hasEnded || after.changedAt !== before.changedAt ? longestOf(before, now) : (before.waiting?.longest ?? null),
    breaks: withBreaks(before.waiting?.breaks ?? [], hasEnded ? (before.waiting?.timers ?? []) : [], now),
  };
};

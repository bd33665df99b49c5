import type { IncidentState } from '../../../incidents/rules/incident-state.ts';
import type { Instant } from '../../../kernel/time.ts';

/** `waiting`: for its grace period, or for the end of maintenance. `cleared`: its cause is gone. Only `reported` needs a person. */
export type IncidentStanding = 'waiting' | 'reported' | 'muted' | 'cleared';

export const standingOf = (
  { assessment, clearedAt, mutedUntil, notified }: IncidentState,
  now: Instant,
): IncidentStanding => {
  if (clearedAt !== null && !assessment.remaining) return 'cleared';
  if (notified === null) return 'waiting';
  return mutedUntil !== null && mutedUntil > now ? 'muted' : 'reported';
};

import type { Incident } from '../../../incidents/incident.entity.ts';
import type { Instant } from '../../../kernel/time.ts';

/** `waiting`: for its grace period, or for the end of maintenance. `cleared`: its cause is gone. Only `reported` needs a person. */
export type Standing = 'waiting' | 'reported' | 'muted' | 'cleared';

type OpenIncident = Pick<Incident, 'assessment' | 'clearedAt' | 'mutedUntil' | 'notified'>;

export const standingOf = ({ assessment, clearedAt, mutedUntil, notified }: OpenIncident, now: Instant): Standing => {
  if (clearedAt !== null && !assessment.remaining) return 'cleared';
  if (notified === null) return 'waiting';
  return mutedUntil !== null && mutedUntil > now ? 'muted' : 'reported';
};

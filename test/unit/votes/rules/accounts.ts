import {
  AvailabilityTally,
  type Availability,
  type AvailabilityQuestion,
} from '../../../../src/votes/rules/availability.ts';
import { Stretches, type PresenceChange, type Stretch } from '../../../../src/votes/rules/stretches.ts';
import type { Instant } from '../../../../src/kernel/time.ts';

export interface History {
  /** Oldest first. */
  readonly changes: readonly PresenceChange[];
  /** When the views behind the last change expire. */
  readonly evidenceUntil: Instant | null;
}

export const stretchesOf = (changes: readonly PresenceChange[], evidenceUntil: Instant | null): Stretch[] => {
  const told: Stretch[] = [];
  const stretches = new Stretches((stretch) => told.push(stretch));
  for (const change of changes) stretches.add(change);
  stretches.end(evidenceUntil);
  return told;
};

/** The availability of a whole history. */
export const availability = ({
  changes,
  evidenceUntil,
  mostInterruptions = Infinity,
  ...question
}: History &
  Omit<AvailabilityQuestion, 'mostInterruptions'> & { readonly mostInterruptions?: number }): Availability => {
  const account = new AvailabilityTally({ ...question, mostInterruptions });
  for (const stretch of stretchesOf(changes, evidenceUntil)) account.add(stretch);
  return account.total();
};

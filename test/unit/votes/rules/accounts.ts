import {
  AvailabilityTally,
  type Availability,
  type AvailabilityQuestion,
} from '../../../../src/votes/rules/availability.ts';
import type { ClusterEvent, EventKind } from '../../../../src/votes/rules/events/event.ts';
import { Stretches, type PresenceChange, type Stretch } from '../../../../src/votes/rules/stretches.ts';
import { instant, type Instant } from '../../../../src/kernel/time.ts';

export interface History {
  /** Oldest first. */
  readonly changes: readonly PresenceChange[];
  /** When the views behind the last change expire. */
  readonly evidenceUntil: Instant | null;
  readonly events?: readonly ClusterEvent[];
}

export const event = (
  kind: EventKind,
  from: number,
  to: number | null,
  more: Partial<ClusterEvent> = {},
): ClusterEvent => ({
  id: `${kind} of ${more.nodeName ?? 'the cluster'} at ${from}`,
  clusterId: 'cluster',
  customerId: 'customer',
  kind,
  address: more.nodeName ?? null,
  nodeName: null,
  cause: null,
  from: instant(from),
  fromLatest: null,
  to: to === null ? null : instant(to),
  savedByVote: false,
  source: 'journal',
  learnedAt: instant(to ?? from),
  ...more,
});

export const stretchesOf = (
  changes: readonly PresenceChange[],
  evidenceUntil: Instant | null,
  events: readonly ClusterEvent[] = [],
): Stretch[] => {
  const told: Stretch[] = [];
  const stretches = new Stretches(events, (stretch) => told.push(stretch));
  for (const change of changes) stretches.add(change);
  stretches.end(evidenceUntil);
  return told;
};

/** The availability of a whole history. */
export const availability = ({
  changes,
  evidenceUntil,
  events,
  mostInterruptions = Infinity,
  ...question
}: History &
  Omit<AvailabilityQuestion, 'mostInterruptions'> & { readonly mostInterruptions?: number }): Availability => {
  const account = new AvailabilityTally({ ...question, mostInterruptions });
  for (const stretch of stretchesOf(changes, evidenceUntil, events)) account.add(stretch);
  return account.total();
};

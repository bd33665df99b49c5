import { KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import type { Instant } from '../../kernel/time.ts';
import { isNewFault } from './cause-start.ts';
import type { IncidentProgress } from './progress.ts';
import { isAboutQuorum } from './recovery.ts';
import type { Reviewed } from './review.ts';

interface Earlier extends Reviewed {
  readonly key: string;
  readonly clusterId: string | null;
  readonly assessment: Assessment & Pick<IncidentProgress, 'remaining'>;
}

interface Situation {
  readonly alerts: readonly { readonly lastingSince: Instant | null }[];
  /** What is wrong now with the clusters of those alerts. */
  readonly faults: readonly Assessment[];
  /** When the open incidents whose causes last were opened, by their keys. */
  readonly openedAt: ReadonlyMap<string, Instant>;
  readonly now: Instant;
}

/**
 * An incident that is over stays open for a while, in case its fault returns. If another fault comes instead, it has to end first.
 * Otherwise it would give that fault its own start, or send its "Resolved" after the message about it.
 */
export const isFollowedByFault = (incident: Earlier, { alerts, faults, openedAt, now }: Situation): boolean => {
  const { key, clusterId, clearedAt, assessment } = incident;
  if (clearedAt === null || assessment.remaining || isAboutQuorum(incident)) return false;
  if (alerts.some(({ lastingSince }) => lastingSince !== null && lastingSince <= clearedAt)) return false;
  // The incident of a site knows its clusters only by its alerts, and would lose them to the next one.
  return faults.some((fault) =>
    fault.key === key
      ? clusterId !== null && isNewFault(fault, incident, now)
      : fault.key !== KEYS.checks && (openedAt.get(fault.key) ?? now) > clearedAt,
  );
};

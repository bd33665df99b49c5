import { diagnosisOf } from '../../diagnosis/rules/diagnosis.ts';
import type { Assessment } from '../../diagnosis/rules/cause.ts';
import { HOUR_MS, iso, MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { Notice } from '../../kernel/notice.ts';
import { timeText } from './notice-text.ts';

/** An outage that had ended before a restore, so the lost database may know that it was reported. */
export interface OldOutage {
  /** As in "ACME/acme-pve". */
  readonly path: string;
  readonly since: Instant;
  readonly assessment: Assessment;
}

/** By then, a cluster that does not answer shows as unchecked. */
const SHORTEST_WAIT_MS = 2 * MINUTE_MS;
/** Tunnels return only when the name servers of their sites have the new address. */
export const LONGEST_WAIT_MS = HOUR_MS;
const MOST_LISTED = 20;

/** @param isComplete whether all clusters have told their part */
export const isDigestDue = (restoredAt: Instant, isComplete: boolean, now: Instant): boolean =>
  now - restoredAt >= (isComplete ? SHORTEST_WAIT_MS : LONGEST_WAIT_MS);

const listed = (lines: readonly string[]): string[] => [
  ...lines.slice(0, MOST_LISTED),
  ...(lines.length > MOST_LISTED ? [`and ${lines.length - MOST_LISTED} more`] : []),
];

const lineOf = ({ path, since, assessment }: OldOutage): string =>
  `• ${path}, ${timeText(iso(since))}: ${diagnosisOf(assessment, 'provider').what}`;

/** The newest come first, because Umpire may have been away by then. @param unread the paths of clusters that may have more */
export const digestOf = (outages: readonly OldOutage[], unread: readonly string[], now: Instant): Notice => ({
  event: 'restore.digest',
  customerId: null,
  occurredAt: now,
  page: '/incidents',
  data: { outages: outages.length, unreadClusters: unread.length },
  subject: `Umpire: ${outages.length} ${outages.length === 1 ? 'outage' : 'outages'} ended before the restore`,
  text: [
    'The backup does not say whether these were reported, so your customers get no message now. If you did not know of one, check its guests.',
    ...listed(outages.toSorted((a, b) => b.since - a.since).map(lineOf)),
    ...(unread.length > 0
      ? [`Umpire has not read yet what happened here, and will only list it as incidents: ${listed(unread).join(', ')}`]
      : []),
  ].join('\n'),
});

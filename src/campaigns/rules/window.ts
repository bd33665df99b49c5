import { isGenerallyMissing } from '../../inventory/permits/rules/missing-permits.ts';
import type { Finding } from '../../kernel/finding.ts';
import { minutesForJob } from '../../changes/rules/jobs/window.ts';
import type { MemberFacts, CampaignPace } from './campaign.ts';

/** With the wait for its turn on the arbiter. */
const MINUTES_PER_CLUSTER = 2;
/** A window lasts at most 24 hours. A longer campaign waits for the next one. */
const MOST_MINUTES = 23 * 60;

/** How long a window has to last to move these clusters to one arbiter. The last job still needs the time for its own undo. */
export const minutesForMoving = (clusters: readonly { readonly customerId: string }[], pace: CampaignPace): number => {
  const perCustomer = [...Map.groupBy(clusters, ({ customerId }) => customerId).values()].map(({ length }) => length);
  const rounds = Math.max(clusters.length / pace.perArbiter, ...perCustomer.map((count) => count / pace.perCustomer));
  return Math.min(MOST_MINUTES, minutesForJob(2) + Math.ceil(rounds) * MINUTES_PER_CLUSTER);
};

/** What has to be signed for the members that were postponed for that reason. */
export const awaitedPermits = (members: readonly MemberFacts[]): Finding[] =>
  members.flatMap(({ state, finding }) =>
    state === 'waiting' && finding && isGenerallyMissing(finding) ? finding : [],
  );

/** Why a running campaign gets no further until somebody signs; null if it does. */
export const waitsForPermit = (members: readonly MemberFacts[]): Finding | null =>
  members.find(({ state, finding }) => state === 'under-way' && finding)?.finding ?? awaitedPermits(members)[0] ?? null;

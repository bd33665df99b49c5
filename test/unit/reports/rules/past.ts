import type { MaintenanceWindow } from '../../../../src/inventory/maintenance/rules/window.ts';
import { DAY_MS, instant, type Instant } from '../../../../src/kernel/time.ts';
import { PresenceBars } from '../../../../src/reports/rules/chart-bars.ts';
import { MAX_LISTED_EVENTS, type EventInReport } from '../../../../src/reports/rules/events-table.ts';
import type { AvailabilityOfCluster } from '../../../../src/reports/rules/kinds/availability.ts';
import type { SummaryData } from '../../../../src/reports/rules/kinds/summary.ts';
import { Stories } from '../../../../src/reports/rules/stories.ts';
import { Worst } from '../../../../src/reports/rules/worst.ts';
import type { ClusterEvent } from '../../../../src/votes/rules/events/event.ts';
import { rankOfEvent } from '../../../../src/votes/rules/interruptions.ts';
import type { Presence } from '../../../../src/votes/rules/vote-state.ts';
import type { PresenceChange } from '../../../../src/votes/rules/stretches.ts';
import { availability, stretchesOf } from '../../votes/rules/accounts.ts';

export const NOVEMBER = instant(Date.UTC(2026, 10, 1));
export const DECEMBER = instant(Date.UTC(2026, 11, 1));
export const PERIOD = { from: NOVEMBER, to: DECEMBER };

export interface ClusterHistory {
  readonly cluster: string;
  readonly customer: string;
  readonly deletedAt?: Instant | null;
  /** By default the vote was always present, so that only the events count. */
  readonly changes?: readonly PresenceChange[];
  readonly events: readonly ClusterEvent[];
  readonly windows?: readonly MaintenanceWindow[];
  /** The nodes that had the reboot lock, one on each day. */
  readonly updated?: readonly string[];
}

export type Past = Pick<SummaryData, 'past' | 'stories'>;

const ALWAYS_PRESENT = [{ id: 'first', at: instant(0), presence: 'present', state: 'ok' }] as const;

const CAUSES: Readonly<Record<Presence, readonly string[]>> = {
  present: [],
  degraded: ['node_offline', 'one_failure_from_loss'],
  absent: ['quorum_lost', 'qnetd_down', 'vote_not_cast', 'client_absent'],
  unknown: [],
};

/** What the reports get to know about November. */
export const pastOf = (histories: readonly ClusterHistory[], timeZone: string): Past => {
  const bars = new PresenceBars(PERIOD);
  const stories = new Stories(PERIOD, timeZone);
  const listed = new Worst<EventInReport>(MAX_LISTED_EVENTS, rankOfEvent);
  const clusters = histories.map((history): AvailabilityOfCluster => {
    const { cluster, customer, deletedAt = null, changes = ALWAYS_PRESENT, events, windows = [] } = history;
    const account = availability({ period: PERIOD, changes, events, evidenceUntil: DECEMBER, windows });
    bars.add(stretchesOf(changes, DECEMBER, events), DECEMBER);
    for (const one of account.interruptions) stories.add({ ...one, cluster, customer, clusterId: cluster });
    for (const [day, nodeName] of (history.updated ?? []).entries()) {
      const node = { nodeId: `${cluster} ${nodeName}`, nodeName, clusterId: cluster };
      stories.updates.add(node, { cluster, customer }, NOVEMBER + day * DAY_MS);
    }
    for (const one of events) listed.add({ ...one, cluster, customer });
    return {
      ...account,
      cluster,
      customer,
      deletedAt,
      measuredSince: NOVEMBER,
      stops: events.filter(({ kind }) => kind === 'no_quorum').length,
      isProvisional: events.some(({ kind, to }) => kind === 'unchecked' && to === null),
      interruptions: account.interruptions.map((one) => ({
        ...one,
        causes: CAUSES[one.presence],
        eventKinds: one.events.map(({ kind }) => kind),
      })),
    };
  });
  const past = {
    clusters,
    unaccounted: [],
    events: listed,
    bars,
    isPartial: false,
    onboarded: clusters.length,
    offboarded: new Set<string>(),
  };
  return { past, stories };
};

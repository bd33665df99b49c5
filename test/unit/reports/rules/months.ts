import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../../../src/kernel/time.ts';
import type { ReportDocument, ReportFrame } from '../../../../src/reports/rules/document.ts';
import type {
  ExposedInReport,
  DownGuests,
  GuestsInReport,
  UnprotectedGuest,
} from '../../../../src/reports/rules/kinds/exposure.ts';
import { summaryBody } from '../../../../src/reports/rules/kinds/summary.ts';
import { REPORT_LANGUAGES, type ReportLanguage } from '../../../../src/reports/rules/report-kind.ts';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import {
  DOWN_CAUSES,
  type ClusterEvent,
  type DownCause,
  type EventKind,
  type VoteReason,
} from '../../../../src/votes/rules/events/event.ts';
import { event } from '../../votes/rules/accounts.ts';
import type { GuestRecovery } from '../../../../src/votes/rules/events/guest-recovery.ts';
import { guestsOf } from './guests.ts';
import { NOVEMBER, pastOf, type ClusterHistory } from './past.ts';
import { exposed, LONG_NAME, report } from './world.ts';

export interface Month {
  readonly clusters: readonly ClusterHistory[];
  readonly exposed?: readonly ExposedInReport[];
  readonly guests?: readonly GuestsInReport[];
  readonly unprotected?: readonly UnprotectedGuest[];
  readonly down?: readonly DownGuests[];
  readonly frame?: Partial<ReportFrame>;
}

/** A day of November and an hour in UTC. */
export const on = (day: number, hour: number): Instant => plus(NOVEMBER, (day - 1) * DAY_MS + hour * HOUR_MS);

export const lasting = (kind: EventKind, from: Instant, ms: number, more?: Partial<ClusterEvent>): ClusterEvent =>
  event(kind, from, from + ms, more);

export const down = (nodeName: string, cause: DownCause | null, from: Instant, ms: number, savedByVote = false) =>
  lasting('node_down', from, ms, { nodeName, cause, savedByVote });

export const noVote = (from: Instant, ms: number, ...codes: VoteReason[]): ClusterEvent =>
  lasting('no_vote', from, ms, { reasons: codes.map((code) => ({ code, at: from })) });

/** A guest of pve-2 under HA, which was expected to restart. */
export const recovered = (id: number, own: Partial<GuestRecovery>): GuestRecovery => ({
  id,
  type: 'vm',
  name: null,
  isUnderHa: true,
  state: 'restarted',
  node: 'pve-1',
  restartedAt: null,
  copyAt: null,
  hasHaGivenUp: false,
  waitsForNode: false,
  reason: null,
  action: null,
  ...own,
});

/** Nobody knows the second at which the power went. One node is back after 40 minutes, and the other three minutes later. */
export const powerCut = (from: Instant): ClusterEvent[] =>
  [
    lasting('no_quorum', from, 40 * MINUTE_MS),
    down('pve-1', 'crashed', from, 40 * MINUTE_MS),
    down('pve-2', 'crashed', from, 43 * MINUTE_MS),
  ].map((one) => ({ ...one, fromLatest: plus(from, 2 * MINUTE_MS) }));

export const nightlyBreaks = (): ClusterEvent[] =>
  Array.from({ length: 30 }, (_, day) => lasting('no_vote', on(day + 1, 3), 12 * SECOND_MS));

export const bakery = (events: readonly ClusterEvent[], more?: Partial<ClusterHistory>): Month => ({
  clusters: [{ cluster: 'bakery', customer: 'Bakery', events, ...more }],
});

const BAD_MONTH = bakery(
  [
    down('pve-2', 'crashed', on(3, 13), 2 * HOUR_MS, true),
    lasting('no_quorum', on(9, 1.5), 68 * SECOND_MS),
    down('pve-1', 'cut_off', on(9, 1.5), 68 * SECOND_MS),
    down('pve-2', 'cut_off', on(9, 1.5), 68 * SECOND_MS),
    down('pve-1', 'shut_down', on(14, 20), 4 * MINUTE_MS, true),
    down('pve-2', 'shut_down', on(14, 20.25), 5 * MINUTE_MS, true),
    ...powerCut(on(18, 16.2)),
    lasting('no_vote', on(22, 9), 35 * MINUTE_MS),
    ...nightlyBreaks().slice(22, 28),
    event('unchecked', on(30, 19), null),
  ],
  { windows: [{ from: on(14, 19), to: on(14, 22), createdAt: on(10, 0) }] },
);

const SHOP = guestsOf('bakery', 'exposed');

/** Each party has failed once, and guests are still down. */
const WORST_MONTH: Month = {
  ...bakery([
    down('pve-2', 'shut_down', on(4, 8), 50 * MINUTE_MS),
    noVote(on(4, 8.5), 58 * SECOND_MS, 'arbiter_failed'),
    lasting('no_quorum', on(4, 8.5), 58 * SECOND_MS),
    noVote(on(11, 14), 200 * SECOND_MS, 'site_offline'),
    lasting('split_brain', on(19, 1), 9 * SECOND_MS),
    down('pve-2', 'cut_off', plus(on(19, 1), 9 * SECOND_MS), 2 * MINUTE_MS, true),
    {
      ...down('pve-2', 'crashed', on(27, 6), 5 * MINUTE_MS, true),
      guests: [recovered(100, {}), ...[101, 102].map((id) => recovered(id, { state: 'down', hasHaGivenUp: true }))],
    },
  ]),
  guests: [SHOP],
  down: [
    {
      ...SHOP,
      since: on(27, 6),
      guests: [
        { id: 101, name: 'till' },
        { id: 102, name: 'orders' },
      ],
    },
  ],
  unprotected: [
    { ...SHOP, id: 101, name: 'till', guest: 'VM 101 (till)', outcome: 'stays_down', reason: 'ha_error' },
    { ...SHOP, id: 103, name: 'recipes', guest: 'VM 103 (recipes)', outcome: 'stays_down', reason: 'local_disk' },
  ],
  frame: { issuer: 'Example IT' },
};

const branch = (index: number): ClusterHistory => ({
  cluster: `branch-${index + 1}`,
  customer: 'Bakery',
  events: [
    ...(index % 4 === 0 ? nightlyBreaks().slice(index, index + 3) : []),
    down('pve-1', 'shut_down', on(14, 20), 4 * MINUTE_MS, true),
    ...(index % 7 === 2 ? [down('pve-2', 'crashed', on(index + 3, 7), (index + 1) * 25 * MINUTE_MS, true)] : []),
    ...(index === 11 ? powerCut(on(21, 5)) : []),
    ...(index === 5 ? [lasting('unchecked', on(25, 11), 3 * HOUR_MS)] : []),
  ],
  windows: [{ from: on(14, 19), to: on(14, 22), createdAt: on(10, 0) }],
});

/** The longest names, with every kind of event at once and alone. */
const crowded = (index: number): ClusterHistory => {
  const from = on(2 + index, 23.9);
  const inexact = { fromLatest: plus(from, 61 * MINUTE_MS + 1_000) };
  const ms = 2 * DAY_MS + 5 * HOUR_MS;
  return {
    cluster: LONG_NAME,
    customer: LONG_NAME,
    events: [
      ...DOWN_CAUSES.flatMap((cause) =>
        [1, 2, 3].map((node) => ({ ...down(`${node}-${LONG_NAME}`, cause, from, ms, true), ...inexact })),
      ),
      ...(['no_quorum', 'no_vote'] as const).map((kind) => lasting(kind, from, ms, inexact)),
      down(LONG_NAME, null, on(26, 1), HOUR_MS),
      lasting('no_vote', on(27, 1), HOUR_MS),
      lasting('no_vote', on(28, 1), HOUR_MS),
      event('unchecked', on(30, 19), null),
    ],
    windows: [from, on(28, 1)].map((at) => ({ from: at, to: plus(at, 100 * MINUTE_MS), createdAt: NOVEMBER })),
  };
};

const needs = (cluster: string, exposure: ExposedInReport['exposure'], fix: ExposedInReport['fix']) => [
  { clusterId: cluster, cluster, customer: 'Bakery', arbiter: 'north', exposure, fix, since: null, nodes: [] },
];

export const MONTHS = {
  quiet: bakery([]),
  bad: { ...BAD_MONTH, exposed: needs('bakery', 'unknown', 'restore-monitoring') },
  worst: WORST_MONTH,
  twenty: {
    clusters: Array.from({ length: 20 }, (_, index) => branch(index)),
    exposed: needs('branch-7', 'exposed', 'reconcile'),
  },
  crowded: {
    clusters: Array.from({ length: 12 }, (_, index) => crowded(index)),
    exposed: exposed(),
    frame: { customer: null },
  },
  'crowded and updated': {
    clusters: Array.from({ length: 12 }, (_, index) => ({
      ...crowded(index),
      updated: index === 0 ? [1, 2, 3].map((node) => `${node}-${LONG_NAME}`) : [],
    })),
    exposed: exposed(),
    frame: { customer: null },
  },
  'twenty updated': {
    clusters: Array.from({ length: 20 }, (_, index) => ({ ...branch(index), updated: ['pve1', 'pve2'] })),
    exposed: needs('branch-7', 'exposed', 'reconcile'),
  },
} satisfies Readonly<Record<string, Month>>;

export const summaryOf = (month: Month, language: ReportLanguage = 'en'): ReportDocument => {
  const frame = { customer: { id: 'c', name: 'Bakery' }, timeZone: 'Europe/Berlin', ...month.frame };
  const data = {
    ...pastOf(month.clusters, frame.timeZone),
    exposed: month.exposed ?? [],
    guests: month.guests ?? [],
    unprotected: month.unprotected ?? [],
    down: month.down ?? [],
    shortBreaks: 0,
  };
  return report('summary', language, frame, (_, whole) => summaryBody(data, whole, wordsIn(language)));
};

export const summaries = () =>
  Object.entries(MONTHS).flatMap(([name, month]) =>
    REPORT_LANGUAGES.map((language) => ({ name, language, summary: summaryOf(month, language) })),
  );

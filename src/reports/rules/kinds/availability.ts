import type { Instant } from '../../../kernel/time.ts';
import type { PresenceTimes } from '../../../votes/rules/availability.ts';
import type { EventKind } from '../../../votes/rules/events/event.ts';
import type { Interruption } from '../../../votes/rules/interruptions.ts';
import { PRESENCES, noTime, type PresenceBars } from '../chart-bars.ts';
import type { Body, Chart, Figure, ReportFrame, Table } from '../document.ts';
import { eventsTable, MAX_LISTED_EVENTS, type EventInReport } from '../events-table.ts';
import { writtenCount } from '../formats.ts';
import { figuresOf, sortedByName, tableOf, clusterFields, type NamedCluster } from '../tables.ts';
import type { Words } from '../words/words.ts';
import type { Worst } from '../worst.ts';
import { caveatOf, runningFigures, runningTable, type RunningOfCluster } from './running.ts';

type Shown = 'from' | 'to' | 'presence' | 'lengthMs' | 'maintenanceMs' | 'inMaintenance';

export interface InterruptionOfCluster extends Pick<Interruption, Shown> {
  /** The codes of the findings at its worst moment, most important first; empty if there were just no reports. */
  readonly causes: readonly string[];
  readonly eventKinds: readonly EventKind[];
}

export interface ClusterInReport extends NamedCluster {
  readonly deletedAt: Instant | null;
}

/** For a deleted cluster it ends with the deletion. */
export interface AvailabilityOfCluster extends ClusterInReport, RunningOfCluster {
  /** The beginning of the period, or its first check if that was later. */
  readonly measuredSince: Instant;
  /** Milliseconds, which add up to the covered time. */
  readonly times: PresenceTimes;
  readonly inMaintenance: PresenceTimes;
  /** Includes interruptions that are not listed. */
  readonly interruptionCount: number;
  readonly interruptions: readonly InterruptionOfCluster[];
}

export interface AvailabilityData {
  readonly clusters: readonly AvailabilityOfCluster[];
  /** Clusters that had a vote in the period, but whose history was deleted. They are listed, because no figure includes them. */
  readonly unaccounted: readonly ClusterInReport[];
  readonly events: Worst<EventInReport>;
  readonly bars: PresenceBars;
  /** Whether the data of some cluster ends before the period does. */
  readonly isPartial: boolean;
  /** How many clusters have a vote when the report is made. */
  readonly onboarded: number;
  /** The ids of those that have none because it was removed. */
  readonly offboarded: ReadonlySet<string>;
}

const CAUSES_SHOWN = 3;

export const sumOf = (times: PresenceTimes): number => PRESENCES.reduce((sum, presence) => sum + times[presence], 0);

const added = (all: readonly PresenceTimes[]): PresenceTimes => {
  const sum = noTime();
  for (const times of all) for (const presence of PRESENCES) sum[presence] += times[presence];
  return sum;
};

export const measuredSince = (clusters: readonly AvailabilityOfCluster[]): Instant | null =>
  clusters.reduce<Instant | null>(
    (first, { measuredSince: own }) => (first === null || own < first ? own : first),
    null,
  );

const shareOf = (part: number, whole: number): number | null => (whole > 0 ? part / whole : null);

/** `present / all` and `present / (all − maintenance)`. Unknown time counts as not present in both (docs/how-to/reports.md#make-a-report). */
export const sharesOf = (times: PresenceTimes, inMaintenance: PresenceTimes) => ({
  present: shareOf(times.present, sumOf(times)),
  outsideMaintenance: shareOf(times.present, sumOf(times) - sumOf(inMaintenance)),
});

const inOrder = <T extends ClusterInReport>(clusters: readonly T[]): T[] =>
  sortedByName(clusters, ({ customer, cluster }) => [customer, cluster]);

/** One at a time, because together they would block the thread for too long. */
export const availabilityTables = function* (data: AvailabilityData, frame: Frame, words: Words): Generator<Table> {
  const clusters = inOrder(data.clusters);
  yield clustersTable(clusters, frame, words);
  yield interruptionsTable(clusters, frame, words);
  yield runningTable(clusters, frame, words);
  yield eventsTable(data.events, frame, words);
  yield unaccountedTable(data.unaccounted, frame, words);
};

export const availabilityOverview = (
  data: AvailabilityData,
  frame: Pick<ReportFrame, 'customer' | 'language' | 'period'>,
  words: Words,
): Omit<Body, 'tables'> => {
  const clusters = inOrder(data.clusters);
  const says = words.availability;
  const since = measuredSince(clusters);
  const isCapped = clusters.some(({ interruptionCount, interruptions }) => interruptionCount > interruptions.length);
  return {
    ...caveatOf(clusters, frame, words),
    summary: [
      ...runningFigures(clusters, words),
      ...summaryOf(clusters, data.unaccounted.length, words),
      ...(since !== null && since > frame.period.from ? [figuresOf(says.figures)('measuredSince', since, 'time')] : []),
    ],
    chart: clusters.length === 0 ? null : chartOf(data, frame, words),
    notes: [
      ...says.notes,
      ...(isCapped ? [says.capped] : []),
      ...(data.events.count > MAX_LISTED_EVENTS ? [says.eventsCapped] : []),
      ...(data.isPartial ? [says.partial] : []),
    ],
  };
};

const summaryOf = (
  clusters: readonly AvailabilityOfCluster[],
  unaccounted: number,
  { columns, availability }: Words,
): Figure[] => {
  const figure = figuresOf({ ...columns, ...availability.figures });
  const times = added(clusters.map((cluster) => cluster.times));
  const { present, outsideMaintenance } = sharesOf(times, added(clusters.map((cluster) => cluster.inMaintenance)));
  const lengths = clusters.flatMap(({ interruptions }) => interruptions.map(({ lengthMs }) => lengthMs));
  const longest = lengths.reduce((most, length) => Math.max(most, length), 0);
  const interruptions = clusters.reduce((sum, { interruptionCount }) => sum + interruptionCount, 0);
  return [
    figure('clusters', clusters.length),
    figure('presentShare', present, 'share'),
    figure('shareOutsideMaintenance', outsideMaintenance, 'share'),
    figure('interruptions', interruptions),
    ...PRESENCES.map((presence) => figure(presence, times[presence], 'duration')),
    figure('longest', longest === 0 ? null : longest, 'duration'),
    figure('unaccounted', unaccounted),
  ];
};

const chartOf = (
  { bars: { bars, sums }, clusters }: AvailabilityData,
  { language }: Pick<ReportFrame, 'language'>,
  words: Words,
): Chart => {
  const { presence, availability: says } = words;
  const count = says.clusterCount(clusters.length, writtenCount(clusters.length, language));
  return {
    title: says.chart,
    about: says.chartAbout(count),
    series: [
      { key: 'present', label: presence.present, tone: 'good' },
      { key: 'degraded', label: presence.degraded, tone: 'middling' },
      { key: 'absent', label: presence.absent, tone: 'bad' },
      { key: 'unknown', label: presence.unknown, tone: 'nothing' },
    ],
    bars: bars.map(({ from, to }, index) => ({ from, to, values: PRESENCES.map((one) => sums[index]?.[one] ?? 0) })),
  };
};

type Frame = Pick<ReportFrame, 'customer' | 'period'>;

const clustersTable = (clusters: readonly AvailabilityOfCluster[], frame: Frame, words: Words): Table => {
  const { clusters: title, clustersAbout: about, noClusters: empty } = words.availability;
  const shares = ({ times, inMaintenance }: AvailabilityOfCluster) => sharesOf(times, inMaintenance);
  return tableOf({ key: 'clusters', title, about, empty }, clusters, words, (field) => [
    ...clusterFields(frame, words),
    field('presentShare', 'share', (one) => shares(one).present),
    field('shareOutsideMaintenance', 'share', (one) => shares(one).outsideMaintenance, { width: 14 }),
    ...PRESENCES.map((presence) => field(presence, 'duration', ({ times }) => times[presence])),
    field('maintenance', 'duration', ({ inMaintenance }) => sumOf(inMaintenance)),
    field('interruptions', 'count', ({ interruptionCount }) => interruptionCount),
    field('deletedAt', 'time', ({ deletedAt }) => deletedAt, { width: 13 }),
    field('measuredSince', 'time', (one) => (one.measuredSince > frame.period.from ? one.measuredSince : null), {
      width: 13,
    }),
  ]);
};

const interruptionsTable = (clusters: readonly AvailabilityOfCluster[], frame: Frame, words: Words): Table => {
  const { availability: says, yes, no, partly } = words;
  const names: Readonly<Record<string, string>> = words.causes;
  const causesOf = ({ causes, eventKinds }: InterruptionOfCluster): string => {
    const found = [...new Set(causes)].slice(0, CAUSES_SHOWN).map((code) => names[code] ?? code);
    const seen = eventKinds.filter((kind) => kind !== 'unchecked').map((kind) => says.eventKinds[kind]);
    return (found.length > 0 ? found : seen).join(', ') || says.noReports;
  };
  const interruptions = clusters.flatMap(({ cluster, customer, interruptions: own }) =>
    own.map((one) => ({ cluster, customer, one })),
  );
  const empty = isAllPresent(clusters) ? says.allPresent : says.noInterruptions;
  const rows = interruptions.sort((a, b) => a.one.from - b.one.from);
  const head = { key: 'interruptions', title: says.interruptions, about: says.interruptionsAbout, empty };
  return tableOf(head, rows, words, (field) => [
    ...clusterFields(frame, words),
    field('from', 'time', ({ one }) => one.from),
    field('to', 'time', ({ one }) => one.to),
    field('length', 'duration', ({ one }) => one.lengthMs),
    field('worst', 'word', ({ one }) => one.presence, { names: words.presence }),
    field('causes', 'text', ({ one }) => causesOf(one), { width: 28 }),
    field('maintenance', 'word', ({ one }) => maintenanceOf(one), { names: { yes, no, partly } }),
  ]);
};

const unaccountedTable = (clusters: readonly ClusterInReport[], frame: Frame, words: Words): Table => {
  const { unaccounted: title, unaccountedAbout: about, allAccounted: empty } = words.availability;
  return tableOf({ key: 'unaccounted', title, about, empty }, inOrder(clusters), words, (field) => [
    ...clusterFields(frame, words),
    field('deletedAt', 'time', ({ deletedAt }) => deletedAt),
  ]);
};

/** No interruptions does not mean always present: a cluster may never have been checked, and there may be no cluster at all. */
const isAllPresent = (clusters: readonly AvailabilityOfCluster[]): boolean => {
  const times = added(clusters.map((cluster) => cluster.times));
  return times.present > 0 && times.present === sumOf(times);
};

const maintenanceOf = ({ inMaintenance, maintenanceMs }: InterruptionOfCluster): string =>
  inMaintenance ? 'yes' : maintenanceMs > 0 ? 'partly' : 'no';

/** A large fleet has more in a year than a report can hold. */
export const MAX_LISTED_INTERRUPTIONS = 50_000;

/** Lists only the interruptions that stopped a cluster, and then the longest. The counts still include all. */
export const withWorstInterruptions = (
  clusters: readonly AvailabilityOfCluster[],
  most = MAX_LISTED_INTERRUPTIONS,
): AvailabilityOfCluster[] => {
  const longestFirst = clusters.flatMap(({ interruptions }) => interruptions).sort((a, b) => b.lengthMs - a.lengthMs);
  const { stopped = [], others = [] } = Object.groupBy(longestFirst, (one) =>
    one.eventKinds.includes('no_quorum') ? 'stopped' : 'others',
  );
  const listed = new Set([...stopped, ...others].slice(0, most));
  return clusters.map((cluster) => ({
    ...cluster,
    interruptions: cluster.interruptions.filter((one) => listed.has(one)),
  }));
};

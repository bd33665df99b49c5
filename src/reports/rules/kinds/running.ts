import type { Instant, Period } from '../../../kernel/time.ts';
import type { RunningTimes } from '../../../votes/rules/availability.ts';
import type { Body, Figure, ReportFrame, Table } from '../document.ts';
import { writtenCount } from '../formats.ts';
import { labelOf } from '../story-sentences.ts';
import { figuresOf, tableOf, clusterFields, type NamedCluster } from '../tables.ts';
import type { Words } from '../words/words.ts';

/* Whether the clusters ran, as both the availability report and the summary say it. */

export interface RunningOfCluster extends NamedCluster {
  readonly running: RunningTimes;
  /** How often it lost quorum. */
  readonly stops: number;
  readonly isProvisional: boolean;
  /** Not measured, and in none of its times. */
  readonly withoutVote: readonly Period[];
}

type Clusters = readonly RunningOfCluster[];

const MAX_NAMED = 3;

export const runningOf = (clusters: Clusters): RunningTimes => {
  const sum = (key: keyof RunningTimes): number => clusters.reduce((ms, { running }) => ms + running[key], 0);
  return { ran: sum('ran'), stopped: sum('stopped'), unknown: sum('unknown') };
};

/** Unknown time never counts as time in which a cluster ran. */
export const ranShareOf = ({ ran, stopped, unknown }: RunningTimes): number | null =>
  ran + stopped + unknown > 0 ? ran / (ran + stopped + unknown) : null;

export const runningFigures = (clusters: Clusters, { columns }: Words): Figure[] => {
  const figure = figuresOf(columns);
  const running = runningOf(clusters);
  return [
    figure('ranShare', ranShareOf(running), 'share'),
    figure('stopped', running.stopped, 'duration'),
    figure('unchecked', running.unknown, 'duration'),
  ];
};

/** When its vote was last removed in the period. */
export const removedAt = ({ withoutVote }: RunningOfCluster, period: Period): Instant | null =>
  withoutVote.findLast(({ from }) => from > period.from)?.from ?? null;

export const runningTable = (
  clusters: Clusters,
  frame: Pick<ReportFrame, 'customer' | 'period'>,
  words: Words,
): Table => {
  const { running: title, runningAbout: about, noClusters: empty } = words.availability;
  return tableOf({ key: 'running', title, about, empty }, clusters, words, (field) => [
    ...clusterFields(frame, words),
    field('ranShare', 'share', ({ running }) => ranShareOf(running)),
    field('stops', 'count', ({ stops }) => stops),
    field('stopped', 'duration', ({ running }) => running.stopped),
    field('unchecked', 'duration', ({ running }) => running.unknown),
    field('provisional', 'word', ({ isProvisional }) => (isProvisional ? 'yes' : 'no'), {
      names: { yes: words.yes, no: words.no },
    }),
    field('removedAt', 'time', (one) => removedAt(one, frame.period)),
  ]);
};

/** Names the clusters that have not answered yet. */
export const caveatOf = (
  clusters: Clusters,
  frame: Pick<ReportFrame, 'customer' | 'language'>,
  { availability: says }: Words,
): Pick<Body, 'caveat'> => {
  const names = clusters.filter(({ isProvisional }) => isProvisional).map((cluster) => labelOf(cluster, frame));
  if (names.length === 0) return {};
  const more = names.length > MAX_NAMED ? [says.others(writtenCount(names.length - MAX_NAMED, frame.language))] : [];
  return {
    caveat: says.provisional(new Intl.ListFormat(frame.language).format([...names.slice(0, MAX_NAMED), ...more])),
  };
};

import { instant } from '../../../kernel/time.ts';
import type { Body, Brief, BriefParagraph, Figure, ReportFrame, Tone } from '../document.ts';
import { eventsTable, MAX_LISTED_EVENTS } from '../events-table.ts';
import {
  inZone,
  localPeriod,
  NOTHING,
  writtenCount,
  writtenDay,
  writtenLength,
  writtenLongDay,
  writtenShortShare,
} from '../formats.ts';
import { BEST_FIRST, type Stories } from '../stories.ts';
import { labelOf, storyRows, writtenRange, type Telling } from '../story-sentences.ts';
import { figuresOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { availabilityOverview, measuredSince, type AvailabilityData } from './availability.ts';
import { confirmedCountOf, guestFigures, unprotectedCountOf, type GuestsInReport } from './exposure.ts';
import { ranShareOf, removedAt, runningOf } from './running.ts';
import { tasksOf, type Needs } from './summary-tasks.ts';

/** Taken from the availability report, so that the two always agree. */
const FIGURES = ['ranShare', 'stopped', 'unchecked', 'clusters', 'presentShare', 'shareOutsideMaintenance'];
/** With more unknown time than this, the headline is not shown as good news. */
const WELL_KNOWN_SHARE = 0.99;

export interface SummaryData extends Omit<Needs, 'offboarded'> {
  readonly past: AvailabilityData;
  readonly stories: Stories;
  /** How many incidents ended by themselves before anybody was told. */
  readonly shortBreaks: number;
}

type Frame = Pick<ReportFrame, 'customer' | 'issuer' | 'language' | 'period' | 'timeZone'>;
type Headline = Pick<Brief, 'tone' | 'headline'>;

/** One page for the owner of a business: did the cluster run, what happened, what did the vote do, and what needs doing? */
export const summaryBody = (data: SummaryData, frame: Frame, words: Words): Body => {
  const { past, stories, exposed, guests, down } = data;
  const { summary, chart, caveat } = availabilityOverview(past, frame, words);
  const says = words.summary;
  const notNeeded = new Map(guests.map((one) => [one.clusterId, one.notNeeded]));
  const notNeededIn = (clusterId: string): readonly number[] => notNeeded.get(clusterId) ?? [];
  const telling = { ...frame, notNeededIn, namesClusters: frame.customer === null || past.clusters.length > 1 };
  const paragraphs = [
    happenedIn(data, telling, words),
    { title: says.vote, lines: [savesIn(data, frame, words), ...removalsIn(past, telling, words)] },
    { title: says.next, lines: tasksOf({ ...data, offboarded: past.offboarded }, stories.splits > 0, telling, words) },
    { title: says.background, lines: backgroundOf(past, frame, words) },
  ];
  const figure = figuresOf(says.figures);
  const figures = [
    ...summary.filter(({ key }) => FIGURES.includes(key)),
    figure('interruptions', stories.count),
    figure('shortBreaks', data.shortBreaks),
    figure('exposed', exposed.length),
    ...guestFigures(guests, words),
    figure('guestsDown', down.flatMap((one) => one.guests).length),
  ];
  return {
    summary: figures,
    chart,
    days: past.clusters.length === 0 ? undefined : daysOf(data, frame, words),
    tables: [eventsTable(past.events, frame, words)],
    notes: past.events.count > MAX_LISTED_EVENTS ? [words.availability.eventsCapped] : [],
    caveat,
    brief: { ...verdictOf(data, frame, words), figures: shownFigures(figures, frame, words), paragraphs },
  };
};

/** Both the period and today, in the tone of the worse. What is down now comes first. */
const verdictOf = (data: SummaryData, frame: Frame, words: Words): Headline => {
  const today = todayOf(data, frame, words);
  const period = periodOf(data, frame, words);
  const splits: Headline[] = data.stories.splits > 0 ? [{ tone: 'bad', headline: words.summary.hadSplit }] : [];
  // It would sound like good news.
  const past = period.tone === 'good' && (splits.length > 0 || data.down.length > 0) ? splits : [...splits, period];
  const all = today.tone === 'bad' ? [today, ...past] : [...past, today];
  const tone = BEST_FIRST.findLast((one) => all.some((part) => part.tone === one)) ?? today.tone;
  return { tone, headline: all.map(({ headline }) => headline).join(' ') };
};

const periodOf = (
  { past: { clusters }, stories }: SummaryData,
  { language }: Frame,
  { summary: says }: Words,
): Headline => {
  const running = runningOf(clusters);
  const share = ranShareOf(running);
  const shown = (count: number): string => writtenCount(count, language);
  const stopped = clusters.filter(({ stops }) => stops > 0);
  if (stopped[0]) {
    const length = writtenRange(running.stopped, running.stopped + stories.maybeStoppedMs, language);
    const { stops } = stopped[0];
    const headline =
      clusters.length > 1
        ? says.someStopped(stopped.length, shown(stopped.length), shown(clusters.length), length)
        : says.hadStopped(stops === 1 ? says.once(length) : says.often(stops, shown(stops), length));
    if (!stories.areStopsAnnounced) return { tone: 'bad', headline };
    return { tone: 'middling', headline: `${headline} ${says.maintenance}` };
  }
  if (share === null || share === 0) return { tone: 'nothing', headline: says.notMeasured };
  if (share === 1) return { tone: 'good', headline: says.ran(clusters.length, shown(clusters.length)) };
  const headline = says.noStopSeen(writtenLength(running.unknown, language));
  return { tone: share >= WELL_KNOWN_SHARE ? 'good' : 'nothing', headline };
};

/** Only Proxmox VE tells what its guests need. Of any other cluster, nothing but the quorum is known. */
const guestsToday = (clusters: readonly GuestsInReport[], { language }: Frame, { summary: says }: Words): Headline => {
  const has = (verdict: GuestsInReport['verdict']): boolean => clusters.some((one) => one.verdict === verdict);
  const count = unprotectedCountOf(clusters);
  const all = clusters.reduce((sum, { counts }) => sum + counts.total, 0);
  if (count > 0)
    return {
      tone: 'middling',
      headline: says.guestsExposed(count, writtenCount(count, language), writtenCount(all, language)),
    };
  if (has('unknown')) return { tone: 'nothing', headline: `${says.keepsQuorum} ${says.guestsUnknown}` };
  if (has('not_applicable')) return { tone: 'good', headline: says.keepsQuorum };
  const confirmed = confirmedCountOf(clusters);
  const reservation = confirmed > 0 ? [says.guestsConfirmed(confirmed, writtenCount(confirmed, language))] : [];
  return { tone: 'good', headline: [says.safe, ...reservation].join(' ') };
};

const todayOf = ({ past, exposed, guests, down }: SummaryData, frame: Frame, words: Words): Headline => {
  const [{ language, timeZone }, says] = [frame, words.summary];
  const known = exposed.filter(({ exposure }) => exposure !== 'unknown').length;
  if (exposed.some(({ exposure }) => exposure === 'stopped')) return { tone: 'bad', headline: says.stopped };
  if (down.length > 0) {
    const count = down.flatMap((one) => one.guests).length;
    const day = writtenLongDay(inZone(instant(Math.max(...down.map(({ since }) => since))), timeZone), language);
    return { tone: 'bad', headline: says.guestsDown(count, writtenCount(count, language), day) };
  }
  if (known > 0) return { tone: 'middling', headline: says.exposed(known, writtenCount(known, language)) };
  if (exposed.length > 0) return { tone: 'nothing', headline: says.unknown };
  return past.onboarded > 0 ? guestsToday(guests, frame, words) : { tone: 'nothing', headline: says.noClusters };
};

const shownFigures = (summary: readonly Figure[], { language }: Frame, { summary: says }: Words): Brief['figures'] =>
  (['ranShare', 'shareOutsideMaintenance', 'stopped', 'unchecked', 'interruptions'] as const).map((key) => {
    const { kind, value } = summary.find((figure) => figure.key === key) ?? {};
    const written = (number: number): string => {
      if (kind === 'share') return writtenShortShare(number, language);
      return kind === 'duration' ? writtenLength(number, language, 'short') : writtenCount(number, language);
    };
    return { label: says.shownFigures[key], text: typeof value === 'number' ? written(value) : NOTHING };
  });

const daysOf = ({ past, stories, down }: SummaryData, { period, timeZone }: Frame, words: Words): Body['days'] => {
  const since = inZone(measuredSince(past.clusters) ?? period.from, timeZone);
  const end = localPeriod(period, timeZone).to;
  const tones: readonly Tone[] = ['good', 'middling', 'bad', 'nothing'];
  const downSince = Math.min(...down.map((one) => inZone(one.since, timeZone)));
  const { days, seriousFault } = words.summary;
  const labels = stories.splits > 0 || downSince < end ? { ...days, bad: seriousFault } : days;
  return {
    series: tones.map((tone) => ({ key: tone, tone, label: labels[tone] })),
    bars: stories.days.map(({ from, to, tone: ofCluster }) => {
      const own = to > downSince ? 'bad' : ofCluster;
      const isMeasured =
        (to > since || to === end) &&
        !past.clusters.every((one) =>
          one.withoutVote.some(
            (gap) => inZone(gap.from, timeZone) <= from && (gap.to === period.to || inZone(gap.to, timeZone) >= to),
          ),
        );
      return {
        from,
        to,
        values: tones.map((tone) => (tone === own && isMeasured ? to - from : 0)),
      };
    }),
  };
};

const happenedIn = ({ past, stories }: SummaryData, telling: Telling, { summary: says }: Words): BriefParagraph => {
  const rows = storyRows(stories, telling);
  if (rows.length > 0)
    return {
      title: says.past,
      lines: rows.map(({ when, what }) => says.about(when, what)),
      rows,
    };
  return { title: says.past, lines: [ranShareOf(runningOf(past.clusters)) ? says.noInterruptions : says.notMeasured] };
};

const savesIn = (
  { past, stories: { saves, count, updates } }: SummaryData,
  { language }: Frame,
  { summary: says }: Words,
): string => {
  if (saves > 0) return says.saves(saves, writtenCount(saves, language));
  if (updates.wasVoteNeeded) return says.savedUpdates;
  const wasWhole = count === 0 && !updates.wasNodeAway;
  return ranShareOf(runningOf(past.clusters)) === 1 && wasWhole ? says.notNeeded : says.noSaves;
};

const removalsIn = ({ clusters }: AvailabilityData, telling: Telling, { summary: says }: Words): string[] => {
  const { period, language, timeZone, namesClusters } = telling;
  const removed = clusters.filter((one) => removedAt(one, period) !== null);
  const [only] = removed;
  if (!only) return [];
  if (removed.length > 1) return [says.removedFrom(writtenCount(removed.length, language))];
  const text = says.removedOn(writtenLongDay(inZone(removedAt(only, period) ?? period.from, timeZone), language));
  return [namesClusters ? says.about(labelOf(only, telling), text) : text];
};

const backgroundOf = ({ clusters }: AvailabilityData, frame: Frame, { summary: says }: Words): string[] => {
  const { issuer, period, language, timeZone } = frame;
  const since = measuredSince(clusters) ?? period.from;
  const measuring = [
    says.protection,
    ...(clusters.length > 1 ? [says.added] : []),
    ...(since > period.from ? [says.measuredSince(writtenDay(inZone(since, timeZone), language))] : []),
    says.timeZone(timeZone),
  ];
  return [`${says.explanation} ${says.provider(issuer)}`, measuring.join(' ')];
};

import { stoppedCluster } from '../listed-interruptions.ts';
import type { Fix } from '../../exposure/rules/exposure.ts';
import type { Body, Brief, ReportFrame } from '../document.ts';
import { writtenSpan } from '../../../kernel/written-span.ts';
import { writtenCount, writtenDay, writtenShare } from '../formats.ts';
import type { ShortBreaks } from '../short-breaks.ts';
import { figuresOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { availabilityBody, measuredSince, type AvailabilityData, type InterruptionOfCluster } from './availability.ts';
import type { ExposedInReport } from './exposure.ts';

const MOST_ADVICE = 3;
const FIGURES = ['clusters', 'presentShare'];

/** An owner wants to know what kind of work is due, not the command. */
const TASKS: Partial<Record<Fix, keyof Words['summary']['tasks']>> = {
  'bring-node-back': 'server',
  'start-corosync': 'server',
  'repair-connection': 'connection',
  'restore-monitoring': 'connection',
  onboard: 'setUp',
};

export interface SummaryData {
  readonly past: AvailabilityData;
  readonly breaks: ShortBreaks;
  readonly exposed: readonly ExposedInReport[];
}

type Frame = Pick<ReportFrame, 'customer' | 'language' | 'period'>;

/** One page for the owner of a business, who wants to know whether everything is fine, and whether to do anything. */
export const summaryBody = ({ past, breaks, exposed }: SummaryData, frame: Frame, words: Words): Body => {
  const { summary, chart } = availabilityBody(past, frame, words);
  const share = summary.find(({ key }) => key === 'presentShare')?.value;
  const says = words.summary;
  const paragraphs = [
    { title: says.past, lines: typeof share === 'number' ? pastOf(past, share, frame, words) : [says.notMeasured] },
    ...(breaks.count > 0 ? [{ title: says.breaks, lines: breaks.lines(frame, words) }] : []),
    { title: says.next, lines: exposed.length === 0 ? [says.nothingToDo] : nextOf(exposed, frame, words) },
    { title: says.background, lines: [says.explanation] },
  ];
  return {
    summary: [
      ...summary.filter(({ key }) => FIGURES.includes(key)),
      figuresOf(words.availability.figures)('incidents', interruptionsIn(past).count),
      figuresOf(says.figures)('shortBreaks', breaks.count),
      figuresOf(says.figures)('exposed', exposed.length),
    ],
    chart,
    tables: [],
    notes: [],
    brief: { ...verdictOf(past, exposed, frame, words), paragraphs },
  };
};

const verdictOf = (
  { onboarded }: AvailabilityData,
  exposed: readonly ExposedInReport[],
  { language }: Frame,
  { summary: says }: Words,
): Pick<Brief, 'tone' | 'headline'> => {
  const known = exposed.filter(({ exposure }) => exposure !== 'unknown').length;
  if (exposed.some(({ exposure }) => exposure === 'stopped')) return { tone: 'bad', headline: says.stopped };
  if (known > 0) return { tone: 'middling', headline: says.exposed(known, writtenCount(known, language)) };
  if (exposed.length > 0) return { tone: 'nothing', headline: says.unknown };
  return onboarded > 0 ? { tone: 'good', headline: says.safe } : { tone: 'nothing', headline: says.noClusters };
};

/** While nobody could check the vote, for example because Umpire was down, it was not known to be interrupted. */
const interruptionsIn = ({ clusters }: AvailabilityData): { count: number; listed: InterruptionOfCluster[] } => {
  const interruptions = clusters.flatMap((cluster) => cluster.interruptions);
  const listed = interruptions.filter(({ presence }) => presence !== 'unknown');
  const all = clusters.reduce((sum, { interruptionCount }) => sum + interruptionCount, 0);
  return { count: all - (interruptions.length - listed.length), listed };
};

const pastOf = (past: AvailabilityData, share: number, { language, period }: Frame, words: Words): string[] => {
  const { clusters } = past;
  const says = words.summary;
  const since = measuredSince(clusters) ?? period.from;
  const { count, listed } = interruptionsIn(past);
  const [longest] = listed.toSorted((a, b) => b.lengthMs - a.lengthMs);
  const uncheckedMs = clusters.reduce((most, { times }) => Math.max(most, times.unknown), 0);
  const wasNeverWeakened = clusters.every(({ times }) => times.degraded === 0);
  return [
    says.share(writtenShare(share, language)),
    since > period.from && says.measuredSince(writtenDay(since, language)),
    longest
      ? says.incidents(
          count,
          writtenCount(count, language),
          writtenDay(longest.from, language),
          writtenSpan(longest.lengthMs, language),
        )
      : wasNeverWeakened && (uncheckedMs > 0 ? says.noneSeen : says.noIncidents),
    listed.some(stoppedCluster) && says.hadStopped,
    uncheckedMs > 0 && says.unchecked(writtenSpan(uncheckedMs, language)),
  ].filter((line) => line !== false);
};

const nextOf = (exposed: readonly ExposedInReport[], { language }: Frame, words: Words): string[] => [
  ...exposed
    .slice(0, MOST_ADVICE)
    .map((one) => words.summary.advice(one.cluster, words.summary.tasks[TASKS[one.fix] ?? 'repair'])),
  ...(exposed.length > MOST_ADVICE ? [words.summary.more(writtenCount(exposed.length - MOST_ADVICE, language))] : []),
];

import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { reasonsOf, type ClusterEvent } from '../../votes/rules/events/event.ts';
import { restartsAfter } from '../../votes/rules/events/guest-recovery.ts';
import { overlap, spanOf } from '../../votes/rules/events/spans.ts';
import type { BriefRow, ReportFrame } from './document.ts';
import { inZone, writtenClock, writtenCount, writtenDayOfYear, writtenLength, writtenLongDay } from './formats.ts';
import type { Stories, Story, Total } from './stories.ts';
import type { NamedCluster } from './tables.ts';
import { wordsIn } from './words/words.ts';

/** These limits keep the summary on one page. */
const MAX_NAME_LENGTH = 32;
const MAX_NODES = 3;
const MAX_CHARACTERS = 1_400;
const UPDATE_CHARACTERS = 250;

export interface Telling extends Pick<ReportFrame, 'customer' | 'language' | 'period' | 'timeZone'> {
  /** With one cluster, its name would only be repeated. */
  readonly namesClusters: boolean;
  /** The ids of the guests that do not count. */
  readonly notNeededIn: (clusterId: string) => readonly number[];
}

export const shortened = (name: string): string => {
  const letters = [...name];
  return letters.length > MAX_NAME_LENGTH ? `${letters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name;
};

/** A report about all customers also says whose cluster it is. */
export const labelOf = ({ cluster, customer }: NamedCluster, frame: Pick<ReportFrame, 'customer'>): string =>
  [...(frame.customer === null ? [customer] : []), cluster].map(shortened).join('/');

const about = (story: NamedCluster, text: string, telling: Telling): string =>
  telling.namesClusters ? wordsIn(telling.language).summary.about(labelOf(story, telling), text) : text;

const nodeOf = ({ nodeName, address }: ClusterEvent): string => shortened(nodeName ?? address ?? '');

/** One length, or its bounds if they differ. */
export const writtenRange = (leastMs: number, mostMs: number, language: Telling['language']): string => {
  const [least, most] = [writtenLength(leastMs, language), writtenLength(mostMs, language)];
  return least === most ? least : wordsIn(language).summary.range(least, most);
};

/** How long these events lasted within a period. */
const lengthOf = (events: readonly ClusterEvent[], { language, period }: Telling): string => {
  const sum = (startOf: (event: ClusterEvent) => Instant): number => {
    const within = (event: ClusterEvent): number =>
      Math.max(0, Math.min(event.to ?? period.to, period.to) - Math.max(startOf(event), period.from));
    return events.reduce((total, event) => total + within(event), 0);
  };
  const least = sum(({ from, fromLatest }) => fromLatest ?? from);
  const most = sum(({ from }) => from);
  return writtenRange(least, most, language);
};

/** " for 2 hours", " 3 times, for 2 hours in all" */
const timeOf = (events: readonly ClusterEvent[], telling: Telling): string => {
  const says = wordsIn(telling.language).summary;
  const length = lengthOf(events, telling);
  return events.length === 1
    ? says.once(length)
    : says.often(events.length, writtenCount(events.length, telling.language), length);
};

/** If the cluster stopped, what counts is for how long it did, so the nodes are only named, once, as the reason. */
const nodeSentences = (story: Story, telling: Telling): string[] => {
  const { language } = telling;
  const says = wordsIn(language).summary;
  const isStop = story.events.some(({ kind }) => kind === 'no_quorum');
  const explained = new Set(story.events.filter(({ cause }) => isStop && cause !== null).map(({ address }) => address));
  const down = story.events.filter(
    ({ kind, cause, address }) => kind === 'node_down' && (cause !== null || !explained.has(address)),
  );
  const groups = [...Map.groupBy(down, ({ cause, address }) => `${cause} ${isStop ? '' : address}`).values()];
  const sentences = groups.slice(0, MAX_NODES).map((events) => {
    const cause = events[0]?.cause ?? 'unknown';
    const names = [...new Set(events.map(nodeOf))].sort();
    const nodes =
      names.length > MAX_NODES
        ? says.servers(writtenCount(names.length, language))
        : new Intl.ListFormat(language).format(names);
    if (names.length > 1) return says.nodesDown[cause](nodes);
    return says.nodeDown[cause](nodes, isStop ? '' : timeOf(events, telling));
  });
  return groups.length > MAX_NODES ? [...sentences, says.moreServers] : sentences;
};

/** What the figures at the top of the page contain of a story, or of several. */
const shareSentences = (
  total: Pick<Total, 'lengthMs' | 'maintenanceMs' | 'uncheckedMs'>,
  { language }: Telling,
): string[] => {
  const says = wordsIn(language).summary;
  const { lengthMs, maintenanceMs, uncheckedMs } = total;
  const maintenance =
    maintenanceMs === lengthMs ? says.maintenance : says.partlyMaintenance(writtenLength(maintenanceMs, language));
  return [
    ...(uncheckedMs > 0 ? [says.unchecked(writtenLength(uncheckedMs, language))] : []),
    ...(maintenanceMs > 0 ? [maintenance] : []),
  ];
};

const longDayOf = ({ from, fromLatest }: ClusterEvent, { language, timeZone }: Telling): string =>
  writtenLongDay(inZone(fromLatest ?? from, timeZone), language);

/** A stop gets its own date if the interruption had begun on an earlier day. */
const stopSentences = (story: Story, stops: readonly ClusterEvent[], telling: Telling): string[] => {
  const { language, timeZone } = telling;
  const says = wordsIn(language).summary;
  const time = timeOf(stops, telling);
  const [day = '', ...otherDays] = new Set(stops.map((stop) => longDayOf(stop, telling)));
  const isLater = otherDays.length === 0 && day !== writtenLongDay(inZone(story.from, timeZone), language);
  const ranMs = story.lengthMs - story.stoppedMs - story.uncheckedMs;
  return [
    says.clusterStopped(isLater ? says.stoppedOn(day, time) : time),
    ...(ranMs >= MINUTE_MS ? [says.ranOtherwise(writtenLength(ranMs, language))] : []),
  ];
};

/** A stopped cluster has no vote either. That is only worth telling if the vote was missing first, or the stop came from lacking it. */
const voteSentences = (story: Story, stops: readonly ClusterEvent[], telling: Telling): string[] => {
  const says = wordsIn(telling.language).summary;
  const { no_vote: noVotes = [], node_down: down = [] } = Object.groupBy(story.events, ({ kind }) => kind);
  const earlier = noVotes.filter(({ from }) => from < (stops[0]?.from ?? Infinity) - MINUTE_MS);
  const reasons = reasonsOf(story.events).map((code) =>
    code === 'arbiter_failed' && story.inMaintenance ? says.arbiterPaused : says.voteReasons[code],
  );
  if (earlier.length > 0) return [...reasons, says.noVote(timeOf(earlier, telling))];
  const isOneDown = new Set(down.map(({ address }) => address)).size === 1;
  const wasNeeded = isOneDown && stops.some((stop) => noVotes.some((one) => overlap(spanOf(one), spanOf(stop))));
  return reasons.length === 0 && wasNeeded ? [says.noVoteEither] : reasons;
};

/** That the cluster carried on must not suggest that all its guests did. */
const guestsSentences = ({ clusterId, events }: Story, { language, notNeededIn }: Telling): string[] => {
  const counts = events.filter(({ guests }) => guests).map((event) => restartsAfter(event, notNeededIn(clusterId)));
  const sumOf = (key: 'moved' | 'stopped'): number => counts.reduce((sum, count) => sum + (count?.[key] ?? 0), 0);
  if (counts.includes(null) || sumOf('stopped') === 0) return [];
  const shown = (key: 'moved' | 'stopped'): string => writtenCount(sumOf(key), language);
  return [wordsIn(language).summary.restarted(shown('moved'), shown('stopped'))];
};

const sentencesOf = (story: Story, telling: Telling): string[] => {
  const says = wordsIn(telling.language).summary;
  const { no_quorum: stops, split_brain: splits } = Object.groupBy(story.events, ({ kind }) => kind);
  const faults = [
    ...(splits ? [says.split(timeOf(splits, telling))] : []),
    ...nodeSentences(story, telling),
    ...voteSentences(story, stops ?? [], telling),
    ...(stops ? stopSentences(story, stops, telling) : []),
  ];
  const isUnchecked = story.uncheckedMs === story.lengthMs;
  const withoutEvents = story.presence === 'unknown' ? says.protectionUnchecked : says.reduced;
  const length = says.once(writtenLength(story.lengthMs, telling.language));
  return [
    ...(faults.length > 0 || isUnchecked ? faults : [withoutEvents(length)]),
    ...(!stops && !splits && story.uncheckedMs === 0 ? [says.keptRunning] : []),
    ...(stops || splits ? [] : guestsSentences(story, telling)),
    ...shareSentences(story, telling),
    ...(story.from < telling.period.from ? [says.beganEarlier] : []),
    ...(story.to === null ? [says.notOver] : []),
  ];
};

const startOf = ({ from, events }: Story, { language, timeZone }: Telling): string => {
  const starts = events.filter((event) => event.from <= from).map((event) => event.fromLatest ?? event.from);
  const latest = (starts.length > 0 ? Math.max(from, Math.min(...starts)) : from) as Instant;
  const dayOf = (at: Instant): string => writtenDayOfYear(inZone(at, timeZone), language);
  const clockOf = (at: Instant): string => writtenClock(inZone(at, timeZone));
  const { between } = wordsIn(language).summary;
  if (dayOf(from) !== dayOf(latest))
    return between(`${dayOf(from)}, ${clockOf(from)}`, `${dayOf(latest)}, ${clockOf(latest)}`);
  const clock = clockOf(from) === clockOf(latest) ? clockOf(from) : between(clockOf(from), clockOf(latest));
  return `${dayOf(from)}, ${clock}`;
};

const updateRows = ({ updates: { nodes, period } }: Stories, telling: Telling): BriefRow[] => {
  const { language, timeZone } = telling;
  const says = wordsIn(language).summary;
  const all = [...nodes.values()];
  const [node] = all;
  if (!node || !period) return [];
  const dayOf = (at: Instant): string => writtenDayOfYear(inZone(at, timeZone), language);
  const [first, last] = [dayOf(period.from), dayOf(period.to)];
  const names = new Intl.ListFormat(language).format(all.map(({ nodeName }) => shortened(nodeName)).sort());
  const what =
    all.length <= MAX_NODES && all.every(({ clusterId }) => clusterId === node.clusterId)
      ? about(node, says.updated(all.length, names), telling)
      : says.updated(all.length, says.servers(writtenCount(all.length, language)));
  return [{ when: first === last ? first : says.between(first, last), what }];
};

/** One row for each of the worst stories, oldest first, one for each kind of the others, and one for all updates. */
export const storyRows = (stories: Stories, telling: Telling): BriefRow[] => {
  const { language } = telling;
  const says = wordsIn(language).summary;
  const textOf = (story: Story): string => about(story, sentencesOf(story, telling).join(' '), telling);
  const listed = stories.notable();
  const updates = updateRows(stories, telling);
  const room = MAX_CHARACTERS - updates.length * UPDATE_CHARACTERS;
  while (listed.length > 1 && listed.map(textOf).join('').length > room) listed.pop();
  listed.sort((a, b) => a.from - b.from);
  return [
    ...listed.map((story) => ({ when: startOf(story, telling), what: textOf(story) })),
    ...stories.rest(listed).map(([kind, total]) => ({
      when: (listed.length > 0 ? says.others : says.times)(writtenCount(total.count, language)),
      what: [
        ...(kind === 'unchecked' && total.uncheckedMs === total.lengthMs
          ? []
          : [says.otherKinds[kind](writtenLength(kind === 'stopped' ? total.stoppedMs : total.lengthMs, language))]),
        ...(['arbiter_failed', 'site_offline'] as const)
          .filter((code) => total[code] > 0 && kind !== 'maintenance')
          .map((code) => says.otherReasons[code](writtenCount(total[code], language))),
        ...(kind !== 'stopped' && kind !== 'split' && total.uncheckedMs === 0 ? [says.keptRunning] : []),
        ...shareSentences(kind === 'maintenance' ? { ...total, maintenanceMs: 0 } : total, telling),
      ].join(' '),
    })),
    ...updates,
  ];
};

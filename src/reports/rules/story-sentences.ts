import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { MINUTE_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { BriefRow, ReportFrame } from './document.ts';
import { inZone, writtenClock, writtenCount, writtenDayOfYear, writtenLength, writtenLongDay } from './formats.ts';
import { kindOf, type Save, type Stories, type Story, type Total } from './stories.ts';
import { wordsIn } from './words/words.ts';

/** These limits keep the summary on one page. */
const MAX_NAME_LENGTH = 32;
const MAX_NODES = 3;
const MAX_CHARACTERS = 1_400;

export interface Telling extends Pick<ReportFrame, 'customer' | 'language' | 'period' | 'timeZone'> {
  /** With one cluster, its name would only be repeated. */
  readonly namesClusters: boolean;
  /** The name of the other node, if the cluster has two. */
  readonly peerOf: (clusterId: string, address: string | null) => string | null;
}

export const shortened = (name: string): string => {
  const letters = [...name];
  return letters.length > MAX_NAME_LENGTH ? `${letters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name;
};

/** A report about all customers also says whose cluster it is. */
export const labelOf = (
  { cluster, customer }: Pick<Story, 'cluster' | 'customer'>,
  frame: Pick<ReportFrame, 'customer'>,
): string => [...(frame.customer === null ? [customer] : []), cluster].map(shortened).join('/');

const about = (story: Story, text: string, telling: Telling): string =>
  telling.namesClusters ? wordsIn(telling.language).summary.about(labelOf(story, telling), text) : text;

const nodeOf = ({ nodeName, address }: ClusterEvent): string => shortened(nodeName ?? address ?? '');

/** One length, or its bounds if they differ. */
export const writtenRange = (leastMs: number, mostMs: number, language: Telling['language']): string => {
  const [least, most] = [writtenLength(leastMs, language), writtenLength(mostMs, language)];
  return least === most ? least : wordsIn(language).summary.range(least, most);
};

/** How long these events lasted within a period. */
const lengthOf = (events: readonly ClusterEvent[], period: Period, { language }: Telling): string => {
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
const timeOf = (events: readonly ClusterEvent[], telling: Telling, period = telling.period): string => {
  const says = wordsIn(telling.language).summary;
  const length = lengthOf(events, period, telling);
  return events.length === 1
    ? says.once(length)
    : says.often(events.length, writtenCount(events.length, telling.language), length);
};

/** If the cluster stopped, what counts is for how long it did, so the nodes are only named, once, as the reason. */
const nodeSentences = (story: Story, telling: Telling): string[] => {
  const { language } = telling;
  const says = wordsIn(language).summary;
  const isStop = kindOf(story) === 'stopped';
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
const shareSentences = (total: Omit<Total, 'count'>, { language }: Telling): string[] => {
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

const sentencesOf = (story: Story, telling: Telling): string[] => {
  const says = wordsIn(telling.language).summary;
  const { no_quorum: stops, no_vote: noVotes } = Object.groupBy(story.events, ({ kind }) => kind);
  // A stopped cluster has no vote either. That is only worth telling if the vote was missing first.
  const lackedVote = noVotes?.filter(({ from }) => from < (stops?.[0]?.from ?? Infinity) - MINUTE_MS) ?? [];
  const faults = [
    ...nodeSentences(story, telling),
    ...(lackedVote.length > 0 ? [says.noVote(timeOf(lackedVote, telling))] : []),
    ...(stops ? stopSentences(story, stops, telling) : []),
  ];
  const isUnchecked = story.uncheckedMs === story.lengthMs;
  const withoutEvents = story.presence === 'unknown' ? says.protectionUnchecked : says.reduced;
  return [
    ...(faults.length > 0 || isUnchecked ? faults : [withoutEvents]),
    ...(!stops && story.uncheckedMs === 0 ? [says.keptRunning] : []),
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

/** One row for each of the worst stories, oldest first, and one for each kind of the others. */
export const storyRows = (stories: Stories, telling: Telling): BriefRow[] => {
  const { language } = telling;
  const says = wordsIn(language).summary;
  const textOf = (story: Story): string => about(story, sentencesOf(story, telling).join(' '), telling);
  const listed = stories.notable();
  while (listed.length > 1 && listed.map(textOf).join('').length > MAX_CHARACTERS) listed.pop();
  listed.sort((a, b) => a.from - b.from);
  return [
    ...listed.map((story) => ({
      when: startOf(story, telling),
      what: textOf(story),
      length: writtenLength(story.lengthMs, language, 'short'),
    })),
    ...stories.rest(listed).map(([kind, total]) => ({
      when: (listed.length > 0 ? says.others : says.times)(writtenCount(total.count, language)),
      what: [
        kind === 'stopped' ? says.otherStops(writtenLength(total.stoppedMs, language)) : says.otherKinds[kind],
        ...(kind !== 'stopped' && total.uncheckedMs === 0 ? [says.keptRunning] : []),
        ...shareSentences(kind === 'maintenance' ? { ...total, maintenanceMs: 0 } : total, telling),
      ].join(' '),
      length: writtenLength(total.lengthMs, language, 'short'),
    })),
  ];
};

/** That the cluster carried on must not suggest that all its guests did. */
const guestsSentence = ({ guests, nodeName }: Save['event'], { language }: Telling): string[] => {
  const stopped = (guests ?? []).filter(({ state }) => state !== 'kept_running');
  const moved = stopped.filter(({ state, node }) => state === 'restarted' && node !== nodeName);
  const shown = ({ length }: readonly unknown[]): string => writtenCount(length, language);
  return stopped.length === 0 ? [] : [wordsIn(language).summary.restarted(shown(moved), shown(stopped))];
};

/** "On 3 March, pve-2 failed for 2 hours. pve-1 carried on, thanks to the arbiter's vote." */
export const saveSentence = ({ story, event }: Save, telling: Telling): string => {
  const says = wordsIn(telling.language).summary;
  const { from, to, cause, address } = event;
  const day = longDayOf(event, telling);
  const time = to === null ? '' : timeOf([event], telling, { from, to });
  const peer = telling.peerOf(story.clusterId, address);
  const absence = says.onDay(day, time, (when) => says.nodeDown[cause ?? 'unknown'](nodeOf(event), when));
  const rest = says.carriedOn(peer === null ? says.restOfCluster : shortened(peer));
  return about(story, [absence, rest, ...guestsSentence(event, telling)].join(' '), telling);
};

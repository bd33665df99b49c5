import { hasLostGuests } from '../../guests/rules/recovery.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { instant, MINUTE_MS, type Period, type Instant } from '../../kernel/time.ts';
import { reasonsOf, type ClusterEvent, type EventKind } from '../../votes/rules/events/event.ts';
import { overlap, spanOf } from '../../votes/rules/events/spans.ts';
import { rankOfEvent, type Interruption } from '../../votes/rules/interruptions.ts';
import { isAllowedBy } from '../../votes/rules/lock-absence.ts';
import { barsOf } from './chart-bars.ts';
import type { Tone } from './document.ts';
import { inZone, localPeriod } from './formats.ts';
import type { NamedCluster } from './tables.ts';
import { Worst } from './worst.ts';

/** Whether nothing has happened but what these locks had allowed. Another window may excuse more, which then is told as maintenance. */
export const isOnlyUpdate = (interruption: Interruption, locks: readonly KnownLock[]): boolean => {
  const { inMaintenance, uncheckedMs, events } = interruption;
  const own = locks.filter((lock) => overlap(spanOf({ from: lock.createdAt, to: lock.endedAt }), spanOf(interruption)));
  // A node that has booted asks for the vote some seconds later.
  const isExpected = (event: ClusterEvent): boolean =>
    event.kind === 'no_vote'
      ? reasonsOf([event]).every((reason) => reason === 'device_stopped')
      : own.some((lock) => isAllowedBy(lock, event)) && !hasLostGuests(event, []);
  return own.length > 0 && inMaintenance && uncheckedMs === 0 && events.every(isExpected);
};

interface UpdatedNode extends NamedCluster {
  readonly clusterId: string;
  readonly nodeName: string;
}

/** The servers that were updated in a period. For their owner, that is no interruption. */
class Updates {
  /** By their ids. */
  readonly nodes = new Map<string, UpdatedNode>();
  /** From the end of the first to the end of the last; null if there was none. */
  period: Period | null = null;
  wasNodeAway = false;
  wasVoteNeeded = false;

  add(
    { nodeId, nodeName, clusterId }: Pick<KnownLock, 'nodeId' | 'nodeName' | 'clusterId'>,
    named: NamedCluster,
    at: number,
  ): void {
    this.nodes.set(nodeId, { ...named, clusterId, nodeName });
    const { from = at, to = at } = this.period ?? {};
    this.period = { from: instant(Math.min(from, at)), to: instant(Math.max(to, at)) };
  }

  addAbsence({ events }: Interruption): void {
    this.wasNodeAway ||= events.some(({ kind }) => kind === 'node_down');
    this.wasVoteNeeded ||= events.some(({ savedByVote }) => savedByVote);
  }
}

/** As many as fit on the page. */
const MAX_STORIES = 8;

/** An interruption as the summary tells it: all events that overlap, such as those of a power cut, together. */
export interface Story extends Interruption, NamedCluster {
  readonly clusterId: string;
}

const STORY_KINDS = ['split', 'stopped', 'server', 'vote', 'reduced', 'unchecked', 'maintenance'] as const;
type StoryKind = (typeof STORY_KINDS)[number];

const SUMMED = ['lengthMs', 'maintenanceMs', 'stoppedMs', 'uncheckedMs'] as const;
/** Also how many of the stories have each of these reasons. */
const COUNTED = ['arbiter_failed', 'site_offline'] as const;
export type Total = Record<(typeof SUMMED)[number] | (typeof COUNTED)[number] | 'count', number>;

const NO_TOTAL: Total = {
  count: 0,
  lengthMs: 0,
  maintenanceMs: 0,
  stoppedMs: 0,
  uncheckedMs: 0,
  arbiter_failed: 0,
  site_offline: 0,
};

const has = ({ events }: Story, kind: EventKind): boolean => events.some((event) => event.kind === kind);

const kindOf = (story: Story): StoryKind => {
  if (has(story, 'split_brain')) return 'split';
  if (has(story, 'no_quorum')) return 'stopped';
  if (story.inMaintenance) return 'maintenance';
  if (has(story, 'node_down')) return 'server';
  if (has(story, 'no_vote')) return 'vote';
  return story.presence === 'unknown' ? 'unchecked' : 'reduced';
};

/** Split brains come first, then stops, then failed servers, then whatever took the most from the figures. */
const rankOf = (story: Story): number => {
  const serious = story.events.filter(
    ({ kind, cause }) => kind === 'split_brain' || kind === 'no_quorum' || cause === 'crashed',
  );
  return serious.reduce((rank, event) => Math.max(rank, rankOfEvent(event)), story.lengthMs - story.maintenanceMs);
};

const uncertainMs = ({ from, fromLatest }: ClusterEvent, period: Period): number =>
  Math.max(0, Math.min(fromLatest ?? from, period.to) - Math.max(from, period.from));

export const BEST_FIRST: readonly Tone[] = ['good', 'nothing', 'middling', 'bad'];

/** Takes one story at a time and holds only the worst, because a large fleet has a million in a year. */
export class Stories {
  private readonly worst = new Worst<Story>(MAX_STORIES, rankOf);
  readonly updates = new Updates();
  /** How often a cluster ran on without a node only because of the vote. */
  saves = 0;
  splits = 0;
  /** Each day or week with the tone of its worst moment. Its bounds are local times. */
  readonly days: (Period & { tone: Tone })[];
  /** Null if there was no stop. */
  areStopsAnnounced: boolean | null = null;
  /** The time between the bounds of the starts of stops. */
  maybeStoppedMs = 0;
  private readonly totals = new Map<StoryKind, Total>();
  private readonly period: Period;
  private readonly timeZone: string;

  constructor(period: Period, timeZone: string) {
    this.period = period;
    this.timeZone = timeZone;
    this.days = barsOf(localPeriod(period, timeZone)).map((day) => ({ ...day, tone: 'good' }));
  }

  get count(): number {
    return this.worst.count;
  }

  add(story: Story): void {
    const kind = kindOf(story);
    this.totals.set(kind, withStory(this.totals.get(kind) ?? NO_TOTAL, story, 1));
    this.worst.add(story);
    if (kind === 'split') this.splits += 1;
    if (has(story, 'no_quorum')) this.areStopsAnnounced = (this.areStopsAnnounced ?? true) && story.inMaintenance;
    if (kind !== 'maintenance') this.mark(story, story.presence === 'unknown' ? 'nothing' : 'middling');
    for (const event of story.events) {
      if (event.kind === 'no_quorum' || event.kind === 'split_brain')
        this.mark({ from: event.fromLatest ?? event.from, to: event.to }, 'bad');
      if (event.kind === 'no_quorum') this.maybeStoppedMs += uncertainMs(event, this.period);
      if (event.savedByVote && kind !== 'split') this.saves += 1;
    }
  }

  /** The worst first. If there are too many, the briefest are left out, so that they do not distract from the others. */
  notable(): Story[] {
    return this.worst.items().filter((story) => this.count <= MAX_STORIES || rankOf(story) >= MINUTE_MS);
  }

  /** All other stories, summed by kind. */
  rest(stories: readonly Story[]): [StoryKind, Total][] {
    const listed = Map.groupBy(stories, kindOf);
    return STORY_KINDS.flatMap((kind): [StoryKind, Total][] => {
      const total = this.totals.get(kind);
      const rest = total && (listed.get(kind) ?? []).reduce((sum, story) => withStory(sum, story, -1), total);
      return rest && rest.count > 0 ? [[kind, rest]] : [];
    });
  }

  /** If the period is one of UTC, its first or last hours can lie on another local day. They count for the nearest one. */
  private mark({ from, to }: Pick<Story, 'from' | 'to'>, tone: Tone): void {
    const { timeZone } = this;
    const period = localPeriod(this.period, timeZone);
    const local = (at: number): number =>
      Math.min(Math.max(inZone(at as Instant, timeZone), period.from), period.to - 1);
    const first = local(from);
    const last = local(Math.max(from, (to ?? this.period.to) - 1));
    for (const day of this.days)
      if (day.from <= last && first < day.to && BEST_FIRST.indexOf(tone) > BEST_FIRST.indexOf(day.tone))
        day.tone = tone;
  }
}

const withStory = (total: Total, story: Story, sign: 1 | -1): Total => {
  const sum = { ...total, count: total.count + sign };
  for (const key of SUMMED) sum[key] += sign * story[key];
  const reasons = reasonsOf(story.events);
  for (const key of COUNTED) sum[key] += reasons.includes(key) ? sign : 0;
  return sum;
};

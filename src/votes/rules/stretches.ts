import { isWithin, type Instant, type Period } from '../../kernel/time.ts';
import type { ClusterEvent, EventKind } from './events/event.ts';
import type { Presence, State } from './vote-state.ts';

/** Whether some node of a cluster had quorum. */
export type Running = 'ran' | 'stopped' | 'unknown';

/** A time in which no event begins or ends. It lasts until the next phase. */
export interface Phase {
  readonly at: Instant;
  readonly events: readonly ClusterEvent[];
  readonly running: Running;
  /** The best that the vote can have been during these events. */
  readonly presence: Presence;
}

/** Between the bounds of its start, an event may or may not have begun, so that time is unknown. */
const phaseOf = (at: Instant, events: readonly ClusterEvent[]): Phase => {
  const has = (kind: EventKind): boolean =>
    events.some((event) => event.kind === kind && (event.fromLatest ?? event.from) <= at);
  if (has('no_quorum')) return { at, events, running: 'stopped', presence: 'absent' };
  if (events.some(({ kind }) => kind === 'unchecked' || kind === 'no_quorum'))
    return { at, events, running: 'unknown', presence: 'unknown' };
  if (has('no_vote') || has('split_brain')) return { at, events, running: 'ran', presence: 'absent' };
  if (has('node_down')) return { at, events, running: 'ran', presence: 'degraded' };
  return { at, events, running: 'ran', presence: events.length > 0 ? 'unknown' : 'present' };
};

/** Splits time wherever one of a cluster's events begins or ends. @returns oldest first */
const phasesOf = (events: readonly ClusterEvent[]): Phase[] => {
  const begun = Map.groupBy(events, ({ from }) => from);
  const cuts = new Set(events.flatMap(({ from, fromLatest, to }) => [from, fromLatest ?? from, to ?? from]));
  let current: readonly ClusterEvent[] = [];
  return [...cuts]
    .sort((a, b) => a - b)
    .map((at) => {
      current = [...current, ...(begun.get(at) ?? [])].filter(({ to }) => to === null || to > at);
      return phaseOf(at, current);
    });
};

/** The part of a transition that availability needs. */
export interface PresenceChange {
  readonly id: string;
  readonly at: Instant;
  readonly presence: Presence;
  readonly state: State;
  /** The cluster was offboarded. It has no events after that, which does not mean that it ran. */
  readonly endsWatch?: boolean;
}

/** A time in which nothing changed. */
export interface Stretch {
  /** Null for the time before the first change. */
  readonly from: Instant | null;
  /** Exclusive; null if it has not ended. */
  readonly to: Instant | null;
  readonly presence: Presence;
  readonly state: State;
  /** The change that led to its presence; null before the first change, after the evidence expired, and if only events show it. */
  readonly changeId: string | null;
  readonly running: Running;
  readonly events: readonly ClusterEvent[];
  /** Since when the vote has been at least this bad without interruption; null while it is present, and before the first change. */
  readonly badSince: Instant | null;
  /** The vote was removed on purpose. Such time is unknown, but no interruption. */
  readonly isWithoutVote?: true;
}

type Recorded = Pick<Stretch, 'presence' | 'state' | 'changeId'>;

/** Unknown is as bad as absent, so that an interruption continues while the service does not watch. */
const BADNESS: Readonly<Record<Presence, number>> = { present: 0, degraded: 1, unknown: 2, absent: 2 };

const NOTHING_KNOWN = { presence: 'unknown', state: 'unknown', changeId: null } as const;
const WITHOUT_VOTE = { ...NOTHING_KNOWN, running: 'unknown', events: [], isWithoutVote: true } as const;
const NO_EVENTS = { events: [], running: 'ran', presence: 'present' } as const;

/** The vote history can miss an event, and says only `unknown` while a vote keeps changing. Then the events decide. */
const withEvents = (recorded: Recorded, { presence, running }: Omit<Phase, 'at'>): Recorded => {
  const isFaultRecorded = recorded.presence === 'degraded' || recorded.presence === 'absent';
  if (running === 'stopped' && recorded.state !== 'lost') return { presence, state: 'lost', changeId: null };
  if (isFaultRecorded || presence === 'present' || presence === recorded.presence) return recorded;
  return { presence, state: presence === 'unknown' ? 'unknown' : 'at-risk', changeId: null };
};

/** Splits time at each change and each event, and passes on each stretch as soon as it is complete. */
export class Stretches {
  private last: PresenceChange | null = null;
  /** Since when each badness has lasted. The time before the first change is no interruption. */
  private readonly since: (Instant | null)[] = [null, null, null];
  private readonly phases: readonly Phase[];
  private nextPhase = 0;
  private readonly emit: (stretch: Stretch) => void;
  private readonly offboardings: readonly Period[];

  /** @param offboardings the times of the jobs that have removed the vote */
  constructor(events: readonly ClusterEvent[], emit: (stretch: Stretch) => void, offboardings: readonly Period[] = []) {
    this.offboardings = offboardings;
    this.phases = phasesOf(events);
    this.emit = emit;
  }

  /** @param change the next one in time */
  add(change: PresenceChange): void {
    this.cut(change.at);
    this.last = change;
  }

  /**
   * Call this after the last change. Only the evidence of the last change can have expired: any other was followed by a newer view.
   * @param evidenceUntil when the evidence of the last change expires
   */
  end(evidenceUntil: Instant | null): void {
    const { last } = this;
    if (last === null) return this.cut(null);
    if (last.endsWatch) return this.stretch({ from: last.at, to: null, ...WITHOUT_VOTE });
    const end = Math.max(last.at, evidenceUntil ?? last.at) as Instant;
    this.cut(end);
    const changeId = last.presence === 'unknown' ? last.id : null;
    this.stretch({ from: end, to: null, ...NOTHING_KNOWN, changeId, running: 'unknown', events: [] });
  }

  /** Ends the time that began with the last change. */
  private cut(to: Instant | null): void {
    if (this.last === null || to === null)
      return this.stretch({ from: null, to, ...NOTHING_KNOWN, running: 'unknown', events: [] });
    const { at, presence, state, id: changeId, endsWatch } = this.last;
    if (endsWatch) return this.stretch({ from: at, to, ...WITHOUT_VOTE });
    let from = at;
    do {
      while ((this.phases[this.nextPhase]?.at ?? Infinity) <= from) this.nextPhase += 1;
      const phase = this.phases[this.nextPhase - 1] ?? NO_EVENTS;
      const end = Math.min(to, this.phases[this.nextPhase]?.at ?? to) as Instant;
      const { running, events } = phase;
      const stretch = { from, to: end, ...withEvents({ presence, state, changeId }, phase), running, events };
      this.stretch(this.isOffboarding(stretch) ? { ...stretch, ...WITHOUT_VOTE } : stretch);
      from = end;
    } while (from < to);
  }

  /** The job removes the vote before it records that. A node that fails meanwhile, or a stop, still counts. */
  private isOffboarding({ from, presence, events }: Pick<Stretch, 'presence' | 'events'> & { from: Instant }): boolean {
    const isOnlyTheVote =
      presence !== 'present' && events.every(({ kind }) => kind === 'no_vote' || kind === 'unchecked');
    return isOnlyTheVote && this.offboardings.some((job) => isWithin(from, job));
  }

  private stretch(bare: Omit<Stretch, 'badSince'>): void {
    const { since } = this;
    const badness = bare.from === null || bare.isWithoutVote ? 0 : BADNESS[bare.presence];
    for (const level of [1, 2]) since[level] = badness >= level ? (since[level] ?? bare.from) : null;
    this.emit({ ...bare, badSince: badness === 0 ? null : (since[badness] ?? null) });
  }
}

import { DAY_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { ClusterEvent } from './events/event.ts';
import type { Presence, State } from './vote-state.ts';
import type { Stretch } from './stretches.ts';

/** The part of a stretch that lies in the period. */
export interface Part {
  readonly stretch: Stretch;
  readonly lengthMs: number;
  readonly maintenanceMs: number;
}

/** A continuous time without full protection. */
export interface Interruption {
  /** When it began, even if that was before the period. */
  readonly from: Instant;
  /** When it ended; null if it did not end within the period. */
  readonly to: Instant | null;
  /** The worst presence during the interruption, and the state at that time. */
  readonly presence: Exclude<Presence, 'present'>;
  readonly state: State;
  /** The change that led to the worst presence; null if the evidence merely expired, or only events show it. */
  readonly changeId: string | null;
  /** Its length within the period, in milliseconds. */
  readonly lengthMs: number;
  readonly maintenanceMs: number;
  /** Maintenance that was planned before the interruption covers all of it within the period. */
  readonly inMaintenance: boolean;
  /** For how much of its length the cluster had stopped, and for how much that is not known. */
  readonly stoppedMs: number;
  readonly uncheckedMs: number;
  /** Those within the period, oldest first. A fault that takes no node and no vote away has none. */
  readonly events: readonly ClusterEvent[];
}

const LONGEST_RANKED_MS = 400 * DAY_MS;

/** Higher is worse: a split brain, a stop, then a failed node, then the others, each by its length. */
export const rankOfEvent = (event: Pick<ClusterEvent, 'kind' | 'cause' | 'from' | 'to'>): number => {
  const level = event.kind === 'split_brain' ? 3 : event.kind === 'no_quorum' ? 2 : Number(event.cause === 'crashed');
  return level * LONGEST_RANKED_MS + Math.min((event.to ?? Infinity) - event.from, LONGEST_RANKED_MS - 1);
};

/** From best to worst. Unknown time never hides a fault that was seen. Of two equal parts the earlier one counts. */
const WORSE: readonly Presence[] = ['present', 'unknown', 'degraded', 'absent'];
const STATES: readonly State[] = ['ok', 'unknown', 'at-risk', 'lost'];

const rank = ({ stretch }: Part): number =>
  WORSE.indexOf(stretch.presence) * STATES.length + STATES.indexOf(stretch.state);

/** An interruption that may still continue. */
interface OpenInterruption extends Pick<
  Interruption,
  'from' | 'lengthMs' | 'maintenanceMs' | 'stoppedMs' | 'uncheckedMs'
> {
  readonly events: Set<ClusterEvent>;
  /** Null while no part of it lies in the period. */
  readonly worst: Part | null;
  readonly end: Instant | null;
}

const NO_TIME = { lengthMs: 0, maintenanceMs: 0, stoppedMs: 0, uncheckedMs: 0 };

const worseOf = (worst: Part | null, part: Part): Part | null => {
  if (part.lengthMs === 0) return worst;
  return worst === null || rank(part) > rank(worst) ? part : worst;
};

/** Joins consecutive parts into interruptions. Only parts within the period count towards the worst presence. */
export class Interruptions {
  private readonly last: Interruption[] = [];
  private count = 0;
  private open: OpenInterruption | null = null;
  private readonly period: Period;
  private readonly most: number;
  private readonly onUnlisted: ((interruption: Interruption) => void) | undefined;

  constructor(period: Period, most: number, onUnlisted?: (interruption: Interruption) => void) {
    this.onUnlisted = onUnlisted;
    this.period = period;
    this.most = most;
  }

  add(part: Part): void {
    const { from, to: end, badSince, running, events } = part.stretch;
    if (badSince === null || from === null) return this.close();
    const before = this.open ?? { from, worst: null, events: new Set<ClusterEvent>(), ...NO_TIME };
    if (part.lengthMs > 0) for (const event of events) before.events.add(event);
    this.open = {
      from: before.from,
      worst: worseOf(before.worst, part),
      end,
      events: before.events,
      lengthMs: before.lengthMs + part.lengthMs,
      maintenanceMs: before.maintenanceMs + part.maintenanceMs,
      stoppedMs: before.stoppedMs + (running === 'stopped' ? part.lengthMs : 0),
      uncheckedMs: before.uncheckedMs + (running === 'unknown' ? part.lengthMs : 0),
    };
  }

  end(): { readonly interruptions: readonly Interruption[]; readonly interruptionCount: number } {
    this.close();
    return { interruptions: this.last, interruptionCount: this.count };
  }

  private close(): void {
    const { open } = this;
    this.open = null;
    if (!open?.worst || open.worst.stretch.presence === 'present') return;
    const { presence, state, changeId } = open.worst.stretch;
    const { end, events, worst: _, ...times } = open;
    const to = end === null || end > this.period.to ? null : end;
    const inMaintenance = times.maintenanceMs === times.lengthMs;
    this.count += 1;
    this.last.push({ ...times, to, presence, state, changeId, inMaintenance, events: [...events] });
    const unlisted = this.last.length > this.most ? this.last.shift() : undefined;
    if (unlisted) this.onUnlisted?.(unlisted);
  }
}

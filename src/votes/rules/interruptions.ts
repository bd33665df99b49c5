import type { Instant, Period } from '../../kernel/time.ts';
import type { Presence } from './presence.ts';
import type { Stretch } from './stretches.ts';
import type { State } from './vote-state.ts';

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
  /** The change that led to the worst presence; null if the evidence merely expired. */
  readonly changeId: string | null;
  /** Its length within the period, in milliseconds. */
  readonly lengthMs: number;
  readonly maintenanceMs: number;
  /** Maintenance that was planned before the interruption covers all of it within the period. */
  readonly inMaintenance: boolean;
}

/** From best to worst. Unknown time never hides a fault that was seen. Of two equal parts the earlier one counts. */
const WORSE: readonly Presence[] = ['present', 'unknown', 'degraded', 'absent'];
const STATES: readonly State[] = ['ok', 'unknown', 'at-risk', 'lost'];

const rank = ({ stretch }: Part): number =>
  WORSE.indexOf(stretch.presence) * STATES.length + STATES.indexOf(stretch.state);

/** An interruption that may still continue. */
interface OpenInterruption extends Pick<Interruption, 'from' | 'lengthMs' | 'maintenanceMs'> {
  /** Null while no part of it lies in the period. */
  readonly worst: Part | null;
  readonly end: Instant | null;
}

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

  constructor(period: Period, most: number) {
    this.period = period;
    this.most = most;
  }

  add(part: Part): void {
    const { from, to: end, badSince } = part.stretch;
    if (badSince === null || from === null) return this.close();
    const before = this.open ?? { from, worst: null, lengthMs: 0, maintenanceMs: 0 };
    this.open = {
      from: before.from,
      worst: worseOf(before.worst, part),
      end,
      lengthMs: before.lengthMs + part.lengthMs,
      maintenanceMs: before.maintenanceMs + part.maintenanceMs,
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
    const { from, end, lengthMs, maintenanceMs } = open;
    const to = end === null || end > this.period.to ? null : end;
    const inMaintenance = maintenanceMs === lengthMs;
    this.count += 1;
    this.last.push({ from, to, presence, state, changeId, lengthMs, maintenanceMs, inMaintenance });
    if (this.last.length > this.most) this.last.shift();
  }
}

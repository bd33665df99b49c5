import type { Instant } from '../../kernel/time.ts';
import type { Presence } from './presence.ts';
import type { State } from './vote-state.ts';

/** The part of a transition that availability needs. */
export interface PresenceChange {
  readonly id: string;
  readonly at: Instant;
  readonly presence: Presence;
  readonly state: State;
}

/** A time in which nothing changed. */
export interface Stretch {
  /** Null for the time before the first change. */
  readonly from: Instant | null;
  /** Exclusive; null if it has not ended. */
  readonly to: Instant | null;
  readonly presence: Presence;
  readonly state: State;
  /** The change with which it began; null before the first change and after the evidence expired. */
  readonly changeId: string | null;
  /** Since when the vote has been at least this bad without interruption; null while it is present, and before the first change. */
  readonly badSince: Instant | null;
}

/** Unknown is as bad as absent, so that an interruption continues while the service does not watch. */
const BADNESS: Readonly<Record<Presence, number>> = { present: 0, degraded: 1, unknown: 2, absent: 2 };

const NOTHING_KNOWN = { presence: 'unknown', state: 'unknown', changeId: null } as const;

/** Splits time at each change, and passes on each stretch as soon as it is complete. */
export class Stretches {
  private last: PresenceChange | null = null;
  /** Since when each badness has lasted. The time before the first change is no interruption. */
  private readonly since: (Instant | null)[] = [null, null, null];
  private readonly emit: (stretch: Stretch) => void;

  constructor(emit: (stretch: Stretch) => void) {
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
    if (last === null || last.presence === 'unknown') return this.cut(null);
    const end = Math.max(last.at, evidenceUntil ?? last.at) as Instant;
    this.cut(end);
    this.stretch({ from: end, to: null, ...NOTHING_KNOWN });
  }

  /** Ends the stretch that began with the last change. */
  private cut(to: Instant | null): void {
    if (this.last === null) return this.stretch({ from: null, to, ...NOTHING_KNOWN });
    const { at: from, presence, state, id: changeId } = this.last;
    this.stretch({ from, to, presence, state, changeId });
  }

  private stretch(bare: Omit<Stretch, 'badSince'>): void {
    const { since } = this;
    const badness = bare.from === null ? 0 : BADNESS[bare.presence];
    for (const level of [1, 2]) since[level] = badness >= level ? (since[level] ?? bare.from) : null;
    this.emit({ ...bare, badSince: badness === 0 ? null : (since[badness] ?? null) });
  }
}

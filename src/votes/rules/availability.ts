import { countsFor, coveredMs, excusing, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { plus, type Instant, type Period } from '../../kernel/time.ts';
import { Interruptions, type Interruption, type Part } from './interruptions.ts';
import type { Running, Stretch } from './stretches.ts';
import type { Presence } from './vote-state.ts';

/** Milliseconds for each presence of the vote. */
export type PresenceTimes = Readonly<Record<Presence, number>>;

/** Milliseconds in which a cluster ran, had stopped, or may have done either. */
export type RunningTimes = Readonly<Record<Running, number>>;

export interface AvailabilityQuestion {
  /** `to` is exclusive, and not in the future. */
  readonly period: Period;
  /** The maintenance windows of the cluster, its customer and its arbiter. */
  readonly windows: readonly MaintenanceWindow[];
  /** How many interruptions to return; if there are more, the last ones. */
  readonly mostInterruptions: number;
  /** Receives the earlier ones, oldest first. */
  readonly onUnlisted?: (interruption: Interruption) => void;
}

export interface Availability {
  /** Adds up to the period's length. */
  readonly times: PresenceTimes;
  /** These add up to it too. */
  readonly running: RunningTimes;
  /** How much of these times was covered by maintenance windows that were created before the interruption began; `present` is always 0. */
  readonly inMaintenance: PresenceTimes;
  /** Interruptions that overlap the period, oldest first. */
  readonly interruptions: readonly Interruption[];
  /** The number of all interruptions. */
  readonly interruptionCount: number;
  /** The parts of the period from an off-boarding until the next onboarding. They are among the unknown times. */
  readonly withoutVote: readonly Period[];
}

export const withoutVoteMs = ({ withoutVote }: Pick<Availability, 'withoutVote'>): number =>
  withoutVote.reduce((sum, { from, to }) => sum + to - from, 0);

/** The window of one node ends only when a reading shows that another has failed, which is some seconds after the failure. */
const isOfOtherNode = ({ haNode }: MaintenanceWindow, { events }: Stretch): boolean =>
  Boolean(haNode) &&
  events.some(({ kind, nodeName, address }) => kind === 'node_down' && (nodeName ?? address) !== haNode);

const partOf = (stretch: Stretch, { period: { from, to }, windows }: AvailabilityQuestion): Part => {
  const begin = Math.max(stretch.from ?? from, from) as Instant;
  const end = Math.min(stretch.to ?? to, to) as Instant;
  const { badSince, state } = stretch;
  const isNodeAway = stretch.events.some(({ kind }) => kind === 'node_down');
  const counted =
    badSince === null
      ? []
      : excusing(windows, { isStop: state === 'lost', isNodeAway }).filter(
          (window) => countsFor(window, badSince) && !isOfOtherNode(window, stretch),
        );
  return {
    stretch,
    lengthMs: Math.max(0, end - begin),
    maintenanceMs: begin < end ? coveredMs(counted, begin, end) : 0,
  };
};

/**
 * Adds up how long the vote was present, degraded, absent or unknown in a period, and collects the interruptions. It takes one stretch at a time,
 * because a flapping vote has millions of them.
 *
 * Unknown never counts as present, neither before the first change nor after the evidence expired. If a period is split, the times of its
 * parts add up to those of the whole.
 */
export class AvailabilityTally {
  private readonly times = { present: 0, degraded: 0, absent: 0, unknown: 0 };
  private readonly inMaintenance = { ...this.times };
  private readonly running = { ran: 0, stopped: 0, unknown: 0 };
  private readonly withoutVote: Period[] = [];
  private readonly interruptions: Interruptions;
  private readonly question: AvailabilityQuestion;

  constructor(question: AvailabilityQuestion) {
    this.question = question;
    this.interruptions = new Interruptions(question.period, question.mostInterruptions, question.onUnlisted);
  }

  /** @param stretch the next one in time; an interruption that began before the period must be added from its beginning */
  add(stretch: Stretch): void {
    const part = partOf(stretch, this.question);
    this.times[stretch.presence] += part.lengthMs;
    this.inMaintenance[stretch.presence] += part.maintenanceMs;
    this.running[stretch.running] += part.lengthMs;
    this.interruptions.add(part);
    if (!stretch.isWithoutVote || part.lengthMs === 0) return;
    const from = Math.max(stretch.from ?? 0, this.question.period.from) as Instant;
    const before = this.withoutVote.at(-1)?.to === from ? this.withoutVote.pop() : undefined;
    this.withoutVote.push({ from: before?.from ?? from, to: plus(from, part.lengthMs) });
  }

  /** Call this after the last stretch. */
  total(): Availability {
    const { times, running, inMaintenance, withoutVote } = this;
    return { times, running, inMaintenance, withoutVote, ...this.interruptions.end() };
  }
}

import type { RecordedEvent } from './accounts.ts';
import { isLong, overlap, TOLERANCE_MS, type Span, type TrueEvent } from './truth.ts';

/* Compares one list of Umpire's with what happened. */

export interface Mismatch {
  readonly error: 'missed' | 'invented' | 'misdated';
  readonly why?: string;
  readonly truth?: TrueEvent | undefined;
  readonly recorded?: RecordedEvent | undefined;
}

/** The samples date nothing more exactly than this, and may miss what is shorter. */
const RESOLUTION_MS = 1_000;

/** A device pauses for up to 4.5 s, and logs its next attempt only if that fails, up to 8 s later. */
const ATTEMPT_MS = 13_000;

const isWithinAttempt = (at: number, { beganWithVote, from }: TrueEvent): boolean =>
  beganWithVote && from <= at && at < from + ATTEMPT_MS;

const isNear = (one: number, other: number): boolean => Math.abs(one - other) <= TOLERANCE_MS;
const widened = ({ from, to }: Span): Span => ({ from: from - TOLERANCE_MS, to: to + TOLERANCE_MS });

const isInBounds = (at: number, { from, fromLatest }: RecordedEvent): boolean =>
  fromLatest !== undefined && from - RESOLUTION_MS <= at && at <= fromLatest + RESOLUTION_MS;

/**
 * Only a power cut excuses bounds that are further off than the tolerance.
 * @param bounded Umpire's own list. An account that has no field for bounds may give any moment within those of this list
 */
const beginsRight = (recorded: RecordedEvent, truth: TrueEvent, bounded: readonly RecordedEvent[]): boolean => {
  const { from, fromLatest } = recorded;
  if (fromLatest === undefined) {
    const hasBoth = (event: RecordedEvent): boolean => isInBounds(truth.from, event) && isInBounds(from, event);
    const alike = bounded.filter((event) => recorded.kind !== 'node_down' || event.node === recorded.node);
    return isNear(from, truth.from) || isWithinAttempt(from, truth) || (truth.beganWithCrash && alike.some(hasBoth));
  }
  const isNarrow = isNear(from, truth.from) && isNear(fromLatest, truth.from);
  // No journal shows that a node was cut off for a moment before it died.
  if (truth.causes?.includes('cut_off') && truth.causes.includes('crashed') && isNear(from, truth.from)) return true;
  return isInBounds(truth.from, recorded) && (truth.beganWithCrash || isNarrow);
};

/** A pause within the tolerance need not be there either, so one event may stand for several that follow closely. Longest first. */
const seriesIn = (events: readonly TrueEvent[]): TrueEvent[][] =>
  events
    .flatMap((_, first) => events.slice(first).map((__, more) => events.slice(first, first + more + 1)))
    .filter((series) => series.every(({ from }, index) => from - (series[index - 1]?.to ?? from) < TOLERANCE_MS))
    .toSorted((a, b) => b.filter(isLong).length - a.filter(isLong).length || a.length - b.length);

const falseDetailOf = ({ cause, savedByVote }: RecordedEvent, series: readonly TrueEvent[]): string | undefined => {
  const outages = series.filter(({ kind }) => kind === 'node_down');
  if (outages.length === 0) return undefined;
  if (cause !== undefined && !outages.some(({ causes }) => causes?.includes(cause))) return 'its cause is false';
  if (savedByVote === true && !outages.some((one) => one.savedByVote)) return 'the vote did not save the cluster';
  const wasSaved = outages.some(isLong) && outages.every((one) => one.savedByVote);
  return savedByVote === false && wasSaved ? 'the vote did save the cluster' : undefined;
};

/** Of one kind and one node. Right events are paired first, so that a wrong one cannot take the place of a right one. */
const compareAlike = (
  recordedEvents: readonly RecordedEvent[],
  trueEvents: readonly TrueEvent[],
  bounded: readonly RecordedEvent[],
): Mismatch[] => {
  const free = new Set(trueEvents);
  const mismatches: Mismatch[] = [];
  const unpaired: RecordedEvent[] = [];
  const allSeries = seriesIn(trueEvents);
  for (const recorded of recordedEvents.toSorted((a, b) => b.to - b.from - (a.to - a.from))) {
    const fitting = allSeries.filter(
      (events) =>
        events.every((event) => free.has(event)) &&
        beginsRight(recorded, events[0] as TrueEvent, bounded) &&
        isNear(recorded.to, (events.at(-1) as TrueEvent).to),
    );
    const series = fitting.find((events) => falseDetailOf(recorded, events) === undefined) ?? fitting[0];
    if (series === undefined) unpaired.push(recorded);
    for (const event of series ?? []) free.delete(event);
    const why = falseDetailOf(recorded, series ?? []);
    if (why !== undefined) mismatches.push({ error: 'invented', why, truth: series?.[0], recorded });
  }
  // An event that was taken to stand for several may have been paired with the one that another is right about.
  const isRight = (recorded: RecordedEvent): boolean =>
    trueEvents.some((one) => !free.has(one) && beginsRight(recorded, one, bounded) && isNear(recorded.to, one.to)) &&
    !recordedEvents.some((other) => other !== recorded && overlap(other, recorded));
  for (const recorded of unpaired.filter((one) => !isRight(one))) {
    const near = trueEvents.filter((event) => overlap(widened(event), recorded));
    const truth = near.find((event) => free.has(event) && isLong(event)) ?? near.find((event) => free.has(event));
    if (truth && free.delete(truth)) mismatches.push({ error: 'misdated', truth, recorded });
    else if (near.some((event) => overlap(event, recorded)))
      mismatches.push({ error: 'invented', why: 'it is there twice', truth: near[0], recorded });
    else if (recorded.to - recorded.from >= RESOLUTION_MS) mismatches.push({ error: 'invented', recorded });
  }
  const missed = [...free].filter((truth) => isLong(truth) && !isWithinAttempt(truth.to, truth));
  return [...mismatches, ...missed.map((truth): Mismatch => ({ error: 'missed', truth }))];
};

const keyOf = ({ kind, node }: RecordedEvent | TrueEvent): string => `${kind} ${node}`;

export const compare = (
  recorded: readonly RecordedEvent[],
  truth: readonly TrueEvent[],
  bounded: readonly RecordedEvent[],
): Mismatch[] =>
  [...new Set([...truth, ...recorded].map(keyOf))].flatMap((key) =>
    compareAlike(
      recorded.filter((event) => keyOf(event) === key),
      truth.filter((event) => keyOf(event) === key),
      bounded,
    ),
  );

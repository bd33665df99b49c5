import type { RecordedEvent } from './accounts.ts';
import { compare, type Mismatch } from './compare.ts';
import type { Condition } from './record.ts';
import { overlap, TOLERANCE_MS, type Span, type TrueEvent } from './truth.ts';

/* A node logs nothing when it dies, so nothing can show whether it still ran after its last sign of life. */

/** Only where Umpire gives bounds for a real crash: from the earlier one until the crash. */
const silencesIn = (own: readonly RecordedEvent[], conditions: readonly Condition[]): Span[] =>
  own.flatMap(({ node = '', from, fromLatest, to }) => {
    const crash = conditions.find(
      (one) => one.state === 'crashed' && one.hosts.includes(node) && from <= one.from && one.from <= to,
    );
    return crash && fromLatest !== undefined ? { from, to: Math.min(crash.from, fromLatest) } : [];
  });

/** The same moment on a clock that stands still during the silences. */
const skipping = (silences: readonly Span[], at: number): number => {
  let [skippedMs, end] = [0, -Infinity];
  for (const { from, to } of silences.toSorted((a, b) => a.from - b.from)) {
    skippedMs += Math.max(0, Math.min(to, at) - Math.max(from, end));
    end = Math.max(end, to);
  }
  return at - skippedMs;
};

/** Two events that only a silence parts may be one. */
const withoutBreaks = (events: readonly RecordedEvent[], silences: readonly Span[]): RecordedEvent[] => {
  const all: RecordedEvent[] = [];
  for (const event of events) {
    const before = all.findIndex(
      ({ kind, node, to }) =>
        kind === event.kind &&
        node === event.node &&
        to < event.from &&
        skipping(silences, to) === skipping(silences, event.from),
    );
    if (before === -1) all.push(event);
    else all[before] = { ...(all[before] as RecordedEvent), to: event.to, cause: event.cause, savedByVote: undefined };
  }
  return all;
};

/**
 * Compares as if no time had passed in the silences.
 * @param own Umpire's own list, which has the bounds
 */
export const compareWithoutSilences = (
  recorded: readonly RecordedEvent[],
  truth: readonly TrueEvent[],
  own: readonly RecordedEvent[],
  conditions: readonly Condition[],
): Mismatch[] => {
  const silences = silencesIn(own, conditions);
  const originals = new Map<unknown, unknown>();
  const shortened = <Event extends RecordedEvent>(event: Event): Event => {
    const [from, fromLatest, to] = [event.from, event.fromLatest, event.to].map((at) => at && skipping(silences, at));
    const result = { ...event, from, fromLatest, to };
    originals.set(result, event);
    return result;
  };
  // While the cluster may have stopped, Umpire cannot say that the vote has saved it. That stop is scored by itself.
  const mayHaveStopped = (event: Span): boolean => own.some((one) => one.kind === 'no_quorum' && overlap(one, event));
  const claims = withoutBreaks(recorded, silences).map((event) =>
    event.savedByVote === false && mayHaveStopped(event) ? { ...event, savedByVote: undefined } : event,
  );
  const isAtSilence = (at: number): boolean =>
    silences.some(({ from }) => Math.abs(skipping(silences, from) - skipping(silences, at)) <= TOLERANCE_MS);
  const due = truth.map((event) => (isAtSilence(event.from) ? { ...event, beganWithCrash: true } : event));
  return compare(claims.map(shortened), due.map(shortened), own.map(shortened)).map((mismatch) => ({
    ...mismatch,
    truth: originals.get(mismatch.truth) as TrueEvent | undefined,
    recorded: originals.get(mismatch.recorded) as RecordedEvent | undefined,
  }));
};

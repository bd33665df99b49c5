import type { Instant } from '../../kernel/time.ts';
import type { ClusterEvent, EventKind } from './events/event.ts';
import type { Presence } from './vote-state.ts';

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
export const phasesOf = (events: readonly ClusterEvent[]): Phase[] => {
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

import type { EventKind } from '../../../votes/rules/events/event.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

export const DAYS = 30;

/** From the best to the worst. */
export const BY_SEVERITY = ['ok', 'unknown', 'at-risk', 'lost'] as const satisfies readonly State[];

/** The states that a cluster entered on one day. */
export interface DayOfChanges {
  readonly day: number;
  readonly worst: State;
  readonly last: State;
}

/** An event, by the days on which it began and ended. */
export interface DaysOfEvent {
  readonly kind: EventKind;
  readonly first: number;
  readonly last: number;
}

const worse = (one: State | null, other: State): State =>
  one !== null && BY_SEVERITY.indexOf(one) > BY_SEVERITY.indexOf(other) ? one : other;

/**
 * The worst state of each day. A day begins in the state in which the previous one ended.
 * @param before the state before the first day; null if there is no record
 */
export const worstDays = (
  before: State | null,
  changes: readonly DayOfChanges[],
  events: readonly DaysOfEvent[],
): (State | null)[] => {
  let carried = before;
  return Array.from({ length: DAYS }, (_, day) => {
    const atFirst = carried;
    const changed = changes.find((one) => one.day === day);
    carried = changed?.last ?? carried;
    return events
      .filter(({ first, last }) => first <= day && day <= last)
      .map(({ kind }): State => (kind === 'no_quorum' || kind === 'split_brain' ? 'lost' : 'at-risk'))
      .reduce(worse, changed ? worse(atFirst, changed.worst) : atFirst);
  });
};

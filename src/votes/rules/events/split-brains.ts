import { instant, SECOND_MS } from '../../../kernel/time.ts';
import type { NodePhase } from './boot-states.ts';
import type { EventDraft } from './event.ts';
import type { Moment } from './moments.ts';

/** The vote passes from one node to another at once, but two journals never date that alike. */
export const SHORTEST_SPLIT_MS = 3 * SECOND_MS;

/** @returns null if the journals do not say */
export const isSplit = (states: readonly NodePhase[]): boolean | null => {
  const sides = states.flatMap((state) =>
    state.kind === 'running' && state.isQuorate ? [state.formed ?? state.members] : [],
  );
  if (sides.some((one) => sides.some((other) => !one.some((id) => other.includes(id))))) return true;
  return states.some(({ kind }) => kind === 'unknown') ? null : false;
};

/**
 * The side that loses a split brain runs its guests until its watchdog resets it. So it is cut off until then, and has crashed only
 * from then on.
 */
export const withLateResets = (
  events: readonly EventDraft[],
  recorded: readonly EventDraft[],
  moments: readonly Moment[],
  nodeIdOf: (event: EventDraft) => number,
): EventDraft[] =>
  events.flatMap((event): EventDraft[] => {
    const followsSplit = events.some(
      ({ kind, to }) => kind === 'split_brain' && to !== null && Math.abs(to - event.from) < SHORTEST_SPLIT_MS,
    );
    if (event.cause !== 'crashed' || !followsSplit) return [event];
    const death = moments
      .flatMap(({ nodes }) => nodes.get(nodeIdOf(event)) ?? [])
      .find((state) => state.kind === 'down' && state.cause === 'crashed' && state.from > event.from);
    if (death?.kind !== 'down' || death.from >= (event.to ?? Infinity)) return [event];
    const { id: _, ...reset } = event;
    const from = instant(death.from);
    const id = recorded.find((one) => one.address === event.address && one.from === from)?.id;
    const fromLatest = death.latest === undefined ? null : instant(Math.min(death.latest, event.to ?? Infinity));
    return [
      { ...event, cause: 'cut_off', to: from },
      { ...reset, ...(id && { id }), from, fromLatest },
    ];
  });

import type { EventDraft } from './event.ts';
import { overlap, spanOf } from './spans.ts';

/** More than half of the nodes would have had a majority in a cluster without an arbiter too. */
const isSaved = (event: EventDraft, events: readonly EventDraft[], nodeCount: number): boolean => {
  const meanwhile = events.filter((other) => other === event || overlap(spanOf(event), spanOf(other)));
  if (event.kind !== 'node_down' || meanwhile.some(({ kind }) => kind !== 'node_down')) return false;
  const downAt = (at: number): number => meanwhile.filter((one) => one.from <= at && at <= spanOf(one).to).length;
  return meanwhile.some(({ from }) => 2 * downAt(Math.max(from, event.from)) >= nodeCount);
};

/**
 * Decides for each absent node whether the arbiter's vote kept the others running.
 * @param events all events of a cluster that had not ended at `since`. Those that began earlier stay as they are
 */
export const withSavedByVote = (events: readonly EventDraft[], since: number, nodeCount: number): EventDraft[] =>
  events.map((event) => (event.from < since ? event : { ...event, savedByVote: isSaved(event, events, nodeCount) }));

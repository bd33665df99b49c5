import { SECOND_MS } from '../../../kernel/time.ts';
import { ERROR_MS, hasStopped } from './corrected-events.ts';
import type { EventDraft } from './event.ts';
import { UNLOGGED_START_MS, type Moment } from './moments.ts';
import { joined, overlap, spanOf, type Span } from './spans.ts';

/** More than half of the nodes would have had a majority in a cluster without an arbiter too. */
const isSaved = (
  event: EventDraft,
  events: readonly EventDraft[],
  nodeCount: number,
  moments: readonly Moment[],
): boolean => {
  // The vote of a node that stops goes to the other at once, and two journals never date that alike.
  const own = moments.filter((moment) => overlap({ ...spanOf(event), from: event.from + SECOND_MS }, moment));
  // A vote that was missing for a while may have come back before it was needed.
  const hasWonVote = own.some(({ nodes }) =>
    [...nodes.values()].some((one) => one.kind === 'running' && one.hasWonVote),
  );
  // corosync takes some seconds to miss a node, and a device that is waiting for qnetd tells it only when the node has rejoined.
  const wasNeeded = ({ from, to }: Span): boolean =>
    !hasWonVote && from < spanOf(event).to - SECOND_MS && to > (event.fromLatest ?? event.from) + ERROR_MS;
  const withoutVote = joined(events.filter(({ kind }) => kind === 'no_vote').map(spanOf), UNLOGGED_START_MS);
  // A node keeps its quorum while it waits for a vote that does not come.
  const span = { ...spanOf(event), to: spanOf(event).to + (hasWonVote ? 0 : SECOND_MS) };
  const meanwhile = events
    .filter((other) => other === event || overlap(other.kind === 'no_quorum' ? span : spanOf(event), spanOf(other)))
    .filter(
      (other) => other.kind !== 'no_vote' || withoutVote.some((one) => overlap(one, spanOf(other)) && wasNeeded(one)),
    );
  if (event.kind !== 'node_down' || own.some(hasStopped) || meanwhile.some(({ kind }) => kind !== 'node_down'))
    return false;
  const downAt = (at: number): number => meanwhile.filter((one) => one.from <= at && at <= spanOf(one).to).length;
  const counts = meanwhile.map(({ from }) => downAt(Math.max(from, event.from)));
  return counts.some((count) => 2 * count >= nodeCount) && downAt(spanOf(event).to - SECOND_MS) < nodeCount;
};

/**
 * Decides for each absent node whether the arbiter's vote kept the others running.
 * @param events all events of a cluster that had not ended at `since`. Those that began earlier stay as they are
 * @param moments what the journals show, also stops that are too short for an event
 */
export const withSavedByVote = (
  events: readonly EventDraft[],
  since: number,
  nodeCount: number,
  moments: readonly Moment[] = [],
): EventDraft[] =>
  events.map((event) =>
    event.from < since ? event : { ...event, savedByVote: isSaved(event, events, nodeCount, moments) },
  );

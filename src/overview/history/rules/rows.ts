import { SECOND_MS, type Instant } from '../../../kernel/time.ts';
import type { ClusterEvent } from '../../../votes/rules/events/event.ts';

/** Where a row is in the history. */
export interface Place {
  readonly from: Instant;
  /** Of its event or its lock, or else of its incident. */
  readonly id: string;
}

/** The same order as that of the events. */
export const newestFirst = (a: Place, b: Place): number => b.from - a.from || Number(a.id < b.id) - Number(a.id > b.id);

const rankOf = (event: ClusterEvent | null): number => (event === null ? 1 : event.kind === 'no_quorum' ? 2 : 0);

/** Newest first. Of the rows that begin together, the lost quorum is the latest, as their result. */
export const asPeopleRead = <Row extends Place & { readonly event: ClusterEvent | null }>(a: Row, b: Row): number =>
  b.from - a.from || rankOf(b.event) - rankOf(a.event) || newestFirst(b, a);

/** A device notices some seconds before or after corosync that the network is gone, or back. */
export const DEVICE_MS = 20 * SECOND_MS;

/** A cluster without quorum has no vote either, which is no news. @param around other events of its cluster */
export const isPartOfStop = (noVote: ClusterEvent, around: readonly ClusterEvent[]): boolean =>
  around.some(
    ({ kind, from, to }) =>
      kind === 'no_quorum' &&
      noVote.from >= from - DEVICE_MS &&
      noVote.from < (to ?? Infinity) &&
      (noVote.to ?? Infinity) <= (to ?? Infinity) + DEVICE_MS,
  );

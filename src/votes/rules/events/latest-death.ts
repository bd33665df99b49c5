import { MINUTE_MS, SECOND_MS } from '../../../kernel/time.ts';
import type { EventDraft } from './event.ts';
import { spanOf } from './spans.ts';

/** A device logs a lost connection within 13 s, and Linux writes a changed page to the disk within 35 s. */
const ON_DISK_MS = MINUTE_MS;
/** After a shorter break, the device may have connected again without a word. */
const SURELY_LOGGED_MS = 20 * SECOND_MS;

/**
 * By when a node was dead whose journal ends while it had the vote. Had it lived on without the vote or without quorum, it would have
 * logged that.
 * @returns infinity if the record does not say
 */
export const latestDeath = (lastSign: number, recorded: readonly EventDraft[]): number => {
  const spansOf = (kind: EventDraft['kind']) =>
    recorded.filter((event) => event.kind === kind && event.source === 'check').map(spanOf);
  // While no node answers, only the arbiter can have shown the vote to be missing, and then for all nodes.
  const byArbiter = spansOf('no_vote').flatMap((noVote) =>
    spansOf('unchecked').flatMap((unchecked) => {
      const from = Math.max(noVote.from, unchecked.from, lastSign);
      return from + SURELY_LOGGED_MS <= Math.min(noVote.to, unchecked.to) ? from + ON_DISK_MS : [];
    }),
  );
  // An earlier correction has replaced those events with this bound. A nearer one was a guess, made without the node's journal.
  const byEarlierRound = recorded.flatMap(({ kind, fromLatest, to }) =>
    kind === 'no_quorum' && fromLatest !== null && fromLatest >= lastSign + ON_DISK_MS && fromLatest !== to
      ? fromLatest
      : [],
  );
  return Math.min(...byArbiter, ...byEarlierRound);
};

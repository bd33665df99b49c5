import { SECOND_MS } from '../../../kernel/time.ts';
import type { EventDraft, SeenReason, VoteReason } from './event.ts';
import { covers, overlap, spanOf, type Span } from './spans.ts';

/** Devices have connected this long after their qnetd has started. */
const RECONNECT_MS = 30 * SECOND_MS;
/** The start of a qnetd is known to a second, by the arbiter's clock. */
const ERROR_MS = 3 * SECOND_MS;

/** Umpire has confirmed the failure of an arbiter this long after its start at the latest. */
const CONFIRMED_WITHIN_MS = 60 * SECOND_MS;

/** A reason that lasts is noted again, ever more rarely, because the journals may show that the vote was missing only later. */
const REPEAT = { afterMs: 40 * SECOND_MS, shareOfAge: 1 / 8 };

const isDue = (earlier: readonly SeenReason[], at: number): boolean => {
  const [first, last] = [earlier[0], earlier.at(-1)];
  return !first || !last || at - last.at >= Math.max(REPEAT.afterMs, (at - first.at) * REPEAT.shareOfAge);
};

const withReasons = (event: EventDraft, reasons: readonly SeenReason[]): EventDraft => {
  const distinct = new Map(reasons.map((one) => [`${one.at} ${one.code}`, one]));
  if (distinct.size === 0 && !event.reasons) return event;
  return { ...event, reasons: distinct.size === 0 ? null : [...distinct.values()].toSorted((a, b) => a.at - b.at) };
};

/**
 * Adds what Umpire sees now to the events that last. A site without power seems to be offline too, so a stop gets that reason only from
 * the journals. So does one that has not yet reconnected to an arbiter that was away.
 */
export const withSeenReasons = (
  events: readonly EventDraft[],
  codes: readonly VoteReason[],
  at: number,
): EventDraft[] =>
  events.map((event) => {
    const { kind, to, reasons } = event;
    if (to !== null) return event;
    const earlier = (code: VoteReason): SeenReason[] => reasons?.filter((one) => one.code === code) ?? [];
    const mayBeOffline = kind !== 'no_quorum' && isDue(earlier('arbiter_failed'), at - RECONNECT_MS);
    const isNew = (code: VoteReason): boolean => isDue(earlier(code), at) && (code !== 'site_offline' || mayBeOffline);
    const added = [...new Set(codes)].filter(isNew).map((code) => ({ code, at }));
    return added.length === 0 ? event : withReasons(event, [...(reasons ?? []), ...added]);
  });

/** A qnetd that starts while the vote is missing anyway explains nothing, unless the vote then returns, or nobody saw what came before. */
const wasAwaited = (startedAt: number, event: Span, blind: readonly Span[]): boolean =>
  event.from - ERROR_MS <= startedAt &&
  startedAt <= event.to + ERROR_MS &&
  (event.to - startedAt <= RECONNECT_MS || covers(blind, startedAt));

/**
 * Gives the corrected events the reasons that were seen during them. A stop has those of the vote that it lacked.
 * @param qnetdStartedAt tells of a failure of the arbiter that Umpire could not see, as when both run on one server
 */
export const withCorrectedReasons = (
  events: readonly EventDraft[],
  recorded: readonly EventDraft[],
  qnetdStartedAt: number | undefined,
): EventDraft[] => {
  const seen = recorded.flatMap(({ reasons }) => reasons ?? []);
  const blind = recorded.filter(({ kind, reasons }) => kind === 'unchecked' && !reasons).map(spanOf);
  const reasonsDuring = (event: EventDraft): SeenReason[] => {
    const span = spanOf(event);
    const own = seen.filter(({ at }) => covers([span], at));
    if (event.kind !== 'no_vote' || qnetdStartedAt === undefined || !wasAwaited(qnetdStartedAt, span, blind))
      return own;
    const isKnown = own.some(({ code }) => code === 'arbiter_failed');
    // The middle stays within the event if another journal moves its ends.
    const at = Math.floor((span.from + Math.min(span.to, Math.max(span.from, qnetdStartedAt))) / 2);
    return isKnown ? own : [...own, { code: 'arbiter_failed', at }];
  };
  const noVotes = events.filter(({ kind }) => kind === 'no_vote');
  // The missing vote that explained a stop may have ended before the time that is corrected now. But a site that seemed to be
  // offline may turn out to have had no power.
  const ofStops = recorded.flatMap(({ kind, source, reasons }) =>
    kind === 'no_quorum' && source === 'journal' ? (reasons ?? []) : [],
  );
  return events.map((event) => {
    if (event.kind !== 'no_quorum') return withReasons(event, reasonsDuring(event));
    const isMeanwhile = (one: EventDraft): boolean => overlap(spanOf(one), spanOf(event));
    // The failure of an arbiter may be dated only by its return.
    const mayExplain = ({ code, at }: SeenReason): boolean =>
      code === 'arbiter_failed' || at < spanOf(event).to + RECONNECT_MS;
    const lacked = noVotes.filter(isMeanwhile);
    // No vote is missing once the last corosync has stopped, which can be before Umpire knows that the arbiter has failed.
    const isConfirmedLate = ({ code, at }: SeenReason): boolean =>
      code === 'arbiter_failed' && lacked.map(spanOf).some(({ to }) => to <= at && at < to + CONFIRMED_WITHIN_MS);
    return withReasons(event, [
      ...reasonsDuring(event).filter(isConfirmedLate),
      ...ofStops.filter(({ code, at }) => code !== 'site_offline' && covers([spanOf(event)], at)),
      ...lacked.flatMap(reasonsDuring).filter(mayExplain),
    ]);
  });
};

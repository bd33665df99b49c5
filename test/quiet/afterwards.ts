import type { PastClaim } from './claims.ts';
import { isLong, TOLERANCE_MS, overlap, spanOf, trueEventsOf, type TrueEvent } from './truth.ts';
import type { PlayedEvent, RunRecord } from './record.ts';

/* What Umpire may and must say about a stop or a crash when it is over. */

const isStopOrCrash = ({ kind, causes }: TrueEvent): boolean => kind === 'no_quorum' || !!causes?.includes('crashed');

/** The losses of quorum and the crashes that an event has caused, by the samples. */
export const stopsAndCrashesOf = ({ customer, conditions }: PlayedEvent, record: RunRecord): TrueEvent[] =>
  (customer === null ? [] : trueEventsOf(customer, record)).filter(
    (event) => isStopOrCrash(event) && conditions.some((one) => overlap(spanOf(one), event)),
  );

/** A loss of quorum within the tolerance need not be known. Every crash is, by the new boot. */
export const needsMessage = (event: TrueEvent): boolean => event.kind !== 'no_quorum' || isLong(event);

/** Its start and its end may each be off by the tolerance. Only a power cut excuses an upper bound that is further off. */
export const describesPast = (claim: PastClaim, event: TrueEvent): boolean => {
  const { kind, nodes, isUpperBound, longestMs } = claim;
  const shortestMs = isUpperBound && event.beganWithCrash ? 0 : claim.shortestMs;
  const lengthMs = event.to - event.from;
  const isAsLong = shortestMs - 2 * TOLERANCE_MS <= lengthMs && lengthMs <= longestMs + 2 * TOLERANCE_MS;
  return kind === event.kind && (event.node === undefined || nodes.includes(event.node)) && isAsLong;
};

/** The run cannot ask a node for its quorum while it has no power. Such a loss comes from the samples. */
export const withUnseenStops = (record: RunRecord): RunRecord => ({
  ...record,
  events: record.events.map((event) => {
    const { customer, conditions } = event;
    if (customer === null || conditions.some(({ state }) => state === 'no-quorum')) return event;
    if (!conditions.some(({ state, isUnseen }) => isUnseen ?? state === 'site-dark')) return event;
    const stops = stopsAndCrashesOf(event, record)
      .filter(({ kind }) => kind === 'no_quorum')
      .map(
        ({ from, to }) =>
          ({ state: 'no-quorum', hosts: [], customers: [customer], isUnseen: true, from, until: to }) as const,
      );
    return { ...event, conditions: [...conditions, ...stops] };
  }),
});

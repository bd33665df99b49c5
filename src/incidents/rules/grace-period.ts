import { CONFIRM_AFTER_MS } from '../../conformance/rules/judge.ts';
import { CAUSES, KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import type { GracePeriodKind } from '../../diagnosis/rules/causes/declaration.ts';
import { DAY_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { earliestOf } from '../../alerts/rules/judge.ts';

/** Umpire sees the end of an event this late: devices reconnect, and the hosts have to be read again. */
const RETURN_MS = 25 * SECOND_MS;

/** How long each kind of event may last before a person gets a message. */
export const GRACE_PERIOD_MS: Readonly<Record<GracePeriodKind, number>> = {
  superseded: 10 * SECOND_MS,
  crash: 30 * SECOND_MS,
  interruption: 2 * MINUTE_MS + RETURN_MS,
  unseen: 2 * MINUTE_MS + RETURN_MS,
  shutdown: 10 * MINUTE_MS + RETURN_MS,
  planned: 10 * MINUTE_MS + RETURN_MS,
  unconfirmed: CONFIRM_AFTER_MS + 4 * MINUTE_MS,
  patching: DAY_MS,
  none: 0,
};

/** Counts the grace period of one kind of event on one host, so that a second fault is treated as if it were alone. */
export interface Timer {
  readonly kind: GracePeriodKind;
  /** null if no single host is at fault. */
  readonly host: string | null;
  readonly since: Instant;
  /** The host shows something else now. If this kind returns before the host is well, it gets no new grace period. */
  readonly isDormant: boolean;
}

type Event = Pick<Timer, 'kind' | 'host'>;

const isSame = (one: Event, other: Event): boolean => one.kind === other.kind && one.host === other.host;

/** A lost quorum and two votes never wait, whatever has caused them. */
const eventsIn = ({ key, causes }: Assessment): Event[] => {
  if (key.startsWith(KEYS.quorum(''))) return [{ kind: 'none', host: null }];
  const all = causes.flatMap(({ code, culprits }) =>
    (culprits.length > 0 ? culprits : [null]).map((host) => ({ kind: CAUSES[code].gracePeriod, host })),
  );
  return all.filter((event, at) => all.findIndex((other) => isSame(event, other)) === at);
};

/** Whether the timer of an event that no longer shows is still needed. */
const outlasts = ({ kind, host }: Timer, events: readonly Event[]): boolean => {
  if (kind === 'crash' || kind === 'superseded' || kind === 'none') return false;
  // A node that was shut down passes through the same causes again when it boots.
  if (events.some((event) => isSame(event, { kind: 'shutdown', host }))) return false;
  return events.some((event) => event.host === host) || events.every((event) => event.host === null);
};

/** The timers that run with this assessment. Idempotent. @param start for those that are new */
export const timersFor = (assessment: Assessment, before: readonly Timer[], start: Instant): Timer[] => {
  const events = eventsIn(assessment);
  // A shutdown begins when the first daemon stops.
  const continues = (event: Event, timer: Timer): boolean =>
    event.kind === 'shutdown' ? timer.host === event.host : isSame(event, timer);
  const running = events.map((event) => {
    const since = earliestOf(before.filter((timer) => continues(event, timer)).map((timer) => timer.since));
    return { ...event, since: since ?? start, isDormant: false };
  });
  const others = before.filter((timer) => !events.some((event) => isSame(event, timer)) && outlasts(timer, events));
  // A node is not back before it is well, so the time for its shutdown keeps running.
  return [...running, ...others.map((timer) => ({ ...timer, isDormant: timer.kind !== 'shutdown' }))];
};

/** After the clock was set back, a grace period is counted from now. */
export const notAfter = (timers: readonly Timer[], now: Instant): Timer[] =>
  timers.map((timer) => ({ ...timer, since: instant(Math.min(timer.since, now)) }));

/** When the first grace period ends; null without a timer. */
export const dueAt = (timers: readonly Timer[]): Instant | null =>
  earliestOf(timers.filter(({ isDormant }) => !isDormant).map(({ kind, since }) => plus(since, GRACE_PERIOD_MS[kind])));

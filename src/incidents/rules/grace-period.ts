import { CONFIRM_AFTER_MS } from '../../conformance/rules/judge.ts';
import { causeIs, CAUSES, isAboutQuorum, KEYS, type Assessment, type Cause } from '../../diagnosis/rules/cause.ts';
import type { GracePeriodKind } from '../../diagnosis/rules/causes/declaration.ts';
import { DAY_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { SKEW_MS } from '../../votes/rules/cadence.ts';
import { isHidden, type View } from './hidden-causes.ts';
import { SETTLING_MS, type Timer } from './sighting.ts';

/** Umpire sees the end of an event this late: devices reconnect, and the hosts have to be read again. */
const RETURN_MS = 25 * SECOND_MS;

/** A node that boots seems to have several faults in a row, and none of them is worth a message. */
export const STABLE_MS = 30 * SECOND_MS;

/** The hosts are read one after another, so a cause may change for a moment. */
const NEXT_ROUND_MS = 3 * SECOND_MS;

/** How long each kind of event may last before a person gets a message. */
export const GRACE_PERIOD_MS: Readonly<Record<GracePeriodKind, number>> = {
  superseded: 0,
  crash: 30 * SECOND_MS,
  refusal: MINUTE_MS,
  interruption: 2 * MINUTE_MS + RETURN_MS,
  unseen: 2 * MINUTE_MS + RETURN_MS,
  shutdown: 10 * MINUTE_MS + RETURN_MS,
  planned: 10 * MINUTE_MS + RETURN_MS,
  unconfirmed: CONFIRM_AFTER_MS + 4 * MINUTE_MS,
  patching: DAY_MS,
  none: 0,
};

type Event = Pick<Timer, 'kind' | 'host' | 'code'>;

/** Events with the same topic are no news to people who have heard of one. */
export const topicOf = ({ kind, host }: Pick<Timer, 'kind' | 'host'>): string => `${kind} ${host}`;

export const namesHost = (topics: readonly string[], { host }: Pick<Timer, 'host'>): boolean =>
  host !== null && topics.some((topic) => topic.endsWith(` ${host}`));

export const eventsOf = ({ code, culprits, units }: Cause): Event[] =>
  (units ?? (culprits.length > 0 ? culprits : [null])).map((host) => ({ kind: CAUSES[code].gracePeriod, host, code }));

export const endOf = ({ kind, since }: Pick<Timer, 'kind' | 'since'>): Instant => plus(since, GRACE_PERIOD_MS[kind]);

/** A lost quorum and two votes never wait, whatever has caused them. */
const QUORUM_EVENT: Event = { kind: 'superseded', host: null, code: 'too_few_votes' };

/** Without a node's log, a shutdown cannot be told from a crash. But a node that was hidden may have booted and crashed meanwhile. */
const eventsIn = ({ key, causes }: Assessment, before: readonly Timer[], { view, now }: Moment): Event[] => {
  const had = (kind: GracePeriodKind, host: string | null): boolean =>
    before.some((timer) => timer.kind === kind && timer.host === host && now - (timer.pausedAt ?? now) < SETTLING_MS);
  const wasShutDown = ({ code, host }: Event): boolean =>
    code === 'node_down' && view.readsNoNode && had('shutdown', host) && !had('crash', host);
  const all = [
    ...(isAboutQuorum({ key }) ? [QUORUM_EVENT] : []),
    ...causes.flatMap(eventsOf).map((event): Event => (wasShutDown(event) ? { ...event, kind: 'shutdown' } : event)),
  ];
  return all.filter((event, at) => all.findIndex((other) => topicOf(event) === topicOf(other)) === at);
};

/** What has come into view may be left over from what hid it, so it has to show for a while. */
const confirming = (event: Event, since: Instant, start: Instant, notAfter = start, showsMs = SETTLING_MS): Timer => {
  const latest = Math.min(notAfter, start + showsMs - GRACE_PERIOD_MS[event.kind]);
  return { ...event, since: instant(Math.max(since, latest)) };
};

/** A host stays silent or unconnected, whatever its peer and the arbiter do. A missing tunnel includes a missing vote. */
const continues = (event: Event, timer: Timer): boolean =>
  event.code === timer.code ||
  (['unread', 'unconnected'] as const).some((trait) => causeIs(event.code, trait) && causeIs(timer.code, trait)) ||
  (timer.kind === event.kind && (event.code === 'tunnel_absent' || causeIs(timer.code, 'unexplained')));

/** The device may have been connected in between, or the host has booted, so this is another fault. */
const isUnrelated = (event: Event, { code, pausedAt }: Timer): boolean =>
  pausedAt !== undefined &&
  ((causeIs(code, 'unconnected') && !causeIs(event.code, 'unconnected')) ||
    (causeIs(event.code, 'beginsAtBoot') && !causeIs(code, 'beginsAtBoot')));

const timerFor = (event: Event, before: readonly Timer[], { start, others = [], isKnown }: Moment): Timer => {
  const own = before.find((timer) => topicOf(timer) === topicOf(event) && !isUnrelated(event, timer));
  if (own && start - (own.pausedAt ?? start) <= STABLE_MS) {
    // A node that rejoins is in a partition of its own until the next reading.
    const needsReading = own.pausedAt !== undefined || event.code === 'link_cut';
    const showsMs = causeIs(event.code, 'passing') ? STABLE_MS : needsReading ? SKEW_MS + NEXT_ROUND_MS : NEXT_ROUND_MS;
    // A cause that keeps changing is named after a minute at the latest.
    const from = own.renamed && start < own.renamed.to + NEXT_ROUND_MS ? own.renamed.from : start;
    const to = instant(Math.min(start + showsMs, from + SETTLING_MS));
    const since = causeIs(event.code, 'unread') ? own.since : (own.ownSince ?? own.since);
    return {
      ...own,
      ...event,
      since,
      renamed: own.code === event.code ? own.renamed : { from, to },
      pausedAt: undefined,
    };
  }
  const runs = (timer: Timer): boolean => timer.host === event.host && !timer.pausedAt;
  const wasTold = (timer: Timer): boolean => isKnown === true && start > endOf(timer) + STABLE_MS;
  const silence = [...before, ...others].find((timer) => runs(timer) && continues(event, timer) && !wasTold(timer));
  // The host had a fault of the same kind throughout the pause, so a shorter confirmation is enough.
  const wasAlike = others.some(
    (timer) => runs(timer) && timer.kind === event.kind && timer.since <= (own?.pausedAt ?? 0),
  );
  if (own) return confirming(event, own.since, start, silence?.since, wasAlike ? RETURN_MS : SETTLING_MS);
  if (event.kind === 'shutdown') {
    // It begins when the first daemon stops.
    const stopping = before.find(
      (timer) => runs(timer) && (start - timer.since < SETTLING_MS || (timer.code === 'corosync_stopped' && !isKnown)),
    );
    const isReported = before.some((timer) => timer.host === event.host && timer.isReported) || undefined;
    return { ...event, since: stopping?.since ?? start, isReported };
  }
  // A link stays cut, whichever side Umpire can see.
  const cut = before.find(({ kind }) => kind === event.kind && event.code === 'link_cut');
  if (cut && !wasTold(cut)) return { ...event, since: cut.since };
  if (silence?.code === event.code) return { ...event, since: silence.since };
  if (!silence) return { ...event, since: start };
  return { ...confirming(event, silence.since, start), ownSince: causeIs(silence.code, 'unread') ? start : undefined };
};

/** What becomes of the timer of an event that no longer shows. @returns nothing if it has ended */
const whileAway = (key: string, timer: Timer, events: readonly Event[], { view, now, isKnown }: Moment): Timer[] => {
  const { kind, host, code, since, pausedAt = now } = timer;
  const ofHost = events.filter((event) => event.host === host);
  // A node is not back before it is well, and passes through the same causes again when it boots.
  if (kind === 'shutdown' && ofHost.length > 0) return [{ ...timer, pausedAt: undefined }];
  if (ofHost.some((event) => event.kind === 'shutdown')) return [];
  const mayReturn = ofHost.length > 0 && kind !== 'crash' && kind !== 'none' && now - pausedAt < SETTLING_MS;
  const wasFirstSign = (causeIs(code, 'passing') || causeIs(code, 'whileBooting')) && pausedAt - since < STABLE_MS;
  // Hosts time out one after another before the fault turns out to be Umpire's.
  const isSymptom =
    (causeIs(code, 'unread') || causeIs(code, 'unconnected')) && !isKnown && pausedAt - since < SETTLING_MS;
  const wasUmpires = view.assessment?.key === KEYS.umpire && isSymptom && now - pausedAt > STABLE_MS;
  const stays = mayReturn || (isHidden(key, timer, view) && !wasFirstSign && !wasUmpires);
  return stays ? [{ ...timer, pausedAt }] : [];
};

export interface Moment {
  readonly view: View;
  /** When the subject changed. */
  readonly start: Instant;
  readonly now: Instant;
  /** The timers of all causes of the subject that people have not heard of. */
  readonly others?: readonly Timer[];
  /** People have heard of these causes. */
  readonly isKnown?: boolean | undefined;
}

/** The timers of the causes with one key. Idempotent. @param shown undefined if none of them shows now */
export const timersFor = (
  key: string,
  shown: Assessment | undefined,
  stored: readonly Timer[],
  moment: Moment,
): Timer[] => {
  // After the clock was set back, a grace period is counted from now.
  const before = stored.map((timer) => (timer.since > moment.now ? { ...timer, since: moment.now } : timer));
  const events = shown ? eventsIn(shown, before, moment) : [];
  const away = before.filter((timer) => !events.some((event) => topicOf(event) === topicOf(timer)));
  return [
    ...events.map((event) => timerFor(event, before, moment)),
    ...away.flatMap((timer) => whileAway(key, timer, events, moment)),
  ];
};

import { needsMessage } from '../../quiet/afterwards.ts';
import type { Site } from '../../quiet/fleet.ts';
import type { TrueEvent } from '../../quiet/truth.ts';
import type { Cause } from './causes.ts';
import type { Claim } from './claims.ts';
import { isAlarm, type Message } from './messages.ts';
import { MINOR_MS, recipientText, timeText, type Observed, type ObservedSite, type Violation } from './observed.ts';
import { msWithin, overlap, type Span } from './spans.ts';

/* Every cause is reported in time, and every alarm ends. The exceptions are those of docs/how-to/alerts.md. */

const SECOND = 1_000;
/** After a start, no grace period ends before all hosts have been read. */
const STARTING = 60 * SECOND;
/** What a failed reading or a stall adds, until the next one has arrived. */
const NEXT_READING = 20 * SECOND;
/** Only so short a promise has no room for that. */
const TIGHT_SECONDS = 30;
/** A site that was silent gets this long to find its peer and the arbiter again. */
const RECONNECTING = 30 * SECOND;
/** A host is read, and an alert that maintenance suppresses is evaluated, this late at most. */
const NOTICED_WITHIN = 75 * SECOND;
const END_DUE = 300 * SECOND;

const observedAt = (site: Site, { sites }: Observed): ObservedSite =>
  sites.find((one) => one.site === site) as ObservedSite;

const deadlineOf = ({ site, name, dueSeconds }: Cause, shown: Span, observed: Observed): number => {
  const { failedReadings, silent } = observedAt(site, observed);
  const isTight = dueSeconds <= TIGHT_SECONDS;
  const notBefore = [
    ...observed.downtimes.map(({ to }) => (to <= shown.from + SECOND ? to + STARTING : 0)),
    ...(isTight ? silent.map(({ to }) => (to <= shown.from + SECOND ? to + RECONNECTING : 0)) : []),
  ];
  const from = Math.max(shown.from, ...notBefore);
  const failures = isTight ? failedReadings.map((at) => ({ from: at, to: at + 10 * SECOND })) : [];
  let deadline = from + dueSeconds * SECOND;
  for (const delay of [...observed.stalls, ...failures].toSorted((a, b) => a.from - b.from))
    if (overlap(delay, { from, to: deadline }))
      deadline += observed.stalls.includes(delay) ? delay.to - delay.from + NEXT_READING : NEXT_READING;
  const isStop = /lost quorum|dark site/.test(name);
  const windows = observed.windows.filter(({ stopsCluster }) => stopsCluster || !isStop);
  for (const window of windows.toSorted((a, b) => a.from - b.from))
    if (window.sites.includes(site) && window.announcedAt <= from + NOTICED_WITHIN && window.from < deadline)
      deadline = Math.max(deadline, window.to + NOTICED_WITHIN);
  return deadline;
};

/** The provider needs no list to know whom a whole arbiter or Umpire itself affects. */
const tellsOf = (message: Message, { site, topics, hosts, unit, isShared }: Cause): boolean => {
  const startsIt = message.subject.includes(site.arbiter.name) && unit !== undefined && message.text.includes(unit);
  const saysNoVotes = unit !== undefined && message.subject.includes('gives no votes');
  const isMeant = ({ topic }: Claim): boolean => topics.includes(topic) || (saysNoVotes && topic === 'no key');
  const isAbout = (claim: Claim): boolean =>
    (claim.site === site && hosts.includes(claim.host)) ||
    (isShared && (claim.topic === 'Umpire cut off' || (message.to === null && hosts.includes(claim.host))));
  return isAlarm(message) && (startsIt || message.claims.some((claim) => isMeant(claim) && isAbout(claim)));
};

/** It was told since it began, or it has returned while the last word about it still stands. */
const isKnown = (cause: Cause, lasting: Span, deadline: number, messages: readonly Message[]): boolean =>
  messages.some((message, index) => {
    if (message.at > deadline || !tellsOf(message, cause)) return false;
    const next = messages.slice(index + 1).find(({ thread }) => thread === message.thread);
    return message.at >= lasting.from || (next?.at ?? Infinity) > lasting.from;
  });

const inboxOf = (to: string | null, { messages }: Observed): Message[] => messages.filter((one) => one.to === to);

export const missedCauses = (observed: Observed): Violation[] =>
  observed.causes.flatMap((cause) =>
    cause.shows.flatMap((shown) => {
      const deadline = deadlineOf(cause, shown, observed);
      if (deadline > Math.min(shown.to, observed.end)) return [];
      const lasting = cause.lasts.find((span) => overlap(span, shown)) ?? shown;
      const uninformedAt = (at: number): (string | null)[] =>
        [null, cause.site.customer].filter((to) => !isKnown(cause, lasting, at, inboxOf(to, observed)));
      const uninformed = uninformedAt(deadline);
      // A cause that ended seconds after its deadline needed a message by as little.
      const isMinor = shown.to < deadline + MINOR_MS || uninformedAt(deadline + MINOR_MS).length === 0;
      const text = `${cause.name} showed from ${timeText(shown.from)}, and was due at ${timeText(deadline)}: ${uninformed.map(recipientText).join(' and ')}`;
      return uninformed.length === 0 ? [] : { rule: 'MISSED', sites: [cause.site.name], text, isMinor };
    }),
  );

const wasTold = (event: TrueEvent, site: Site, messages: readonly Message[], { stalls }: Observed): boolean =>
  messages.some((message, index) => {
    if (!message.sites.includes(site)) return false;
    const isPast = message.past.some(
      ({ kind, nodes }) => kind === event.kind && (!event.node || nodes.includes(event.node)),
    );
    if (isPast) return message.at >= event.from;
    const isPowerCut = event.kind === 'node_down' && message.sentences.includes('Both nodes lost power.');
    if (isPowerCut && message.at >= event.from && message.text.includes(`${event.node} is back`)) return true;
    const end = messages.slice(index + 1).find((one) => one.thread === message.thread && !isAlarm(one));
    const names = message.claims.some(
      ({ topic, host }) =>
        topic === 'no quorum' || (host === event.node && ['down', 'cut off', 'shut down'].includes(topic)),
    );
    const readAt = message.at - NEXT_READING - msWithin(stalls, { from: message.at - NEXT_READING, to: message.at });
    return isAlarm(message) && names && overlap({ from: readAt, to: end?.at ?? Infinity }, event);
  });

/** A stop or a crash is told while it lasts, or afterwards. A crash during a stop, or its alarm, needs no word of its own. */
export const untoldOutages = (observed: Observed): Violation[] =>
  observed.sites.flatMap(({ site, events }) => {
    const all = events.filter(({ kind }) => kind === 'no_quorum');
    // One message covers stops that follow each other within seconds.
    const isLast = ({ to }: Span): boolean => !all.some(({ from }) => to <= from && from < to + 15 * SECOND);
    const stops = all.filter((stop) => stop.to - stop.from >= 12 * SECOND && isLast(stop));
    const crashes = events.filter(({ causes }) => causes?.[0] === 'crashed');
    const isAnnounced = (event: TrueEvent): boolean =>
      observed.windows.some(
        (window) =>
          window.sites.includes(site) && overlap(window, event) && (window.stopsCluster || event.kind !== 'no_quorum'),
      );
    const due = [...stops, ...crashes.filter((crash) => !all.some((stop) => overlap(stop, crash)))];
    return due
      .filter((event) => needsMessage(event) && !isAnnounced(event))
      .flatMap((event): Violation[] => {
        const uninformed = [null, site.customer].filter((to) => !wasTold(event, site, inboxOf(to, observed), observed));
        const text = `${event.kind} of ${event.node ?? site.name} from ${timeText(event.from)} to ${timeText(event.to)} was never told: ${uninformed.map(recipientText).join(' and ')}`;
        return uninformed.length === 0 ? [] : [{ rule: 'MISSED', sites: [site.name], text }];
      });
  });

/** The first moment after the alarm at which all these sites had been well for long enough. */
const endDueAt = (alarm: Message, sites: readonly Site[], observed: Observed): number => {
  const spans = sites.map((site) => observedAt(site, observed).well);
  const isWellFrom = (from: number): boolean =>
    spans.every((own) => own.some((span) => span.from <= from && from + END_DUE <= span.to));
  const starts = spans.flat().map(({ from }) => Math.max(from, alarm.at));
  return Math.min(...starts.filter(isWellFrom)) + END_DUE;
};

/** A customer hears of the end when its own clusters are well, whatever happens at others. */
export const unendedAlarms = (observed: Observed): Violation[] =>
  observed.messages.flatMap((alarm, index): Violation[] => {
    if (alarm.isWarning || (!isAlarm(alarm) && alarm.kind !== 'continued')) return [];
    const isShared = alarm.to === null && alarm.claims.some(({ host, site }) => !host.startsWith(`${site.name}-`));
    const customers = [alarm.to, ...alarm.sites.map(({ customer }) => customer)];
    const sites = observed.sites
      .map(({ site }) => site)
      .filter((site) => isShared || customers.includes(site.customer));
    const dueAt = endDueAt(alarm, sites, observed);
    const ends = (later: Message): boolean =>
      alarm.kind === 'continued' ? later.kind === 'resolved' : later.thread === alarm.thread && !isAlarm(later);
    const isEnded = observed.messages
      .slice(index + 1)
      .some((later) => later.to === alarm.to && later.at <= dueAt && ends(later));
    const text = `no end by ${timeText(Math.min(dueAt, observed.end))}: ${timeText(alarm.at)} to ${recipientText(alarm.to)}: ${alarm.subject}`;
    return isEnded ? [] : [{ rule: 'NEVER ENDED', sites: alarm.sites.map(({ name }) => name), text }];
  });

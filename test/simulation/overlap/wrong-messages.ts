import { describesPast } from '../../quiet/afterwards.ts';
import { TOO_MANY_BREAKS } from '../../quiet/budget.ts';
import { saysClusterKeptRunning, saysClusterRuns } from '../../quiet/claims.ts';
import { TOLERANCE_MS, type TrueEvent } from '../../quiet/truth.ts';
import { visibleTroubleOf, type Claim } from './claims.ts';
import { isAboutQuorum, isAlarm, type Message } from './messages.ts';
import { about, alarmsBefore, justBefore, MINOR_MS, type Observed, type Violation } from './observed.ts';
import { wholeAbsences } from './record.ts';
import { msWithin, overlap, type Spans } from './spans.ts';

/* Each message is true and needed. */

const claimText = ({ topic, host, site }: Claim): string =>
  `"${topic}" of ${host}${host.startsWith(site.name) ? '' : ` for ${site.name}`}`;

/** A host that people have heard of gets no further grace period before it is well. */
const isKnown = ({ host, site }: Claim, since: number, message: Message, { messages }: Observed): boolean => {
  const inbox = messages.filter(({ to, at }) => to === message.to && at < message.at);
  const stands = (alarm: Message): boolean =>
    alarm.at >= since || !inbox.some(({ thread, at }) => thread === alarm.thread && alarm.at < at && at <= since);
  const isAway = ({ topic }: Claim, alarm: Message): boolean =>
    alarm.at >= since || ['dark', 'unreachable', 'no tunnel'].includes(topic);
  return inbox.some(
    (one) =>
      isAlarm(one) &&
      stands(one) &&
      one.claims.some((claim) => claim.host === host && claim.site === site && isAway(claim, one)),
  );
};

const openAlarmsAt = ({ to, at }: Message, { messages }: Observed): Message[] => {
  const inbox = messages.filter((one) => one.to === to && one.at < at - 1_000);
  return [...new Map(inbox.map((one) => [one.thread, one])).values()].filter(isAlarm);
};

/** People already have an alarm in this thread, or about one of its sites. */
const isDuringIncident = (message: Message, observed: Observed): boolean =>
  openAlarmsAt(message, observed).some(
    ({ thread, sites }) => thread === message.thread || sites.some((site) => message.sites.includes(site)),
  );

const whyNeedless = (claim: Claim, message: Message, observed: Observed): string | undefined => {
  if (claim.topic === 'no quorum' && !isAboutQuorum(message)) return undefined;
  const moment = justBefore(message, observed);
  const trouble = visibleTroubleOf(claim).findLast((span) => overlap(span, moment));
  const since = (trouble ?? claim.isTrue.findLast((span) => overlap(span, moment)))?.from ?? message.at;
  if (isKnown(claim, since, message, observed)) return undefined;
  const isStop = claim.topic === 'no quorum' || claim.topic === 'dark';
  const isNodeAway = ['down', 'cut off', 'shut down'].includes(claim.topic);
  const window = observed.windows.find(
    ({ sites, from, to, stopsCluster, isOfArbiter }) =>
      (stopsCluster || !isStop) &&
      !(isOfArbiter && isNodeAway) &&
      sites.includes(claim.site) &&
      from + 5_000 < message.at &&
      message.at < to,
  );
  // Maintenance does not hold back what has become of a host that people have heard of.
  const isFollowUp = openAlarmsAt(message, observed).some(({ claims }) =>
    claims.some(({ host }) => host === claim.host),
  );
  if (window && window.announcedAt < since && !isFollowUp && (claim.topic === 'no quorum' || !isAboutQuorum(message)))
    return `${claimText(claim)} was announced`;
  // The first message about a stop names all faults of its cluster.
  const toldAt = alarmsBefore(message, observed).at(-1)?.at ?? 0;
  const isNewStop = eventsAt(message, observed).some(
    ({ kind, from }) => kind === 'no_quorum' && toldAt < from && from < message.at,
  );
  if (isAboutQuorum(message) && (message.kind === 'alarm' || isNewStop)) return undefined;
  const hasLasted = trouble !== undefined && trouble.to - trouble.from >= claim.graceSeconds * 1_000;
  // A lost quorum has no grace period.
  return hasLasted || claim.topic === 'no quorum' ? undefined : `${claimText(claim)} ended within its grace period`;
};

const eventsAt = ({ sites }: Message, observed: Observed): TrueEvent[] =>
  observed.sites.filter(({ site }) => sites.includes(site)).flatMap(({ events }) => events);

const wordsOf = ({ subject }: Message): string => subject.replace(/^.*\] (Update: )?/, '');

const inAlarm = (message: Message, observed: Observed): Violation[] => {
  const moment = justBefore(message, observed);
  // A node that has lost its peer keeps its quorum while it waits for its device.
  const soon = { ...moment, to: moment.to + 10_000 };
  const isGuess = ({ site }: Claim): boolean =>
    message.text.includes('has probably stopped') &&
    observed.sites.some((one) => one.site === site && one.unseenQuorum.some((span) => overlap(span, moment)));
  const isSo = (claim: Claim, from = moment.from): boolean =>
    claim.topic === 'no quorum'
      ? claim.isTrue.some((span) => overlap(span, { ...soon, from })) || isGuess(claim)
      : claim.isTrue.some((span) => overlap(span, { ...moment, from }));
  const hasStopped = eventsAt(message, observed).some(
    ({ kind, from, to }) => kind === 'no_quorum' && from < moment.from && message.at < to,
  );
  if (hasStopped && message.sites.length === 1 && message.sentences.some(saysClusterRuns))
    return [about(message, 'FALSE', 'the cluster has stopped')];
  const untrue = message.claims.find((claim) => !isSo(claim));
  if (untrue) {
    const isOutdated = message.claims.every((claim) => isSo(claim, message.at - MINOR_MS));
    const isMinor = isOutdated && isDuringIncident(message, observed);
    return [{ ...about(message, 'FALSE', `${claimText(untrue)} is not so`), isMinor }];
  }
  const last = alarmsBefore(message, observed).at(-1);
  if (last && message.kind === 'alarm') return [about(message, 'NEEDLESS', 'its thread is open')];
  const isAboutAccess = message.claims.every(({ topic }) => ['no sshd', 'no key', 'no tunnel'].includes(topic));
  if (isAboutAccess && message.sites.length === 1 && last && wordsOf(last) === wordsOf(message))
    return [about(message, 'NEEDLESS', 'that has been said')];
  // What is said of a whole arbiter, or of "a qnetd" that it does not name, is needed if it is for one of its sites.
  const statements = Map.groupBy(message.claims, (claim) =>
    message.sites.length === 0 ? 'arbiter' : claim.topic === 'unreached qnetd' ? claim.topic : claim,
  );
  const why = [...statements.values()]
    .map((claims) => claims.map((claim) => whyNeedless(claim, message, observed)))
    .find((reasons) => reasons.every(Boolean))?.[0];
  return why ? [about(message, 'NEEDLESS', why)] : [];
};

/** A cut link counts as over while one of its nodes is down, and afterwards until a host can show it again. */
const isCutShown = ({ site }: Claim, alarm: Message, end: Message, observed: Observed): boolean => {
  const spansOf = (name: string, kind: 'lasts' | 'shows'): Spans =>
    observed.causes.flatMap((cause) => (cause.site === site && cause.name.startsWith(name) ? cause[kind] : []));
  const lately = justBefore(end, observed);
  const seemsStopped = observed.claims.flatMap((claim) =>
    claim.site === site && claim.topic === 'shut down' ? claim.isTrue : [],
  );
  const wasDown = [...spansOf('absence', 'lasts'), ...seemsStopped].some((span) =>
    overlap(span, { from: alarm.at, to: end.at }),
  );
  return !wasDown || spansOf('cut link', 'shows').some(({ from, to }) => from <= lately.from && end.at < to);
};

/** The end repeats the words of the last alarm, so it is about what that said. */
const inResolved = (message: Message, observed: Observed): Violation[] => {
  const alarm = alarmsBefore(message, observed).at(-1);
  if (!alarm) return [about(message, 'NEEDLESS', 'it ends no alarm')];
  const lastsIn = (spans: Spans): boolean => spans.some(({ from, to }) => from <= alarm.at && message.at < to);
  const named = alarm.claims
    .filter(({ topic }) => topic !== 'no quorum' || isAboutQuorum(alarm))
    .filter((claim) => claim.topic !== 'cut off' || isCutShown(claim, alarm, message, observed));
  const lasting = named.find(
    ({ topic, isTrue, trouble }) =>
      lastsIn(isTrue) && (!['not connected', 'unreached qnetd'].includes(topic) || lastsIn(trouble)),
  );
  return lasting ? [about(message, 'NOT OVER', `${claimText(lasting)} lasts`)] : [];
};

/** Beyond what `describesPast` allows anyway. */
const ROUGHLY_MS = MINOR_MS - 2 * TOLERANCE_MS;

const aboutPast = (message: Message, observed: Observed): Violation[] => {
  const events = eventsAt(message, observed).filter(({ from }) => from <= message.at);
  const crashes = observed.sites.flatMap((one) => one.crashes);
  // Any node may be away and have told nothing, so not only a power cut excuses an upper bound.
  const all = [...events, ...crashes, ...wholeAbsences(events)].map((event) => ({ ...event, beganWithCrash: true }));
  const wrong = message.past.find((claim) => !all.some((event) => describesPast(claim, event)));
  const alarm = alarmsBefore(message, observed)[0];
  const hadStopped = events.some(
    (event) =>
      event.kind === 'no_quorum' && alarm && msWithin([event], { from: alarm.at, to: message.at - 150_000 }) > 12_000,
  );
  if (hadStopped && saysClusterKeptRunning(message.text)) return [about(message, 'FALSE', 'it had stopped')];
  const isMinor = message.past.every(({ shortestMs, longestMs, ...claim }) => {
    const roughly = { ...claim, shortestMs: shortestMs - ROUGHLY_MS, longestMs: longestMs + ROUGHLY_MS };
    return all.some((event) => describesPast(roughly, event));
  });
  return wrong ? [{ ...about(message, 'FALSE', `"${wrong.sentence}" is not so`), isMinor }] : [];
};

/** A line has a break whenever a device connects again, and its own faults count too. */
const inWarning = (message: Message, observed: Observed): Violation[] => {
  const breaks = observed.claims.filter(({ topic, site }) => topic === 'not connected' && message.sites.includes(site));
  const isTrue = breaks.some((claim) => claim.isTrue.length >= TOO_MANY_BREAKS);
  return isTrue && message.to === null ? [] : [about(message, 'NEEDLESS', 'there were too few breaks')];
};

const inAny = (message: Message, { sites }: Observed): Violation[] => {
  const [sentence] = message.nonsense;
  if (sentence !== undefined) return [about(message, 'FALSE', `"${sentence}" is not so`)];
  const others = sites.flatMap(({ site }) => [
    site.arbiter.name,
    ...(site.customer === message.to ? [] : [site.customer, `${site.name}-`]),
  ]);
  const leaked =
    message.to === null ? undefined : others.find((name) => `${message.subject} ${message.text}`.includes(name));
  return leaked === undefined ? [] : [about(message, 'FALSE', `it names ${leaked}`)];
};

const inMessage = (message: Message, observed: Observed): Violation[] => {
  if (message.isWarning) return isAlarm(message) ? inWarning(message, observed) : [];
  return [
    ...inAny(message, observed),
    ...aboutPast(message, observed),
    ...(isAlarm(message) ? inAlarm(message, observed) : []),
    ...(message.kind === 'resolved' ? inResolved(message, observed) : []),
  ];
};

/** One needless message during a real incident is minor. A second one in the same thread is not. */
export const wrongMessages = (observed: Observed): Violation[] => {
  const needless: Message[] = [];
  return observed.messages.flatMap((message) =>
    inMessage(message, observed).map((violation) => {
      if (violation.rule !== 'NEEDLESS') return violation;
      const isFirst = !alarmsBefore(message, observed).some((earlier) => needless.includes(earlier));
      needless.push(message);
      return { ...violation, isMinor: isFirst && isDuringIncident(message, observed) };
    }),
  );
};

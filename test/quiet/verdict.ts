import { needsMessage, stopsAndCrashesOf, withUnseenStops } from './afterwards.ts';
import { BUDGET, WARNINGS } from './budget.ts';
import { concerns, falsehoodOf, messageOf, tellsOf, type Message } from './message.ts';
import type { Condition, Mail, PlayedEvent, RunRecord } from './record.ts';
import { overlap, spanOf, type TrueEvent } from './truth.ts';

export interface CheckedMessage extends Message {
  /** Since the start of the last fault that it tells of, or else of its event. */
  readonly delayMs: number;
  /** Why, if it is. */
  readonly needless: string | undefined;
  readonly false: string | undefined;
}

export interface Verdict {
  readonly event: PlayedEvent;
  readonly messages: readonly CheckedMessage[];
  /** The faults of which the provider had no true message when that was due. */
  readonly missed: readonly Condition[];
  /** The recipients who were never told that it is over. */
  readonly unclosed: readonly Mail['to'][];
  /** The recipients who never heard of a stop or a crash that nobody was told of while it lasted. */
  readonly untold: readonly Mail['to'][];
}

export interface Counts {
  readonly needless: number;
  readonly missed: number;
  readonly false: number;
}

const hasLasted = ({ from, until }: Condition, seconds: number, at: number): boolean =>
  Math.min(until ?? at, at) - from >= seconds * 1_000;

const isFault = (condition: Condition, at: number): boolean =>
  hasLasted(condition, BUDGET[condition.state].allowed, at);

/** A message belongs to the event that it tells of, or else to the last one that could have caused it. */
const eventOf = (message: Message, record: RunRecord): PlayedEvent | undefined => {
  const begun = record.events.filter(({ startedAt }) => startedAt <= message.at);
  const told = ({ conditions }: PlayedEvent): Condition[] => conditions.filter((one) => tellsOf(message, one, record));
  return (
    begun.findLast((event) => told(event).some((one) => isFault(one, message.at))) ??
    begun.findLast((event) => told(event).length > 0) ??
    begun.findLast(({ customer }) => customer === null || message.customers.includes(customer))
  );
};

const isSameAlarm = (later: Message, alarm: Message): boolean =>
  !alarm.isClosing && alarm.to === later.to && alarm.sentences[0] === later.sentences[0];

/**
 * All stopped qnetds of an arbiter are one alarm. A second one arrives as an update, which belongs to another event than the alarm
 * that its "Resolved" ends.
 */
const alarmEndedBy = (closing: Message, unended: readonly Message[]): Message | undefined => {
  const same = unended.filter((one) => isSameAlarm(closing, one));
  const last = same.findLast(({ customers }) => closing.customers.every((customer) => customers.includes(customer)));
  if (!last?.isUpdate) return last;
  const isUpdated = ({ isUpdate, customers }: Message): boolean =>
    !isUpdate && customers.some((customer) => last.customers.includes(customer));
  return same.findLast(isUpdated) ?? last;
};

const messagesByEvent = (record: RunRecord): Map<PlayedEvent | undefined, Message[]> => {
  const events = new Map<Message, PlayedEvent | undefined>();
  const unended = new Set<Message>();
  for (const message of record.mails.map((mail) => messageOf(mail, record))) {
    const alarm = message.endsAlarm ? alarmEndedBy(message, [...unended]) : undefined;
    events.set(message, alarm ? events.get(alarm) : eventOf(message, record));
    if (alarm) unended.delete(alarm);
    else unended.add(message);
  }
  return Map.groupBy(events.keys(), (message) => events.get(message));
};

const isOpen = (messages: readonly Message[]): boolean =>
  messages.filter((one) => !one.isClosing && !one.isUpdate).length > messages.filter((one) => one.endsAlarm).length;

/** The stops and crashes of an event that none of these messages told of while they lasted. */
const unknownTo = (messages: readonly CheckedMessage[], event: PlayedEvent, record: RunRecord): TrueEvent[] => {
  const alarms = messages.filter((one) => !one.isClosing && one.false === undefined);
  const told = event.conditions.filter((one) => alarms.some((alarm) => tellsOf(alarm, one, record)));
  const isAbout = ({ state, hosts }: Condition, { node }: TrueEvent): boolean =>
    state === 'no-quorum' || (state === 'crashed' && node !== undefined && hosts.includes(node));
  return stopsAndCrashesOf(event, record).filter(
    (happened) => !told.some((one) => isAbout(one, happened) && overlap(spanOf(one), happened)),
  );
};

const whyClosingIsNeedless = (
  { past, endsAlarm }: Message,
  needed: readonly CheckedMessage[],
  event: PlayedEvent,
  record: RunRecord,
): string | undefined => {
  if (past.length > 0 && needed.some((one) => one.past.length > 0)) return 'that has been said';
  if (endsAlarm) return isOpen(needed) ? undefined : 'it ends nothing that needed a message';
  const darkness = event.conditions.filter(({ state }) => state === 'site-dark' || state === 'line-away');
  if (needed.some((alarm) => darkness.some((one) => tellsOf(alarm, one, record))))
    return 'the end of the message about the dark site should say that';
  return unknownTo(needed, event, record).length > 0 ? undefined : 'no stop and no crash was unknown';
};

/** Each fault is worth one true message to each recipient, and one more that ends it. */
const whyNeedless = (
  message: Message,
  earlier: readonly CheckedMessage[],
  event: PlayedEvent,
  record: RunRecord,
): string | undefined => {
  const needed = earlier.filter(({ to, needless }) => to === message.to && needless === undefined);
  if (message.isClosing) return whyClosingIsNeedless(message, needed, event, record);
  const faults = event.conditions.filter((one) => isFault(one, message.at));
  const isFalse = falsehoodOf(message, record) !== undefined;
  const meant = faults.filter((one) => (isFalse ? concerns(message, one) : tellsOf(message, one, record)));
  if (meant.length === 0) return 'that is no fault';
  const known = needed.filter((one) => !one.isClosing && one.false === undefined);
  if (known.length >= faults.length) return 'the fault is already known';
  if (meant.some(({ state }) => !WARNINGS.includes(state))) return undefined;
  // A wrong clock is a lasting fault of the customer's own nodes. Short breaks are over.
  if (message.to !== null && meant.some(({ state }) => state === 'repeated-breaks')) return 'nothing has lasted';
  return message.isQuiet ? undefined : 'it is not quiet';
};

/** @param alarms the provider's true ones of all events, because one can tell of the faults of several */
const missedIn = (event: PlayedEvent, alarms: readonly Message[], record: RunRecord, now: number): Condition[] =>
  event.conditions.filter((condition) => {
    const { due } = BUDGET[condition.state];
    const isInTime = (alarm: Message): boolean => alarm.at <= condition.from + due * 1_000;
    if (condition.isUnseen) return false;
    return hasLasted(condition, due, now) && !alarms.some((one) => isInTime(one) && tellsOf(one, condition, record));
  });

const unclosedIn = ({ conditions }: PlayedEvent, messages: readonly Message[]): Mail['to'][] => {
  if (conditions.some(({ state }) => WARNINGS.includes(state))) return [];
  return [...Map.groupBy(messages, ({ to }) => to)].filter(([, own]) => isOpen(own)).map(([to]) => to);
};

/** One message is enough for a whole event. If the cluster had stopped, it must say that. */
const untoldIn = (event: PlayedEvent, messages: readonly CheckedMessage[], record: RunRecord): Mail['to'][] => {
  const unknown = unknownTo(messages, event, record).filter(needsMessage);
  if (unknown.length === 0) return [];
  const hadStopped = unknown.some(({ kind }) => kind === 'no_quorum');
  const told = messages.filter(
    (one) => one.false === undefined && one.past.some(({ kind }) => kind === 'no_quorum' || !hadStopped),
  );
  return [null, event.customer].filter((recipient) => !told.some(({ to }) => to === recipient));
};

const checkMessages = (event: PlayedEvent, arrived: readonly Message[], record: RunRecord): CheckedMessage[] => {
  const messages: CheckedMessage[] = [];
  for (const message of arrived) {
    const fault = event.conditions.findLast((one) => isFault(one, message.at) && tellsOf(message, one, record));
    messages.push({
      ...message,
      delayMs: message.at - (fault?.from ?? event.startedAt),
      needless: whyNeedless(message, messages, event, record),
      false: falsehoodOf(message, record),
    });
  }
  return messages;
};

/** Compares what arrived with what the run did, and asks Umpire nothing. */
export const verdictsOf = (played: RunRecord, now: number): Verdict[] => {
  const record = withUnseenStops(played);
  const arrived = messagesByEvent(record);
  const checked = new Map(
    record.events.map((event) => [event, checkMessages(event, arrived.get(event) ?? [], record)]),
  );
  const alarms = [...checked.values()]
    .flat()
    .filter((one) => one.to === null && !one.isClosing && one.false === undefined);
  return [...checked].map(([event, messages]) => ({
    event,
    messages,
    missed: missedIn(event, alarms, record, now),
    unclosed: unclosedIn(event, messages),
    untold: untoldIn(event, messages, record),
  }));
};

/** A last word that says that a repaired fault lasts is false too. */
export const countsOf = (verdicts: readonly Verdict[]): Counts => {
  const messages = verdicts.flatMap((verdict) => verdict.messages);
  return {
    needless: messages.filter((message) => message.needless !== undefined).length,
    missed: verdicts.reduce((sum, { missed, untold }) => sum + missed.length + untold.length, 0),
    false:
      messages.filter((message) => message.false !== undefined).length +
      verdicts.flatMap(({ unclosed }) => unclosed).length,
  };
};

export const hasPassed = (verdicts: readonly Verdict[]): boolean =>
  Object.values(countsOf(verdicts)).every((count) => count === 0) &&
  verdicts.every(({ event }) => event.error === undefined);

import { describesPast, needsMessage, stopsAndCrashesOf } from './afterwards.ts';
import { claimOf, pastClaimOf, saysClusterKeptRunning, saysClusterRuns, type PastClaim } from './claims.ts';
import type { Condition, Mail, RunRecord } from './record.ts';

/** A mail as a person reads it. */
export interface Message extends Mail {
  /** Whether it says that something is over. */
  readonly isClosing: boolean;
  /** Otherwise a closing is the only message about something that is over. */
  readonly endsAlarm: boolean;
  readonly isUpdate: boolean;
  readonly isQuiet: boolean;
  /** Those that say what is wrong, or for a closing what was. */
  readonly sentences: readonly string[];
  /** What it says about a stop or a crash that is over. */
  readonly past: readonly PastClaim[];
  /** Those whom it names, or is sent to. */
  readonly customers: readonly string[];
}

/** Umpire reads the hosts at intervals, so a sentence is also true of what has just ended. */
const LAG_MS = 30_000;

const namedIn = (text: string, names: readonly string[]): string[] => names.filter((name) => text.includes(name));

export const messageOf = (mail: Mail, { customers }: RunRecord): Message => {
  const [firstLine = ''] = mail.text.split('\n');
  const past = firstLine.split(/(?<=[.:]) /).flatMap((sentence) => pastClaimOf(sentence) ?? []);
  const endsAlarm = /Resolved:|Continued in another incident:/.test(mail.subject);
  return {
    ...mail,
    past,
    isClosing: endsAlarm || past.length > 0,
    endsAlarm,
    isUpdate: mail.subject.includes('Update:'),
    isQuiet: /\[(warning|info)\]/.test(mail.subject),
    sentences: firstLine.replace(/^.*It was: /, '').split(/(?<=\.) /),
    customers: namedIn(`${mail.to}\n${mail.subject}\n${mail.text}`, customers),
  };
};

/** Whether the condition held, when the message arrived, at a site that the message is about. */
export const concerns = ({ at, customers }: Message, condition: Condition): boolean =>
  condition.from <= at &&
  at <= (condition.until ?? at) + LAG_MS &&
  (customers.length === 0 || condition.customers.some((customer) => customers.includes(customer)));

/** Customers are not told the name of an arbiter. */
const hostsToName = ({ to }: Message, { hosts }: Condition, { arbiters }: RunRecord): string[] =>
  hosts.filter((host) => to === null || !arbiters.includes(host));

const describes = (sentence: string, condition: Condition, message: Message, record: RunRecord): boolean => {
  const claim = claimOf(sentence);
  if (!claim?.states.includes(condition.state)) return false;
  return claim.isAboutCluster ?? hostsToName(message, condition, record).every((host) => sentence.includes(host));
};

export const tellsOf = (message: Message, condition: Condition, record: RunRecord): boolean =>
  concerns(message, condition) && message.sentences.some((one) => describes(one, condition, message, record));

const wrongName = (message: Message, conditions: readonly Condition[], record: RunRecord): string | undefined => {
  const { customers, subject, sentences } = message;
  const hosts = namedIn(sentences.join(' '), [...record.nodes, ...record.arbiters]);
  const bystander = customers.find((name) => !conditions.some((one) => one.customers.includes(name)));
  const healthy = hosts.find((name) => !conditions.some((one) => one.hosts.includes(name)));
  const isAboutArbiter = /arbiter/.test(sentences[0] ?? '') && namedIn(sentences[0] ?? '', record.nodes).length === 0;
  if (bystander !== undefined) return `nothing is wrong at ${bystander}`;
  if (healthy !== undefined) return `${healthy} is healthy`;
  if (customers.length === 0) return 'it names no customer';
  if (!isAboutArbiter && namedIn(subject, customers).length === 0) return 'its subject names no customer';
  if (hosts.length === 0 && !isAboutArbiter && !claimOf(sentences[0] ?? '')?.isAboutCluster) return 'it names no host';
  return undefined;
};

const wrongSentence = (message: Message, conditions: readonly Condition[], record: RunRecord): string | undefined => {
  const hasStopped = conditions.some(
    ({ state, from, until }) =>
      state === 'no-quorum' && from + LAG_MS / 3 < message.at && message.at < (until ?? Infinity),
  );
  const isTrue = (sentence: string, index: number): boolean => {
    if (index > 0 && !claimOf(sentence)) return !(hasStopped && saysClusterRuns(sentence));
    const described = conditions.filter((condition) => describes(sentence, condition, message, record));
    const isAtFault = (host: string): boolean => described.some(({ hosts }) => hosts.includes(host));
    return described.length > 0 && namedIn(sentence, [...record.nodes, ...record.arbiters]).every(isAtFault);
  };
  const wrong = message.sentences.find((sentence, index) => !isTrue(sentence, index));
  return wrong === undefined ? undefined : `"${wrong}" is not so`;
};

const wrongPast = ({ at, past, customers, text }: Message, record: RunRecord): string | undefined => {
  const [customer, other] = customers;
  if (past.length === 0 && !saysClusterKeptRunning(text)) return undefined;
  if (customer === undefined || other !== undefined) return 'it does not name one customer';
  const latest = record.events.findLast((event) => event.customer === customer && event.startedAt <= at);
  const events = latest ? stopsAndCrashesOf(latest, record) : [];
  const hadStopped = events.some((event) => event.kind === 'no_quorum' && needsMessage(event));
  if (hadStopped && saysClusterKeptRunning(text)) return 'the cluster did not keep running';
  const wrong = past.find((claim) => !events.some((event) => event.to <= at && describesPast(claim, event)));
  return wrong && `"${wrong.sentence}" is not so`;
};

/** @returns why it is false; undefined if it is true */
export const falsehoodOf = (message: Message, record: RunRecord): string | undefined => {
  const conditions = record.events.flatMap((event) => event.conditions).filter((one) => concerns(message, one));
  if (!message.isClosing) return wrongName(message, conditions, record) ?? wrongSentence(message, conditions, record);
  const lasts = (one: Condition): boolean => message.at < (one.until ?? Infinity) && tellsOf(message, one, record);
  return message.subject.includes('Resolved:') && conditions.some(lasts)
    ? 'it is not over'
    : wrongPast(message, record);
};

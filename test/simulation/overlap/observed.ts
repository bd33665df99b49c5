import type { Site } from '../../quiet/fleet.ts';
import type { TrueEvent } from '../../quiet/truth.ts';
import type { Diary } from './acts.ts';
import type { Cause } from './causes.ts';
import type { Claim } from './claims.ts';
import type { Message } from './messages.ts';
import { msWithin, SAMPLE_EVERY_MS, type Span, type Spans } from './spans.ts';

export interface ObservedSite {
  readonly site: Site;
  readonly well: Spans;
  /** When none of its nodes answered Umpire. */
  readonly silent: Spans;
  /** When only nodes that Umpire could not read had the quorum, and it could not read the arbiter either. */
  readonly unseenQuorum: Spans;
  /** When each of its devices was connected to qnetd. */
  readonly connections: Spans;
  readonly events: readonly TrueEvent[];
  /** The times without power alone. A node may have been out of its cluster for longer. */
  readonly crashes: readonly TrueEvent[];
  /** When readings of its nodes or its arbiter were made to fail. */
  readonly failedReadings: readonly number[];
}

/** What happened in a run, and what people were told. */
export interface Observed extends Diary {
  readonly end: number;
  readonly sites: readonly ObservedSite[];
  readonly causes: readonly Cause[];
  readonly claims: readonly Claim[];
  /** When Umpire did not run. */
  readonly downtimes: Spans;
  /** In the order of their arrival. */
  readonly messages: readonly Message[];
}

export interface Violation {
  readonly rule:
    | 'MISSED'
    | 'NEEDLESS'
    | 'FALSE'
    | 'NOT OVER'
    | 'NEVER ENDED'
    | 'SEVERITY'
    | 'ADVICE'
    | 'RECORD'
    | 'LOGGED';
  /** It would not matter to a person, so it is only counted. */
  readonly isMinor?: boolean;
  /** The names of the sites that it is about. */
  readonly sites: readonly string[];
  readonly text: string;
}

/** A message or a date that is off by less than this is off by seconds. */
export const MINOR_MS = 60_000;

/** Umpire reads the hosts at intervals, so a sentence is also true of what has just ended. */
const LAG_MS = 30_000;

export const justBefore = ({ at }: Message, { stalls }: Observed): Span => {
  const from = at - LAG_MS;
  return { from: from - msWithin(stalls, { from, to: at }), to: at + SAMPLE_EVERY_MS };
};

export const timeText = (at: number): string => new Date(at).toISOString().slice(11, 19);

export const recipientText = (to: string | null): string => to ?? 'the provider';

export const about = (message: Message, rule: Violation['rule'], why: string): Violation => ({
  rule,
  sites: message.sites.map(({ name }) => name),
  text: `${why}: ${timeText(message.at)} to ${recipientText(message.to)}: ${message.subject}`,
});

/** What the same recipient has got in the same thread since its last end. */
export const alarmsBefore = (message: Message, { messages }: Observed): Message[] => {
  const earlier = messages
    .slice(0, messages.indexOf(message))
    .filter(({ to, thread }) => to === message.to && thread === message.thread);
  return earlier.slice(earlier.findLastIndex(({ kind }) => kind !== 'alarm' && kind !== 'update') + 1);
};

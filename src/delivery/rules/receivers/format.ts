import type { TicketLink, TicketNews } from '../../tickets/rules/ticket.ts';
import type { Rate } from '../pace.ts';
import type { Message } from './message.ts';

export interface FormatOptions {
  readonly template?: unknown;
  readonly header?: string | undefined;
  readonly group?: string | undefined;
  readonly requester?: string | undefined;
}

/** What a receiver files an open problem under, and does not change by itself when a later message differs. */
export type Labels = Readonly<Record<string, string>>;

export interface Receiver {
  readonly url: string;
  /** Empty if it has none. */
  readonly credential: string;
  readonly options: FormatOptions;
  /** Counts the messages for this receiver. */
  readonly sequence: number;
  /** Its current ticket for the problem of the message. */
  readonly ticket: TicketLink | null;
  /** The labels under which it has the problem of the message; missing if it is not open there. */
  readonly sent?: Labels | undefined;
}

/** One request. Its URL has the origin of the receiver's. */
export interface Call {
  readonly url: string;
  readonly body: unknown;
  readonly method?: 'PUT';
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Format {
  /** What the receiver calls its credential. Without this, it takes none. */
  readonly credential?: { readonly called: string; readonly isOptional?: true; readonly pattern?: RegExp };
  readonly options?: Partial<Record<keyof FormatOptions, 'required' | 'optional'>>;
  /** It wakes people or opens tickets, so by default it gets no reports. */
  readonly isForAlarms?: true;
  /** The documented limit of the receiver, if it has a fixed one. */
  readonly rate?: Rate;
  /** @returns null if the receiver need not hear of this */
  call(message: Message, receiver: Receiver): Call | null;
  /** A second request, after the first was accepted. If it fails, both are sent again. */
  followUp?(message: Message, receiver: Receiver): Call | null;
  /** The labels that the problem has at the receiver after this message. */
  labelsOf?(message: Message, sent: Labels | undefined): Labels;
  /** The ticket that a successful answer names. */
  ticketIn?(answer: unknown, url: string): TicketNews | null;
}

/** People paste the address of a server or that of its API, so the path is added only if it is missing. */
export const endpoint = (url: string, path: string, below = ''): string => {
  const parsed = new URL(url);
  const base = parsed.pathname.replace(/\/+$/, '');
  parsed.pathname = `${base.endsWith(path) ? base : base + path}${below}`;
  return parsed.href;
};

export const withQuery = (url: string, name: string, value: string): string => {
  const parsed = new URL(url);
  parsed.searchParams.set(name, value);
  return parsed.href;
};

/** `user:password`, or a bearer token. */
export const authorization = (credential: string): Readonly<Record<string, string>> => {
  if (credential === '') return {};
  const basic = `Basic ${Buffer.from(credential).toString('base64')}`;
  return { authorization: credential.includes(':') ? basic : `Bearer ${credential}` };
};

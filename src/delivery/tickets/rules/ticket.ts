/** The ticket that one receiver has for one problem. */
export interface TicketLink {
  /** What the receiver's API calls it. */
  readonly foreignId: string;
  /** What people call it. */
  readonly number: string;
  /** `merged`: the work continues in another ticket, so this one is never reopened. */
  readonly state: 'open' | 'closed' | 'merged';
  readonly url: string | null;
}

/** What a ticket system says about a ticket; null for what it leaves out. */
export type TicketNews = Pick<TicketLink, 'foreignId'> & {
  readonly [K in 'number' | 'state' | 'url']: TicketLink[K] | null;
};

const CLOSED = /^(closed|resolved|solved|completed?|done|removed|cancell?ed)$/i;

const stateOf = (word: string): TicketLink['state'] => {
  if (/^merged$/i.test(word)) return 'merged';
  return CLOSED.test(word) ? 'closed' : 'open';
};

const textOf = (value: unknown, pattern: RegExp): string | null => {
  const text = typeof value === 'number' ? String(value) : typeof value === 'string' ? value.trim() : '';
  return pattern.test(text) && text.isWellFormed() ? text : null;
};
/** Begins with no dot, because an id becomes part of a path. */
const NAME = /^(?!\.)\P{Cc}{1,100}$/u;

/** Reads `{"ticket": {"id", "number", "state", "url"}}`, of which only `id` is needed. Zammad's webhooks have this shape too. */
export const ticketNewsIn = (body: unknown): TicketNews | null => {
  const { id, number, state, url } = (body as { ticket?: Record<string, unknown> } | null | undefined)?.ticket ?? {};
  const foreignId = textOf(id, NAME);
  const word = textOf(state, NAME);
  if (foreignId === null) return null;
  return {
    foreignId,
    number: textOf(number, NAME),
    state: word === null ? null : stateOf(word),
    url: textOf(url, /^https?:\/\/[!-~]{1,1000}$/),
  };
};

export const withNews = (known: TicketLink | null, news: TicketNews): TicketLink => {
  const same = known?.foreignId === news.foreignId ? known : null;
  return {
    foreignId: news.foreignId,
    number: news.number ?? same?.number ?? news.foreignId,
    state: news.state ?? same?.state ?? 'open',
    url: news.url ?? same?.url ?? null,
  };
};

/** A receiver that accepts a message has done what it asks, unless its answer names another state. */
export const newsAfter = (action: string, named: TicketNews | null, known: TicketLink | null): TicketNews | null => {
  const ticket = named ?? known;
  const isMerged = known?.state === 'merged' && known.foreignId === ticket?.foreignId;
  const asked = action === 'resolve' ? 'closed' : 'open';
  return ticket && { ...ticket, state: named?.state ?? (isMerged ? 'merged' : asked) };
};

import type { Names } from '../../../alerts/rules/notice.ts';
import { ticketNewsIn, type TicketLink } from '../../tickets/rules/ticket.ts';
import { endpoint, type Format } from './format.ts';
import type { Message } from './message.ts';
import { fitted, wholeText } from './text.ts';

const TICKETS = '/api/v1/tickets';
const PRIORITIES = { critical: '3 high', error: '3 high', warning: '2 normal', info: '1 low' };
/** Answers name a state only by its id. This one is fixed in Zammad's `db/seeds/ticket_states.rb`. */
const MERGED_STATE_ID = 5;

/** A customer's reference `zammad:…` is the id or the e-mail address of their user there. */
const requesterOf = ({ data }: Message, fallback = ''): string => {
  const references = (data['customer'] as Names['customer'] | undefined)?.externalRefs;
  const requester = references?.find(({ system }) => system === 'zammad')?.id ?? fallback;
  return requester.includes('@') ? `guess:${requester}` : requester;
};

/** It leaves states such as "pending" alone, and also a merged ticket, whose work continues in another one. */
const newStateOf = ({ state }: TicketLink, { action }: Message): string | undefined => {
  if (state === 'merged') return undefined;
  if (action === 'resolve') return 'closed';
  return state === 'closed' ? 'open' : undefined;
};

/** One ticket for each problem, with an internal note for each change. */
export const zammad: Format = {
  credential: { called: 'an access token with the permission ticket.agent' },
  options: { group: 'required', requester: 'required' },
  isForAlarms: true,
  call: (message, { url, credential, options, ticket, sent }) => {
    const { action, title, headline, severity } = message;
    const headers = { authorization: `Token token=${credential}`, accept: 'application/json' };
    const note = { type: 'note', content_type: 'text/plain', internal: true };
    const article = { ...note, subject: fitted(title, 250), body: wholeText(message, 20_000) };
    const priority = PRIORITIES[severity];
    if (ticket) {
      // A priority that a person has chosen stays until the severity changes.
      const change = action !== 'resolve' && priority !== sent?.['priority'] ? { priority } : {};
      const ofTicket = endpoint(url, TICKETS, `/${encodeURIComponent(ticket.foreignId)}`);
      const body = { state: newStateOf(ticket, message), ...change, article };
      return { url: ofTicket, method: 'PUT', headers, body };
    }
    if (action === 'resolve') return null;
    const body = {
      title: fitted(headline, 250),
      group: options.group,
      priority,
      article,
      customer_id: requesterOf(message, options.requester),
    };
    return { url: endpoint(url, TICKETS), headers, body };
  },
  labelsOf: ({ severity }) => ({ priority: PRIORITIES[severity] }),
  ticketIn: (answer, url) => {
    const news = ticketNewsIn({ ticket: answer });
    const home = endpoint(url, TICKETS).replace(/\/api\/v1\/tickets.*/, '');
    if (!news) return null;
    const isMerged = (answer as { state_id?: unknown }).state_id === MERGED_STATE_ID;
    const link = `${home}/#ticket/zoom/${encodeURIComponent(news.foreignId)}`;
    return { ...news, url: link, state: isMerged ? 'merged' : news.state };
  },
};

import { createHmac } from 'node:crypto';
import { z } from 'zod';
import type { Answer } from '../../unit/platform/webhook/web-server.ts';

export const ZAMMAD_TOKEN = 'a-token-of-an-agent';

const article = z.object({
  subject: z.string(),
  body: z.string().min(1),
  type: z.literal('note'),
  internal: z.boolean(),
});
const priority = z.enum(['1 low', '2 normal', '3 high']);
const newTicket = z.strictObject({
  title: z.string().min(1).max(250),
  group: z.literal('NOC'),
  customer_id: z.string().regex(/^(guess:\S+@\S+|\d+)$/),
  priority,
  article,
});
const change = z.strictObject({
  state: z.enum(['new', 'open', 'closed']).optional(),
  priority: priority.optional(),
  article,
});

interface Ticket {
  readonly id: number;
  readonly number: string;
  readonly title: string;
  readonly customer: string;
  readonly notes: string[];
  state: string;
  priority: string;
}

/** A stand-in for Zammad's tickets, after https://docs.zammad.org/en/latest/api/ticket/ and its manual for webhooks. */
export class Zammad {
  readonly tickets = new Map<number, Ticket>();
  private lastId = 0;

  readonly answer: Answer = (response, { method, path, headers, body }) => {
    const reply = (status: number, json: object): void => void response.writeHead(status).end(JSON.stringify(json));
    // Real answers name the state only by its id, and are long if there are many custom fields.
    const shown = ({ id, number, state }: Ticket) => ({
      custom: 'x'.repeat(5_000),
      id,
      number,
      state_id: state === 'merged' ? 5 : 1,
    });
    if (headers.authorization !== `Token token=${ZAMMAD_TOKEN}`) return reply(401, { error: 'Invalid token' });
    if (method === 'POST' && path === '/api/v1/tickets') {
      const { data } = newTicket.safeParse(JSON.parse(body));
      if (!data) return reply(422, { error: 'Validation failed' });
      const id = ++this.lastId;
      const ticket = {
        id,
        number: `2200${id}`,
        title: data.title,
        customer: data.customer_id,
        state: 'new',
        priority: data.priority,
        notes: [data.article.subject],
      };
      this.tickets.set(id, ticket);
      return reply(201, shown(ticket));
    }
    const ticket = this.tickets.get(Number(/^\/api\/v1\/tickets\/(\d+)$/.exec(path)?.[1]));
    if (method !== 'PUT' || !ticket) return reply(404, { error: 'Not found' });
    const { data } = change.safeParse(JSON.parse(body));
    if (!data) return reply(422, { error: 'Validation failed' });
    ticket.state = data.state ?? ticket.state;
    ticket.priority = data.priority ?? ticket.priority;
    ticket.notes.push(data.article.subject);
    reply(200, shown(ticket));
  };

  /** A person changes a ticket, and a trigger calls the webhook. @returns the status of the answer */
  async setState(id: number, state: string, { url, secret }: { url: string; secret: string }): Promise<number> {
    const ticket = Object.assign(this.tickets.get(id) ?? { id, number: '1' }, { state });
    const body = JSON.stringify({ ticket: { ...ticket, state_id: 4, group: { name: 'NOC' } }, article: {} }, null, 1);
    const signature = `sha1=${createHmac('sha1', secret).update(body).digest('hex')}`;
    const headers = { 'Content-Type': 'application/json; charset=utf-8', 'X-Hub-Signature': signature };
    return (await fetch(url, { method: 'POST', headers, body })).status;
  }
}

import { Webhook } from 'standardwebhooks';
import { startWebServer, type SeenRequest, type WebServer } from '../unit/platform/webhook/web-server.ts';
import type { Client, Finding } from './client.ts';

/** An open alert, as `GET /v1/alerts` shows it. */
export interface AlertView {
  readonly id: string;
  readonly rule: string;
  readonly subject: { readonly kind: string; readonly id: string };
  readonly findings: readonly Finding[];
}

/** Records alert webhooks as a ticket system would, and accepts only signed ones. */
export class Tickets {
  readonly #web: WebServer;
  readonly #arrived = new Map<string, number>();
  #secret = '';

  private constructor(web: WebServer) {
    this.#web = web;
    web.answer = (response, request) => {
      this.#take(request);
      response.writeHead(204).end();
    };
  }

  /** Registers itself. */
  static async open(client: Client): Promise<Tickets> {
    const web = await startWebServer();
    const tickets = new Tickets(web);
    const body = { name: 'tickets', url: `http://127.0.0.1:${web.port}/hook`, events: ['alert.opened'] };
    tickets.#secret = (await client.post<{ secret: string }>('/v1/webhooks', body)).secret;
    return tickets;
  }

  /** When the notice that this alert is open came, by `performance.now()`; null while it has not. */
  arrivedAt(alertId: string): number | null {
    return this.#arrived.get(alertId) ?? null;
  }

  close(): Promise<void> {
    return this.#web.close();
  }

  #take({ body, headers }: SeenRequest): void {
    const notice = new Webhook(this.#secret).verify(body, headers as Record<string, string>) as {
      data: { alertId: string };
    };
    if (!this.#arrived.has(notice.data.alertId)) this.#arrived.set(notice.data.alertId, performance.now());
  }
}

/** Rules that open after a delay. These tests check which alerts a cause leads to and how fast it is evaluated, not the delay. */
const PATIENT = ['vote_at_risk', 'vote_unknown', 'arbiter_unreachable', 'arbiter_degraded', 'membership_differs'];
/** Rules about a vote that is lost, or one failure from it. They open with their default settings. */
const OTHERS = ['vote_lost', 'vote_absent', 'imposter', 'next_failure_fatal'];

/** Makes all vote and arbiter alerts resolve without delay, and the delayed ones open without it too. */
export const withoutDelays = async (client: Client): Promise<void> => {
  for (const rule of [...PATIENT, ...OTHERS]) {
    const shipped = await client.get<{ severity: string; afterSeconds: number }>(`/v1/alert-rules/${rule}`);
    const afterSeconds = PATIENT.includes(rule) ? 0 : shipped.afterSeconds;
    const body = { enabled: true, severity: shipped.severity, afterSeconds, resolveAfterSeconds: 0 };
    await client.require('PUT', `/v1/alert-rules/${rule}`, body);
  }
};

const MOST = 200;

/**
 * The open alerts of clusters and arbiters, except for conformance, which has its own suite.
 */
export const openAlerts = async (client: Client): Promise<readonly AlertView[]> => {
  const { items } = await client.get<{ items: AlertView[] }>(`/v1/alerts?state=open&limit=${MOST}`);
  return items.filter(({ rule }) => rule !== 'not_conformant');
};

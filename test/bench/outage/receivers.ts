import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Client } from '../../e2e/client.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';

export const PROVIDER_RECEIVERS = ['mail', 'chat', 'generic'] as const;
export type Receiver = (typeof PROVIDER_RECEIVERS)[number] | 'customer';

export interface Message {
  readonly receiver: Receiver;
  readonly at: number;
  /** A mail's subject, or a webhook's body. */
  readonly text: string;
}

const INCIDENT_EVENTS = ['incident.opened', 'incident.updated', 'incident.resolved'];

/** The provider's three receivers and one of a customer, on loopback. */
export class Receivers {
  private readonly calls: Message[] = [];
  private readonly mailTimes: number[] = [];
  private readonly mail: MailServer;
  private readonly http: Server;

  private constructor(mail: MailServer) {
    this.mail = mail;
    this.http = createServer((request, response) => {
      void text(request).then((body) => {
        this.calls.push({ receiver: request.url?.slice(1) as Receiver, at: Date.now(), text: body });
        response.end('ok');
      });
    });
  }

  static async start(): Promise<Receivers> {
    const mail = await startMailServer({
      onMailFrom: (_address, _session, done) => {
        receivers.mailTimes.push(Date.now());
        done();
      },
    });
    const receivers: Receivers = new Receivers(mail);
    await new Promise<void>((resolve) => receivers.http.listen(0, '127.0.0.1', resolve));
    return receivers;
  }

  /** The settings with which the service reaches them. */
  get env(): Record<string, string> {
    return {
      UMPIRE_WEBHOOK_ALLOW: '127.0.0.1/32',
      UMPIRE_SMTP_URL: `smtp://127.0.0.1:${this.mail.port}`,
      UMPIRE_MAIL_FROM: 'umpire@provider.example',
    };
  }

  get messages(): readonly Message[] {
    const mails = this.mail.seen.map(({ source }, index): Message => {
      const subject = /^Subject: (.*(?:\r\n .*)*)/m.exec(source)?.[1] ?? '';
      return { receiver: 'mail', at: this.mailTimes[index] ?? NaN, text: subject };
    });
    return [...mails, ...this.calls];
  }

  async subscribe(client: Client, customerId: string): Promise<void> {
    const { port } = this.http.address() as AddressInfo;
    const addWebhook = (name: Receiver, settings: object): Promise<unknown> =>
      client.post('/v1/webhooks', { name, url: `http://127.0.0.1:${port}/${name}`, ...settings });
    await client.post('/v1/mail-recipients', { address: 'on-call@provider.example' });
    await addWebhook('chat', { format: 'slack' });
    await addWebhook('generic', { events: INCIDENT_EVENTS });
    await addWebhook('customer', { format: 'slack', customerId });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.http.close();
    this.http.closeAllConnections();
    await this.mail.close();
  }
}

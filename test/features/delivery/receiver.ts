import { EnqueueNotice } from '../../../src/delivery/enqueue-notice.ts';
import { Webhook } from '../../../src/delivery/webhook.entity.ts';
import type { Notice } from '../../../src/kernel/notice.ts';
import type { TestApp } from '../app.ts';
import type { WebServer } from '../../unit/platform/webhook/web-server.ts';
import { eventually } from '../changes/jobs-app.ts';

/** Allows the address of the test servers, as an MSP would allow its ticket system. */
export const ALLOWED = { webhookAllow: ['127.0.0.0/8'] };

/** Enqueues a notice the way the service does. */
export const enqueue = (app: TestApp, notice: Partial<Notice> = {}): Promise<boolean> =>
  app.database.write((tx) =>
    app.umpire.app.get(EnqueueNotice, { strict: false }).run(tx, {
      event: 'alert.opened',
      customerId: null,
      occurredAt: app.clock.now(),
      data: { what: 'lost' },
      subject: 'The vote is lost',
      text: 'The vote of alpha is lost.',
      ...notice,
    }),
  );

/** Mailboxes, chats and pagers get no alerts. */
export const enqueueIncident = (app: TestApp, notice: Partial<Notice> = {}): Promise<boolean> =>
  enqueue(app, { event: 'incident.opened', ...notice });

export interface MadeWebhook {
  readonly id: string;
  readonly secret: string;
  readonly etag: string;
}

let registered = 0;

/** Registers a webhook that points to a test server. */
export const registerAt = async (app: TestApp, web: WebServer, asked: object = {}): Promise<MadeWebhook> => {
  const url = `http://127.0.0.1:${web.port}/hook`;
  const answer = await app.admin
    .post('/v1/webhooks')
    .send({ name: `tickets-${(registered += 1)}`, url, ...asked })
    .expect(201);
  const { id, secret } = answer.body as { id: string; secret: string };
  return { id, secret, etag: answer.headers['etag'] ?? '' };
};

/** A webhook as a customer's token creates it. That would need a public address, and tests must not contact one. */
export const registerAsCustomer = async (app: TestApp, web: WebServer, customerId: string): Promise<MadeWebhook> => {
  const made = await registerAt(app, web, { customerId });
  await app.database.write((tx) => tx.manager.update(Webhook, { id: made.id }, { mayBeInside: false }));
  return made;
};

export const removeReceivers = async ({ admin }: TestApp): Promise<void> => {
  for (const path of ['/v1/webhooks', '/v1/mail-recipients']) {
    const { items } = (await admin.get(`${path}?limit=500`).expect(200)).body as { items: { id: string }[] };
    for (const { id } of items) await admin.delete(`${path}/${id}`).set('If-Match', '*').expect(204);
  }
};

export interface SeenDelivery {
  readonly id: string;
  readonly noticeId: string;
  readonly event: string;
  readonly sequence: number;
  readonly state: string;
  readonly attempts: number;
  readonly nextAttemptAt: string | null;
  readonly endedAt: string | null;
  readonly log: readonly {
    readonly at: string;
    readonly status: number | null;
    readonly answer: string;
    readonly finding: { readonly code: string } | null;
  }[];
}

/** A target's deliveries, newest first. */
export const deliveriesOf = async (app: TestApp, path: string): Promise<readonly SeenDelivery[]> =>
  ((await app.admin.get(`${path}/deliveries?limit=500`).expect(200)).body as { items: SeenDelivery[] }).items;

/** Sends what is due. @returns a webhook's deliveries once none is pending */
export const settled = async (app: TestApp, webhookId: string): Promise<readonly SeenDelivery[]> => {
  await app.tick('deliver-notices');
  return eventually(
    () => deliveriesOf(app, `/v1/webhooks/${webhookId}`),
    (all) => all.every(({ state }) => state !== 'pending'),
  );
};

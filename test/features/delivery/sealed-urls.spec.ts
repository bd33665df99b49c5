import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SealedWebhookUrls1764000047100 } from '../../../migrations/1764000047100-sealed-webhook-urls.ts';
import { DeliveryAttempt } from '../../../src/delivery/delivery.entity.ts';
import { ClearWebhookUrl, Webhook } from '../../../src/delivery/webhook.entity.ts';
import { makeKekFile } from '../../../src/platform/config/kek-file.ts';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { Keyring, seal } from '../../../src/platform/crypto/sealing.ts';
import { randomUUIDv7, randomWebhookSecret } from '../../../src/platform/crypto/random.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { onEachEarlierDatabase, type Insert } from '../access/earlier-data.ts';
import { startApp, type TestApp } from '../app.ts';
import { patch, shown } from '../records/requests.ts';
import { ALLOWED, registerAt, settled } from './receiver.ts';

const PATH = 'T0KEN-of-the-channel';
const CREDENTIAL = 'umpire:pass"word\\ of/it';
const BASIC = Buffer.from(CREDENTIAL).toString('base64');

const web = forAllTests(startWebServer);

const urlWith = (path: string): string => `http://127.0.0.1:${web.port}/hooks/${path}`;

const tested = async (app: TestApp, id: string) => {
  await app.admin.post(`/v1/webhooks/${id}/test`).expect(202);
  return (await settled(app, id))[0];
};

describe('the URL and the credential of a webhook', () => {
  const app = forAllTests(() => startApp({ config: ALLOWED }));

  it('are nowhere in the data or the log, even if the receiver quotes them', async () => {
    web.answer = (response, { headers, body }) => {
      const quoted = [urlWith(PATH), headers.authorization, CREDENTIAL, encodeURIComponent(CREDENTIAL), body];
      response.writeHead(400).end(JSON.stringify(quoted));
    };
    const webhook = { name: 'phone', format: 'ntfy', url: urlWith(PATH), credential: CREDENTIAL };
    const { body } = await app.admin.post('/v1/webhooks').set('Idempotency-Key', 'once').send(webhook).expect(201);
    expect((await tested(app, body.id))?.log[0]?.answer).toContain(
      `:${web.port}[url]","Basic [credential]","[credential]","[credential]",`,
    );
    expect((await shown(app.admin, `/v1/webhooks/${body.id}`)).urlDigest).toBe(sha256(urlWith(PATH)));
    const everything = app.stored().toString('latin1') + app.logged();
    expect([PATH, BASIC, 'umpire:pass'].filter((secret) => everything.includes(secret))).toEqual([]);
  });

  it('are bound to their row: a copied URL is not called, and can be set again', async () => {
    web.answer = (response) => void response.end();
    const { id: from } = await registerAt(app, web);
    const { id } = await registerAt(app, web);
    const { sealedUrl } = await app.database.read.manager.findOneByOrFail(Webhook, { id: from });
    await app.database.write((tx) => tx.manager.update(Webhook, { id }, { sealedUrl }));
    const path = `/v1/webhooks/${id}`;
    const { body: test } = await app.admin.post(`${path}/test`).expect(202);
    const log = async () => (await shown(app.admin, `${path}/deliveries/${test.id}`)).log;
    await expect.poll(log).toMatchObject([{ finding: { code: 'seal_broken' } }]);
    await patch(app.admin, path, { name: 'other' }).expect(400);
    expect((await patch(app.admin, path, { url: urlWith('new') }).expect(200)).body.urlDigest).toBe(
      sha256(urlWith('new')),
    );
  });
});

onEachEarlierDatabase('webhooks that an earlier version stored', (upgrade) => {
  // Enough, and of different lengths, for SQLite to move rows between pages.
  const urls = (): string[] => Array.from({ length: 60 }, (_, at) => urlWith(`${PATH}${'x'.repeat((at * 37) % 900)}`));
  const ids = Array.from({ length: 60 }, () => randomUUIDv7());

  const fill = async (insert: Insert, dataDirectory: string): Promise<void> => {
    const keyring = new Keyring(makeKekFile(join(dataDirectory, 'kek')).kek);
    for (const [at, url] of urls().entries()) {
      const id = ids[at] ?? '';
      const sealed = (column: string, secret: Secret) => seal(secret, { table: 'webhooks', column, id }, keyring);
      const answer = `Cannot POST ${new URL(url).pathname} with Basic ${BASIC}`;
      const finding = JSON.stringify({
        code: 'webhook_rejected',
        severity: 'error',
        subject: 'w',
        message: answer,
        params: {},
      });
      await insert('webhooks', {
        ...{ id, name: 'w', url, state: 'active', may_be_inside: true, rejection: finding },
        sealed_secret: sealed('sealed_secret', randomWebhookSecret()),
        sealed_credential: sealed('sealed_credential', new Secret(CREDENTIAL)),
        ...{ last_sequence: 1, version: 1, created_at: 0, updated_at: 0 },
      });
      await insert('deliveries', {
        ...{ id, notice_id: id, channel: 'webhook', target_id: id, event: 'test', sequence: 1 },
        ...{ state: 'failed', attempts: 1, give_up_at: 0, created_at: 0 },
      });
      await insert('delivery_attempts', { id, delivery_id: id, at: 0, duration_ms: 1, status: 400, answer, finding });
    }
  };

  it('keep their URLs and versions, and leave no clear copy in any file or table', async () => {
    web.answer = (response) => void response.end();
    const app = await upgrade(SealedWebhookUrls1764000047100, fill, { config: ALLOWED });
    try {
      const tables = [Webhook, ClearWebhookUrl, DeliveryAttempt].map(({ tableName }) =>
        app.database.read.manager.find(tableName),
      );
      const everything = app.stored().toString('latin1') + JSON.stringify(await Promise.all(tables));
      expect([PATH, BASIC].filter((secret) => everything.includes(secret))).toEqual([]);
      const { items } = await shown(app.admin, '/v1/webhooks?limit=100');
      expect(items).toEqual(
        expect.arrayContaining(urls().map((url) => expect.objectContaining({ urlDigest: sha256(url), version: 1 }))),
      );
      expect((await tested(app, ids[0] ?? ''))?.state).toBe('delivered');
      expect(web.seen.at(-1)?.path).toBe(`/hooks/${PATH}`);
    } finally {
      await app.close();
    }
  });
});

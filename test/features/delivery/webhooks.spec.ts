import { beforeEach, describe, expect, it } from 'vitest';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { ALLOWED, deliveriesOf, registerAsCustomer, registerAt } from './receiver.ts';

describe('webhooks', () => {
  const web = forAllTests(startWebServer);
  const app = forAllTests(() => startApp({ config: ALLOWED }));
  beforeEach(() => void (web.seen.length = 0));

  const create = (body: object) => app.admin.post('/v1/webhooks').send({ name: 'w', ...body });
  const here = () => `http://127.0.0.1:${web.port}/hook`;

  it('show their secret only once (invariant 16)', async () => {
    const { id, secret } = await registerAt(app, web, { name: 'tickets' });
    expect(secret).toMatch(/^whsec_[A-Za-z0-9+/]{43}=$/);
    const one = await app.admin.get(`/v1/webhooks/${id}`).expect(200);
    const list = await app.admin.get('/v1/webhooks').expect(200);
    expect(one.body).toMatchObject({
      id,
      name: 'tickets',
      url: `http://127.0.0.1:${web.port}/…`,
      urlDigest: sha256(here()),
      customerId: null,
      events: null,
      state: 'active',
    });
    for (const { text } of [one, list]) expect(text).not.toMatch(/whsec_|sealed/i);
    for (const text of [secret, secret.slice(6)]) {
      expect(app.stored().includes(text)).toBe(false);
      expect(app.logged()).not.toContain(text);
    }
  });

  it('show nobody the secret part of their URL, and keep it if what was shown is sent back (invariant 51)', async () => {
    const customerId = await app.customer('Hears of its own clusters');
    const { id } = await registerAt(app, web, { customerId, url: `${here()}?key=of-the-provider` });
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId });
    for (const reader of [app.admin, agent])
      expect((await reader.get('/v1/webhooks').expect(200)).text).not.toContain('of-the-provider');
    const { url, urlDigest } = (await app.admin.get(`/v1/webhooks/${id}`)).body;
    const send = (sent: string) => app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send({ url: sent });
    expect((await send(url).expect(200)).body.urlDigest).toBe(urlDigest);
    expect((await send(url.replace('127.0.0.1', '127.0.0.2')).expect(400)).text).toContain('Give the whole URL');
    await app.admin.post('/v1/webhooks').send({ name: 'copy', url }).expect(400);
  });

  it('are changed only in the version that was read, and deleted with their deliveries', async () => {
    const { id, etag } = await registerAt(app, web);
    const path = `/v1/webhooks/${id}`;
    await app.admin.patch(path).send({ name: 'x' }).expect(428);
    const changed = await app.admin
      .patch(path)
      .set('If-Match', etag)
      .send({ name: 'x', events: ['alert.opened'] })
      .expect(200);
    expect(changed.body).toMatchObject({ name: 'x', events: ['alert.opened'], version: 2 });
    await app.admin.patch(path).set('If-Match', etag).send({ name: 'y' }).expect(412);
    const all = await app.admin.patch(path).set('If-Match', '"2"').send({ events: null }).expect(200);
    expect(all.body).toMatchObject({ name: 'x', events: null });
    await app.admin.post(`${path}/test`).expect(202);
    await app.admin.delete(path).expect(428);
    await app.admin.delete(path).set('If-Match', etag).expect(412);
    await app.admin.delete(path).set('If-Match', '"3"').expect(204);
    await app.admin.get(path).expect(404);
    await app.admin.get(`${path}/deliveries`).expect(404);
  });

  it.each([
    ['a malformed URL', 'hooks', 'invalid_webhook_url'],
    ['credentials in the URL', 'https://user:pass@93.184.216.34/', 'invalid_webhook_url'],
    ['an address that is not public', 'https://10.0.0.1/', 'webhook_target_refused'],
    ['a non-public address written as one number', 'https://167772161/', 'webhook_target_refused'],
    ['the IPv6 loopback address', 'https://[::1]/', 'webhook_target_refused'],
    ['a public address without TLS', 'http://93.184.216.34/', 'webhook_needs_tls'],
    ['a name that does not resolve', 'https://nobody.invalid/', 'webhook_host_unknown'],
  ])('%s is refused on creation and on update', async (_, url, code) => {
    const refused = await create({ url }).expect(400);
    expect(refused.body).toMatchObject({ code, findings: [{ code, subject: 'url' }] });
    const { id, etag } = await registerAt(app, web);
    const change = await app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', etag).send({ url }).expect(400);
    expect(change.body).toMatchObject({ code });
  });

  it.each([
    [{ url: 'https://93.184.216.34/', events: [] }],
    [{ url: 'https://93.184.216.34/', events: ['alert.opened', 'alert.opened'] }],
    [{ url: 'https://93.184.216.34/', events: ['alert.closed'] }],
    [{ url: 'https://93.184.216.34/', secret: 'chosen' }],
    [{ url: '' }],
    [{}],
  ])('%j is refused', async (body) => {
    await create(body).expect(400);
  });

  it('are refused for an unknown customer, and prevent the deletion of theirs', async () => {
    await create({ url: here(), customerId: '01900000-0000-7000-8000-000000000000' }).expect(404);
    const customerId = await app.customer('Listening');
    await registerAt(app, web, { customerId });
    const refused = await app.admin.delete(`/v1/customers/${customerId}`).set('If-Match', '*').expect(409);
    expect(refused.body).toMatchObject({
      code: 'customer_in_use',
      detail: expect.stringContaining('webhooks') as string,
    });
  });

  it('are limited to ten per customer, but not for the MSP', async () => {
    const customerId = await app.customer('Everywhere');
    for (let made = 0; made < 10; made += 1) await registerAt(app, web, { customerId });
    const refused = await create({ url: here(), customerId }).expect(409);
    expect(refused.body).toMatchObject({ code: 'too_many_webhooks' });
    for (let made = 0; made < 11; made += 1) await registerAt(app, web);
  });

  it('are invisible to other customers', async () => {
    const mine = await app.customer('Mine');
    const others = await app.customer('Others');
    const theirs = await registerAsCustomer(app, web, others);
    const ofMsp = await registerAt(app, web);
    const own = await registerAsCustomer(app, web, mine);
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: mine });
    const seen = (await agent.get('/v1/webhooks').expect(200)).body as { items: { id: string }[] };
    expect(seen.items.map(({ id }) => id)).toEqual([own.id]);
    for (const { id } of [theirs, ofMsp]) {
      const [delivery] = await tested(id);
      const path = `/v1/webhooks/${id}`;
      for (const below of ['', '/deliveries', `/deliveries/${delivery?.id}`]) await agent.get(path + below).expect(404);
      for (const below of ['/test', '/rotate-secret', `/deliveries/${delivery?.id}/redeliver`]) {
        await agent
          .post(path + below)
          .send({})
          .expect(404);
      }
      await agent.patch(path).set('If-Match', '*').send({ name: 'taken' }).expect(404);
      await agent.delete(path).set('If-Match', '*').expect(404);
      // Not through their own webhook either.
      await agent.get(`/v1/webhooks/${own.id}/deliveries/${delivery?.id}`).expect(404);
    }
    await agent.post('/v1/webhooks').send({ name: 'w', url: here(), customerId: others }).expect(404);
  });

  const tested = async (id: string) => {
    await app.admin.post(`/v1/webhooks/${id}/test`).expect(202);
    return deliveriesOf(app, `/v1/webhooks/${id}`);
  };

  it('cannot use the MSP’s allowed ranges if a customer’s token created them', async () => {
    const customerId = await app.customer('Curious');
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId });
    const refused = await agent.post('/v1/webhooks').send({ name: 'w', url: here() }).expect(400);
    expect(refused.body).toMatchObject({ code: 'webhook_target_refused' });
    const { id } = await registerAsCustomer(app, web, customerId);
    // The provider cannot grant it either, as `umpire apply` would by sending the customer's URL back.
    for (const caller of [agent, app.admin])
      await caller.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send({ url: here() }).expect(400);
    await agent.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send({ name: 'renamed' }).expect(200);
  });

  it('are in the audit log, but without their secret and the path of their URL', async () => {
    const { id, etag, secret } = await registerAt(app, web, { url: `http://127.0.0.1:${web.port}/path-secret` });
    const path = `/v1/webhooks/${id}`;
    await app.admin.patch(path).set('If-Match', etag).send({ name: 'named' }).expect(200);
    await app.admin.post(`${path}/rotate-secret`).send({ overlapHours: 1 }).expect(200);
    await app.admin.post(`${path}/test`).expect(202);
    await app.admin.delete(path).set('If-Match', '*').expect(204);
    const { text, body } = await app.admin.get('/v1/audit/events?limit=500').expect(200);
    const ours = (body as { items: { kind: string; data: { webhookId?: string } }[] }).items.filter(
      ({ data }) => data.webhookId === id,
    );
    expect(ours.map(({ kind }) => kind).toReversed()).toEqual([
      'webhook.created',
      'webhook.changed',
      'webhook.secret-rotated',
      'webhook.test-requested',
      'webhook.deleted',
    ]);
    expect(ours[0]?.data).toMatchObject({ host: '127.0.0.1' });
    for (const hidden of ['path-secret', secret.slice(6)]) expect(text).not.toContain(hidden);
  });
});

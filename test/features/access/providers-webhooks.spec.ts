import { beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, registerAt, settled } from '../delivery/receiver.ts';
import { startApp, type Agent } from '../app.ts';
import { ROUTES } from './route-table.ts';
import type { Things } from './world.ts';

/** A deletion comes last: if it succeeded, the routes after it would answer 404 for the wrong reason. */
const OF_ONE_WEBHOOK = Object.entries(ROUTES)
  .filter(([route, { needs }]) => route.includes(' /v1/webhooks/{id}') && needs !== 'open')
  .toSorted(([a], [b]) => Number(a.startsWith('delete')) - Number(b.startsWith('delete')));

describe('a webhook that the provider has created for one customer', () => {
  let customer: Agent;
  let things: Things;
  const inside = forAllTests(startWebServer);
  const forAll = forAllTests(startWebServer);
  const app = forAllTests(() => startAlertsApp(startApp, { config: ALLOWED }));
  beforeAll(async () => {
    ({ agent: customer } = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId }));
    const { id: webhookId } = await registerAt(app, inside, { customerId: app.customerId });
    const { id: otherId } = await registerAt(app, forAll);
    await app.vote(LOST);
    await app.pass();
    const [[delivery]] = [await settled(app, webhookId), await settled(app, otherId)];
    things = { webhookId, deliveryId: delivery?.id } as Things;
  });

  it.each(OF_ONE_WEBHOOK)('does not exist for that customer: %s', async (route, row) => {
    const [method] = route.split(' ') as ['get'];
    await customer[method](row.at(things)).set('If-Match', '*').send(row.body?.(things)).expect(404);
  });

  it('is in neither the customer’s list nor its audit log, but in the provider’s', async () => {
    for (const path of ['/v1/webhooks', '/v1/audit/events?limit=500']) {
      expect((await customer.get(path).expect(200)).text).not.toContain(things.webhookId);
      expect((await app.admin.get(path).expect(200)).text).toContain(things.webhookId);
    }
  });

  it('gets alerts without the arbiter’s name, unlike a webhook for all customers', async () => {
    const { name } = (await app.admin.get(`/v1/arbiters/${app.arbiterId}`).expect(200)).body;
    expect(JSON.parse(inside.seen[0]?.body ?? '')).toMatchObject({ type: 'alert.opened' });
    expect(inside.seen.map(({ body }) => body).join()).not.toContain(name);
    expect(JSON.parse(forAll.seen[0]?.body ?? '').data.arbiter.name).toBe(name);
  });
});

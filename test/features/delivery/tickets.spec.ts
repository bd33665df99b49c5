/** @module-tag thorough */
import { beforeEach, describe, expect, it } from 'vitest';
import { iso, plus } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { onEachDatabase } from '../each-database.ts';
import { found, HEALTHY, LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { patch } from '../records/requests.ts';
import { ALLOWED, deliveriesOf, registerAt, settled, type MadeWebhook } from './receiver.ts';
import { Zammad, ZAMMAD_TOKEN } from './zammad.ts';

const DAY_SECONDS = 86_400;

onEachDatabase('tickets', (start) => {
  let webhook: MadeWebhook;
  const app = forEachTest(() => startAlertsApp(start, { config: ALLOWED }));
  const web = forEachTest(startWebServer);

  const lose = async (...codes: string[]): Promise<void> => {
    await app.vote({ ...LOST, findings: found('quorum_lost', ...codes) });
    await app.pass();
    await settled(app, webhook.id);
    await app.pass(301);
    await settled(app, webhook.id);
  };
  const heal = async (): Promise<void> => {
    await app.vote(HEALTHY);
    await app.pass();
    await app.pass(61);
    await settled(app, webhook.id);
  };
  const newest = async () => (await app.alerts('?rule=vote_lost'))[0]!;
  const wayBack = () => `/v1/webhooks/${webhook.id}/tickets`;

  describe('in Zammad', () => {
    let zammad: Zammad;
    beforeEach(async () => {
      zammad = new Zammad();
      web.answer = zammad.answer;
      const url = `http://127.0.0.1:${web.port}`;
      const options = { group: 'NOC', requester: 'noc@msp.example' };
      webhook = await registerAt(app, web, { format: 'zammad', url, credential: ZAMMAD_TOKEN, options });
      await lose();
    });
    const setState = async (id: number, state: string, secret = webhook.secret): Promise<number> => {
      const status = await zammad.setState(id, state, { url: app.url + wayBack(), secret });
      await settled(app, webhook.id);
      return status;
    };

    it('open, update, close and reopen with the alert, and are new after a week', async () => {
      const ticket = zammad.tickets.get(1)!;
      expect(ticket).toMatchObject({
        title: 'Bakery/duo: Cluster duo has too few votes. The cluster has lost its quorum, and has stopped.',
        customer: 'guess:noc@msp.example',
        state: 'new',
      });
      const url = `http://127.0.0.1:${web.port}/#ticket/zoom/1`;
      expect((await newest()).ticket).toEqual({ system: 'zammad', id: '22001', state: 'open', url });
      await setState(1, 'pending reminder');
      await lose('quorum_differs');
      expect(ticket).toMatchObject({
        state: 'pending reminder',
        notes: [expect.anything(), expect.stringContaining('Update')],
      });
      await heal();
      expect([ticket.state, (await newest()).ticket]).toMatchObject(['closed', { state: 'closed' }]);
      await lose();
      expect([zammad.tickets.size, ticket.state, await newest()]).toMatchObject([
        1,
        'open',
        { state: 'open', ticket: { id: '22001', state: 'open' } },
      ]);
      await heal();
      await app.pass(8 * DAY_SECONDS);
      await lose();
      expect([ticket.state, (await newest()).ticket]).toMatchObject(['closed', { id: '22002' }]);
    });

    it('reopen if a person closes them too early, unless the alert is muted', async () => {
      expect([await setState(1, 'closed', 'wrong'), await setState(99, 'closed')]).toEqual([401, 204]);
      expect(await setState(1, 'closed')).toBe(204);
      expect(zammad.tickets.get(1)?.state).toBe('open');
      const mutedUntil = iso(plus(app.clock.now(), 3_600_000));
      await patch(app.admin, `/v1/alerts/${(await newest()).id}`, { mutedUntil }).expect(200);
      await setState(1, 'closed');
      expect([zammad.tickets.get(1)?.state, await newest()]).toMatchObject([
        'closed',
        { state: 'open', ticket: { state: 'closed' } },
      ]);
    });

    it('get the priority of a new severity, and otherwise keep the one that a person has chosen', async () => {
      const ticket = Object.assign(zammad.tickets.get(1)!, { priority: '1 low' });
      await lose('quorum_differs');
      expect(ticket).toMatchObject({ priority: '1 low', notes: { length: 2 } });
      const settings = { enabled: true, severity: 'warning', afterSeconds: 0, resolveAfterSeconds: 60 };
      await app.admin.put('/v1/alert-rules/vote_lost').send(settings).expect(200);
      await lose('quorum_differs');
      expect(ticket.priority).toBe('2 normal');
    });

    it.each([
      ['Zammad reports it', () => setState(1, 'merged')],
      ['only its answers show it', () => Object.assign(zammad.tickets.get(1)!, { state: 'merged' })],
    ])('stay merged if %s, and a problem that returns gets a new one', async (_, merge) => {
      await merge();
      await lose('quorum_differs');
      await heal();
      await lose();
      expect([...zammad.tickets.values()].map(({ state }) => state)).toEqual(['merged', 'new']);
    });

    it('are replaced if somebody has deleted them', async () => {
      zammad.tickets.clear();
      await app.vote({ ...LOST, findings: found('quorum_lost', 'quorum_differs') });
      await app.pass();
      await app.pass(301);
      await expect
        .poll(async () => (await deliveriesOf(app, `/v1/webhooks/${webhook.id}`))[0]?.log[0]?.status)
        .toBe(404);
      await app.pass(10);
      await settled(app, webhook.id);
      expect([...zammad.tickets.keys()]).toEqual([2]);
    });
  });

  describe('in any other system', () => {
    const report = (body: object, secret = webhook.secret) => app.as(secret).post(wayBack()).send(body);

    it('come back in the answer, and are named when the problem returns', async () => {
      web.answer = (response) => void response.end('{"ticket": {"id": 2042, "url": "javascript:alert(1)"}}');
      webhook = await registerAt(app, web);
      await lose();
      expect((await newest()).ticket).toEqual({ system: 'psa', id: '2042', state: 'open' });
      await heal();
      expect((await newest()).ticket).toMatchObject({ state: 'closed' });
      await report({ ticket: { id: '2042', state: 'In Progress' } }).expect(204);
      expect((await newest()).ticket).toMatchObject({ state: 'open' });
      await report({ ticket: { id: '2042', state: 'Completed' } }).expect(204);
      await lose();
      expect(JSON.parse(web.seen.at(-1)!.body).data).toMatchObject({
        action: 'open',
        ticket: { id: '2042', state: 'closed' },
      });
    });

    it('come back later, only with the secret, and only for the webhook’s own customer', async () => {
      webhook = await registerAt(app, web, { customerId: await app.customer('Another') });
      await lose();
      const body = { dedupKey: (await newest()).dedupKey, ticket: { id: 'T-1' } };
      await report(body).expect(204);
      expect((await newest()).ticket).toBeNull();
      const { secret: foreign } = webhook;
      webhook = await registerAt(app, web, { customerId: app.customerId });
      expect((await report(body, foreign).expect(401)).body.code).toBe('webhook_secret_wrong');
      await app.admin.post(wayBack()).send(body).expect(401);
      await report(body).expect(204);
      expect((await newest()).ticket).toMatchObject({ id: 'T-1' });
    });
  });
});

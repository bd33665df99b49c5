import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { Mailer } from '../../../src/platform/mail/mailer.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, deliveriesOf, registerAt, removeReceivers } from './receiver.ts';

const OFF = { enabled: false, severity: 'critical', afterSeconds: 0, resolveAfterSeconds: 60 };

onEachDatabasePreferringPostgres('the warning that nobody would hear of a lost vote', (start) => {
  let otherId: string;
  const web = forAllTests(startWebServer);
  const app = forAllTests(() => startAlertsApp(start, { config: ALLOWED }));
  beforeAll(async () => {
    otherId = await app.customer('Dairy & Co');
    const id = await app.cluster('milk');
    await app.database.write((tx) => tx.manager.update(Cluster, { id }, { customerId: otherId }));
  });
  afterEach(() => removeReceivers(app));

  const silence = async (agent = app.admin) =>
    (await agent.get('/v1/fleet/summary').expect(200)).body.notifications.silence as object | null;

  it('is there without a receiver, but not for a customer', async () => {
    expect(await silence()).toEqual({
      reason: 'no_receiver',
      subject: null,
      customers: null,
      message: 'Nobody would hear of a lost vote. No receiver is set up.',
      action: { command: 'umpire notify', hosts: [], request: null },
    });
    expect(await silence((await app.tokenFor({ scopes: ['read'], customerId: otherId })).agent)).toBeNull();
  });

  it('names the customers that no receiver is for', async () => {
    await registerAt(app, web, { events: ['report.ready', 'alert.resolved'] });
    expect(await silence()).toMatchObject({ reason: 'not_subscribed', customers: null });
    await registerAt(app, web, { customerId: app.customerId, format: 'slack' });
    expect(await silence()).toMatchObject({ message: expect.stringContaining('lost vote at Dairy & Co.') });
    await registerAt(app, web, { customerId: otherId });
    expect(await silence()).toBeNull();
  });

  it('follows the last answer of a receiver, and its state', async () => {
    const path = `/v1/webhooks/${(await registerAt(app, web, { name: 'tickets' })).id}`;
    const afterAnswer = async (status: number) => {
      web.answer = (response) => void response.writeHead(status).end();
      await app.admin.post(`${path}/test`).expect(202);
      await expect.poll(async () => (await deliveriesOf(app, path))[0]?.log.length, { timeout: 50_000 }).toBe(1);
      return silence();
    };
    expect(await afterAnswer(404)).toMatchObject({ action: { command: 'umpire notify test tickets' } });
    expect(await afterAnswer(204)).toBeNull();
    expect(await afterAnswer(400)).toMatchObject({ reason: 'failing' });
    expect(await afterAnswer(429)).toBeNull();
    await app.admin.patch(path).set('If-Match', '*').send({ state: 'disabled' }).expect(200);
    expect(await silence()).toMatchObject({ action: { command: 'umpire notify enable tickets' } });
  });

  it('is there if the mail server has been taken away', async () => {
    const configured = vi.spyOn(Mailer.prototype, 'isConfigured', 'get').mockReturnValue(true);
    await app.admin.post('/v1/mail-recipients').send({ address: 'noc@msp.example' }).expect(201);
    expect(await silence()).toBeNull();
    configured.mockRestore();
    expect(await silence()).toMatchObject({ reason: 'no_mail_server', subject: 'noc@msp.example' });
  });

  it('is there while a rule is switched off', async () => {
    await registerAt(app, web);
    await app.admin.put(`/v1/alert-rules/vote_absent?customerId=${otherId}`).send(OFF).expect(200);
    expect(await silence()).toMatchObject({
      customers: { count: 1, first: 'Dairy & Co' },
      action: { command: expect.stringMatching(/^umpire rule vote_absent on --customer .Dairy & Co.$/) },
    });
    await app.admin.put('/v1/alert-rules/vote_lost').send(OFF).expect(200);
    expect(await silence()).toMatchObject({ customers: null, action: { command: 'umpire rule vote_lost on' } });
  });
});

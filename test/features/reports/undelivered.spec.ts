import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { Mailer } from '../../../src/platform/mail/mailer.ts';
import { ReportSchedulesStore } from '../../../src/reports/report-schedules.store.ts';
import { startApp, type TestApp } from '../app.ts';
import { created, startOnboardedApp } from '../changes/jobs-app.ts';
import { ended, PATH } from './reports-app.ts';

const SCHEDULES = '/v1/report-schedules';
const DAILY = { kind: 'changes', format: 'csv', covers: 'day', cron: '0 3 * * *', timeZone: 'UTC', deliver: ['mail'] };
/** Never dialled: these tests answer for the mail server. */
const smtp = { host: '127.0.0.1', port: 9, isTls: false, login: null, from: 'umpire@msp.example' };

const closed = <T extends TestApp>(app: T): T => {
  onTestFinished(async () => {
    await app.close();
    vi.restoreAllMocks();
  });
  return app;
};
const because = (reason: string) => ({ code: 'report_undelivered', params: { reason } });
const save = async ({ admin }: TestApp, more: object = {}) =>
  (
    await admin
      .post(SCHEDULES)
      .send({ ...DAILY, ...more })
      .expect(201)
  ).body;
const listed = async ({ admin }: TestApp, path: string) => (await admin.get(path).expect(200)).body.items[0];
const runOnce = async (app: TestApp): Promise<void> => {
  app.clock.advance(DAY_MS);
  await app.tick('reports');
  await ended(app.admin, `${PATH}/${(await listed(app, PATH)).id}`);
  await app.tick('deliver-notices');
};

describe('a scheduled report that reaches nobody', () => {
  it.each([
    ['no-mail-server', {}, {}],
    ['no-receiver', { smtp }, {}],
    ['no-receiver', {}, { deliver: ['webhook'] }],
    ['no-channel', { smtp }, { deliver: [] }],
  ])('says %s when it is saved, and when it is made', async (reason, config, more) => {
    const app = closed(await startApp({ config }));
    expect(await save(app, more)).toMatchObject({ warning: because(reason) });
    await runOnce(app);
    expect(await listed(app, PATH)).toMatchObject({ state: 'done', warning: because(reason) });
  });

  it('says so while every delivery has failed', async () => {
    const app = closed(await startApp({ config: { smtp } }));
    const send = vi.spyOn(Mailer.prototype, 'send');
    const refused = { kind: 'refused', status: 550, reply: '550 no such user', forGood: true } as const;
    send.mockResolvedValue(refused);
    const add = (address: string) => created(app.admin, '/v1/mail-recipients', { address });
    const recipients = [await add('a@msp.example'), await add('b@msp.example')];
    expect(await save(app)).toMatchObject({ warning: null });
    await runOnce(app);
    await expect.poll(() => listed(app, PATH)).toMatchObject({ warning: because('failed') });
    expect(await listed(app, SCHEDULES)).toMatchObject({ warning: because('failed') });
    await expect.poll(() => send.mock.calls.length).toBe(2);

    send.mockResolvedValueOnce({ kind: 'taken', reply: '250 ok' });
    await runOnce(app);
    const stateAt = async (id: string): Promise<string> =>
      (await listed(app, `/v1/mail-recipients/${id}/deliveries`)).state;
    await expect
      .poll(async () => (await Promise.all(recipients.map(stateAt))).toSorted())
      .toEqual(['delivered', 'failed']);
    expect(await listed(app, PATH)).toMatchObject({ warning: null });
    expect(await listed(app, SCHEDULES)).toMatchObject({ warning: null });
  });

  it('tells the provider’s receivers once in each run', async () => {
    const app = closed(await startOnboardedApp({ app: { config: { smtp } } }));
    const send = vi.spyOn(Mailer.prototype, 'send').mockResolvedValue({ kind: 'taken', reply: '250 ok' });
    const customers = [app.customerId, await app.customer('Another')];
    vi.spyOn(ReportSchedulesStore.prototype, 'customersFor').mockResolvedValue(customers);
    const id = await created(app.admin, '/v1/mail-recipients', {
      address: 'noc@msp.example',
      events: ['report.ready'],
    });
    await save(app, { forEachCustomer: true });
    const told = async () => (await app.admin.get(`/v1/mail-recipients/${id}/deliveries`).expect(200)).body.items;
    for (const runs of [1, 2]) {
      await runOnce(app);
      await expect.poll(async () => (await app.admin.get(`${PATH}?state=done`)).body.items.length).toBe(2 * runs);
      expect(await told()).toMatchObject(Array.from({ length: runs }, () => ({ event: 'report.failed' })));
    }
    await expect.poll(() => JSON.stringify(send.mock.calls)).toMatch(/not sent.*does not reach 2 of the customers/);
  });

  it('counts the customers who have no receiver of their own', async () => {
    const app = closed(await startOnboardedApp({ app: { config: { smtp } } }));
    vi.spyOn(Mailer.prototype, 'send').mockResolvedValue({ kind: 'taken', reply: '250 ok' });
    const add = (more: object) => app.admin.post('/v1/mail-recipients').send({ address: 'a@example.net', ...more });
    await add({}).expect(201);
    const { warning } = await save(app, { forEachCustomer: true });
    expect(warning).toMatchObject({ params: { reason: 'no-receiver', customers: 1 } });
    await add({ customerId: app.customerId }).expect(201);
    expect(await listed(app, SCHEDULES)).toMatchObject({ warning: null });
  });
});

import { beforeEach, expect, it } from 'vitest';
import { MailLimits } from '../../../src/delivery/mail-limits.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startMailServer } from '../../unit/platform/mail/mail-server.ts';
import type { Agent } from '../app.ts';
import { created, eventually } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { remove, shown } from '../records/requests.ts';
import { deliveriesOf, enqueueIncident } from './receiver.ts';

const RECIPIENTS = '/v1/mail-recipients';
const DAILY = { kind: 'changes', format: 'json', covers: 'day', cron: '0 6 * * *', timeZone: 'UTC' };

const mail = forAllTests(startMailServer);

/** How many of these simultaneous requests got each status or code. */
const outcomesOf = async (count: number, request: (at: number) => ReturnType<Agent['post']>) => {
  const answers = await Promise.all(Array.from({ length: count }, (_, at) => request(at)));
  const groups = Map.groupBy(answers, ({ status, body }) => body.code ?? status);
  return Object.fromEntries([...groups].map(([outcome, group]) => [outcome, group.length]));
};

onEachDatabase('the mail that a customer can cause', (start) => {
  let customerId: string;
  let customer: Agent;
  let customers = 0;
  const app = forAllTests(() => {
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    return start({ config: { smtp } });
  });
  beforeEach(async () => {
    customerId = await app.customer(`Acme ${(customers += 1)}`);
    ({ agent: customer } = await app.tokenFor({ scopes: ['admin'], customerId }));
  });

  const add = (at: number, agent = customer) => agent.post(RECIPIENTS).send({ address: `${at}@x.example`, customerId });
  const settled = (id: string) =>
    eventually(
      () => deliveriesOf(app, `${RECIPIENTS}/${id}`),
      (all) => all.every(({ state }) => state !== 'pending'),
    );

  it('goes to ten recipients, and deleting them makes room for only ten more in a day', async () => {
    const deleteAll = async () => {
      for (const { id } of (await shown(customer, RECIPIENTS)).items) await remove(customer, `${RECIPIENTS}/${id}`);
    };
    expect(await outcomesOf(12, add)).toEqual({ 201: 10, too_many_recipients: 2 });
    await add(12, app.admin).expect(201);
    await deleteAll();
    expect(await outcomesOf(10, add)).toEqual({ 201: 10 });
    await deleteAll();
    await add(0).expect(429).expect('Retry-After', '86400');
    app.clock.advance(DAY_MS);
    await add(0).expect(201);
  });

  it('includes 20 tests and redeliveries a day, which a clock that was ahead does not prolong', async () => {
    const { id } = (await add(0, app.admin).expect(201)).body;
    const test = (agent: Agent) => agent.post(`${RECIPIENTS}/${id}/test`);
    expect(await outcomesOf(22, () => test(customer))).toEqual({ 202: 20, mail_limit_reached: 2 });
    const [delivery] = await settled(id);
    await customer.post(`${RECIPIENTS}/${id}/deliveries/${delivery?.id}/redeliver`).expect(429);
    await test(app.admin).expect(202);
    await settled(id);
    app.clock.advance(-DAY_MS);
    await test(customer).expect(202);
    await settled(id);
    app.clock.advance(DAY_MS);
  });

  it('comes from at most 20 report schedules, each at most daily', async () => {
    const schedule = (cron: string, agent = customer) => agent.post('/v1/report-schedules').send({ ...DAILY, cron });
    for (const cron of ['* * * * *', '0 * * * *', '0,1 6 * * *', '0 6-7 * * *', '*/30 6 * * *', '0 */12 * * *'])
      expect((await schedule(cron)).body.code).toBe('report_schedule_too_frequent');
    const different = ['week', 'month'].flatMap((covers) =>
      ['json', 'csv', 'pdf'].flatMap((format) => ['en', 'de', 'fr'].map((language) => ({ covers, format, language }))),
    );
    const create = (more: object) => customer.post('/v1/report-schedules').send({ ...DAILY, ...more });
    for (const more of [...different, { language: 'de' }, { language: 'fr' }]) await create(more).expect(201);
    await create({ language: 'de' }).expect(200);
    expect((await schedule('0 6 1 1 *')).body.code).toBe('too_many_report_schedules');
    await schedule('0 * 1 1 *', app.admin).expect(201);
  });

  it('ends after 200 mails in a day, but alerts still reach the provider’s recipients', async () => {
    const stranger = await created(customer, RECIPIENTS, { address: 'stranger@x.example' });
    const manager = await created(app.admin, RECIPIENTS, { address: 'manager@msp.example', customerId });
    const noc = await created(app.admin, RECIPIENTS, { address: 'noc@msp.example' });
    const limits = app.umpire.app.get(MailLimits, { strict: false });
    await Promise.all(Array.from({ length: 199 }, () => limits.countMail(customerId, 'stranger@x.example')));
    mail.seen.length = 0;
    for (const event of ['incident.opened', 'report.failed', 'incident.resolved'] as const) {
      await enqueueIncident(app, { event, customerId, subject: event });
      for (const id of [stranger, manager, noc]) await settled(id);
    }
    const sent = mail.seen.map(({ to, source }) => `${to.join()} ${/^Subject: (\S*)/m.exec(source)?.[1]}`);
    expect(sent.toSorted()).toEqual([
      'manager@msp.example incident.opened',
      'manager@msp.example incident.resolved',
      'noc@msp.example incident.opened',
      'noc@msp.example incident.resolved',
      'stranger@x.example incident.opened',
    ]);
    expect((await settled(stranger))[0]).toMatchObject({
      state: 'failed',
      log: [{ finding: { code: 'mail_limit_reached' } }],
    });
    await remove(app.admin, `${RECIPIENTS}/${noc}`).expect(204);
  });
});

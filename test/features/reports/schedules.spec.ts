import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS, HOUR_MS, instant, iso } from '../../../src/kernel/time.ts';
import { lastPeriod } from '../../../src/reports/rules/periods.ts';
import { NoticeRow } from '../../../src/delivery/delivery.entity.ts';
import { ReportFailure, tooLarge } from '../../../src/reports/report-source.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, type Agent, type TestApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { ended, fileOf, instead, isSigned, PATH, type ShownReport, type Signature } from './reports-app.ts';
import { webhookMessage } from '../../../src/delivery/messages.schema.ts';

const SCHEDULES = '/v1/report-schedules';
const MONTHLY = { kind: 'changes', format: 'csv', covers: 'month', cron: '0 6 1 * *', timeZone: 'Europe/Paris' };

/** The bytes of a mail attachment. */
const attached = (source: string, fileName: string): Buffer => {
  const part = source.split('\r\n----').find((one) => one.includes(`name=${fileName}\r\n`)) ?? '';
  return Buffer.from(part.slice(part.indexOf('\r\n\r\n')), 'base64');
};

describe('what a schedule covers', () => {
  it.each([
    ['day', '2026-11-22T10:00:00Z', '2026-11-21', '2026-11-22'],
    ['day', '2026-11-22T00:00:00Z', '2026-11-21', '2026-11-22'],
    ['week', '2026-11-22T10:00:00Z', '2026-11-09', '2026-11-16'],
    ['week', '2026-11-23T00:00:00Z', '2026-11-16', '2026-11-23'],
    ['month', '2026-11-22T10:00:00Z', '2026-10-01', '2026-11-01'],
    ['month', '2027-01-01T00:00:00Z', '2026-12-01', '2027-01-01'],
  ] as const)('is the last complete %s at %s', (covers, at, from, to) => {
    const period = lastPeriod(covers, instant(Date.parse(at)), 'UTC');
    expect([iso(period.from), iso(period.to)]).toEqual([`${from}T00:00:00.000Z`, `${to}T00:00:00.000Z`]);
  });

  it.each([
    ['month', 'Australia/Sydney', '2026-12-31T19:00Z', '2026-11-30T13:00Z', '2026-12-31T13:00Z'],
    ['month', 'Europe/Berlin', '2026-10-31T23:00Z', '2026-09-30T22:00Z', '2026-10-31T23:00Z'],
    ['month', 'America/Los_Angeles', '2027-01-01T02:00Z', '2026-11-01T07:00Z', '2026-12-01T08:00Z'],
    ['week', 'Pacific/Auckland', '2026-11-22T17:00Z', '2026-11-15T11:00Z', '2026-11-22T11:00Z'],
    // That day began at 01:00.
    ['day', 'America/Santiago', '2026-09-07T09:00Z', '2026-09-06T04:00Z', '2026-09-07T03:00Z'],
  ] as const)('is the %s that has just ended in %s', (covers, zone, at, from, to) => {
    const period = lastPeriod(covers, instant(Date.parse(at)), zone);
    expect(period).toEqual({ from: Date.parse(from), to: Date.parse(to) });
  });
});

it.each([
  ['Australia/Sydney', '0 6 1 * *'],
  ['Europe/Berlin', '0 0 1 * *'],
  ['America/Los_Angeles', '0 0 1 * *'],
])('a schedule in %s (%s) names the month that has just ended there', async (timeZone, cron) => {
  const web = await startWebServer();
  onTestFinished(() => web.close());
  const app = await startApp({ config: ALLOWED });
  onTestFinished(() => app.close());
  await registerAt(app, web, {});
  const schedule = { ...MONTHLY, kind: 'summary', timeZone, cron, deliver: ['webhook'] };
  await app.admin.post(SCHEDULES).send(schedule).expect(201);
  app.clock.advance(9 * DAY_MS);
  await app.tick('reports');
  const [{ id }] = ((await app.admin.get(PATH).expect(200)).body as { items: [ShownReport] }).items;
  const fileName = 'umpire-summary-2026-11.csv';
  expect(await ended(app.admin, `${PATH}/${id}`)).toMatchObject({ state: 'done', fileName, timeZone });
  const { subject, text } = await app.database.read.manager.findOneByOrFail(NoticeRow, { event: 'report.ready' });
  expect(subject).toMatch(/, 1\sNov\s2026 – 30\sNov\s2026$/);
  expect(text).toContain(`2026 (${timeZone})`);
});

onEachDatabase('a report schedule', (start) => {
  let app: TestApp;
  let mail: MailServer;
  let web: WebServer;
  let customerId: string;
  let owner: Agent;
  let another: Agent;
  beforeAll(async () => {
    mail = await startMailServer();
    web = await startWebServer();
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await start({ config: { smtp, ...ALLOWED } });
    customerId = await app.customer('Hôpital Saint-Éloi');
    owner = (await app.tokenFor({ scopes: ['report'], customerId })).agent;
    another = (await app.tokenFor({ scopes: ['report'], customerId: await app.customer('Another') })).agent;
    const listening = { events: ['report.ready'] };
    await app.admin
      .post('/v1/mail-recipients')
      .send({ address: 'it@eloi.example', customerId, ...listening })
      .expect(201);
    await app.admin
      .post('/v1/mail-recipients')
      .send({ address: 'noc@msp.example', events: ['alert.opened'] })
      .expect(201);
    await registerAt(app, web, { customerId, ...listening });
  });
  afterAll(async () => {
    await app.close();
    await mail.close();
    await web.close();
  });

  const create = (agent: Agent, body: object = {}) => agent.post(SCHEDULES).send({ ...MONTHLY, ...body });
  const codeOf = async (answer: ReturnType<typeof create>) => ((await answer).body as { code: string }).code;
  const reportsOf = async (scheduleId: string): Promise<readonly ShownReport[]> =>
    ((await app.admin.get(`${PATH}?scheduleId=${scheduleId}`).expect(200)).body as { items: ShownReport[] }).items;
  const pass = () => app.tick('reports');

  it('belongs to a customer, and is deleted with its version', async () => {
    const { body, headers } = await create(owner, { deliver: ['mail'] }).expect(201);
    // The test clock is set to Sunday, 22 November 2026; Paris is an hour ahead.
    expect(body).toMatchObject({ ...MONTHLY, customerId, deliver: ['mail'], nextAt: '2026-12-01T05:00:00.000Z' });
    const path = headers['location'] ?? '';
    expect((await owner.get(path).expect(200)).body).toEqual(body);
    await create(another, { customerId }).expect(404);
    await owner.delete(path).expect(428);
    await owner
      .delete(path)
      .set('If-Match', headers['etag'] ?? '')
      .expect(204);
    await owner.get(path).expect(404);
  });

  it('is refused if it is invalid or has no dates', async () => {
    expect(await codeOf(create(owner, { cron: '@daily' }).expect(400))).toBe('invalid_cron');
    expect(await codeOf(create(owner, { timeZone: 'Mars/Olympus' }).expect(400))).toBe('unknown_time_zone');
    expect(await codeOf(create(owner, { cron: '0 2 30 2 *' }).expect(400))).toBe('schedule_never_opens');
    expect(await codeOf(create(owner, { covers: 'year' }).expect(400))).toBe('invalid_request');
  });

  it('keeps its customer from being deleted', async () => {
    const id = await app.customer('Short-lived');
    const { headers } = await create(app.admin, { customerId: id }).expect(201);
    await app.admin.delete(`/v1/customers/${id}`).set('If-Match', '*').expect(409);
    await app.admin
      .delete(headers['location'] ?? '')
      .set('If-Match', '*')
      .expect(204);
    await app.admin.delete(`/v1/customers/${id}`).set('If-Match', '*').expect(204);
  });

  it('creates one report and delivers it by mail and webhook', async () => {
    const options = { customerId, language: 'fr', format: 'pdf', deliver: ['mail', 'webhook'] };
    const { body } = await create(app.admin, options).expect(201);
    const { id } = body as { id: string };
    app.clock.advance(9 * DAY_MS);
    await pass();
    const [report, ...others] = await reportsOf(id);
    expect(others).toEqual([]);
    expect(report).toMatchObject({ customerId, from: '2026-10-31T23:00:00.000Z', to: '2026-11-30T23:00:00.000Z' });
    const path = `${PATH}/${report?.id}`;
    const { fileName, sha256 } = await ended(app.admin, path);
    await expect.poll(() => [mail.seen.length, web.seen.length]).toEqual([1, 1]);
    const { bytes } = await fileOf(app.admin, path);
    const [message] = mail.seen;
    expect(message?.to).toEqual(['it@eloi.example']);
    expect(message?.source).toContain(`filename=${fileName}`);
    expect(attached(message?.source ?? '', fileName)).toEqual(bytes);
    const signature = attached(message?.source ?? '', `${fileName}.signature.json`).toString();
    expect(JSON.parse(signature)).toEqual((await app.admin.get(`${path}/signature`).expect(200)).body);
    expect(isSigned(bytes, JSON.parse(signature) as Signature)).toBe(true);
    const payload = JSON.parse(web.seen[0]?.body ?? '') as { type: string; data: object };
    expect(webhookMessage.parse(payload)).toMatchObject({
      type: 'report.ready',
      data: { reportId: report?.id, sha256, file: `${path}/file` },
    });
    await pass();
    app.clock.advance(HOUR_MS);
    await pass();
    expect(await reportsOf(id)).toHaveLength(1);
    const next = (await app.admin.get(`${SCHEDULES}/${id}`).expect(200)).body as { nextAt: string };
    expect(next.nextAt).toBe('2027-01-01T05:00:00.000Z');
  });

  it('notifies its recipients when a report fails', async () => {
    const before = [mail.seen.length, web.seen.length];
    const daily = { covers: 'day', cron: '0 3 * * *', timeZone: 'UTC', language: 'fr', deliver: ['mail', 'webhook'] };
    const { body } = await create(app.admin, { customerId, ...daily }).expect(201);
    const { id: scheduleId } = body as { id: string };
    const back = instead(app, () => Promise.reject(new ReportFailure(tooLarge('50,000 rows'))));
    app.clock.advance(DAY_MS);
    await pass();
    await expect.poll(() => [mail.seen.length, web.seen.length]).toEqual(before.map((n) => n + 1));
    back();
    const notice = await app.database.read.manager.findOneByOrFail(NoticeRow, { event: 'report.failed' });
    expect(notice.subject).toMatch(/^Hôpital Saint-Éloi: Échec du rapport – Changements, 1er\sdéc\.\s2026 – /);
    expect(notice.text).toContain('The report would have more than 50,000 rows');
    expect(notice.text).not.toContain('/v1/');
    expect(webhookMessage.parse(JSON.parse(web.seen.at(-1)?.body ?? ''))).toMatchObject({
      type: 'report.failed',
      data: { scheduleId, customerId, finding: { code: 'report_too_large' } },
    });
  });

  it('creates one report after a downtime', async () => {
    const { body } = await create(app.admin, { customerId, covers: 'day', cron: '0 3 * * *', timeZone: 'UTC' }).expect(
      201,
    );
    const { id } = body as { id: string };
    app.clock.advance(5 * DAY_MS);
    await pass();
    expect(await reportsOf(id)).toHaveLength(1);
    await pass();
    expect(await reportsOf(id)).toHaveLength(1);
  });
});

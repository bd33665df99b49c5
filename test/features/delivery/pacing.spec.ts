/** @module-tag thorough */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS, HOUR_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import type { LoopName } from '../../../src/platform/clock/loop-registry.ts';
import { heartbeatOf } from '../../../src/platform/config/heartbeat-config.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startMailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, type TestApp } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { ALLOWED, deliveriesOf, enqueue, enqueueIncident, registerAt, removeReceivers, settled } from './receiver.ts';

const PATIENT = { timeout: 50_000 };

/** On PostgreSQL, two processes share the work. */
onEachDatabasePreferringPostgres('the pace of deliveries', (start) => {
  let app: TestApp;
  let processes: TestApp[];
  let greet: (done: (refusal?: Error) => void) => void;

  const web = forAllTests(startWebServer);
  const watcher = forAllTests(startWebServer);
  const mail = forAllTests(() => startMailServer({ onConnect: (_session, done) => greet(done) }));
  beforeAll(async () => {
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    const heartbeat = heartbeatOf(`http://127.0.0.1:${watcher.port}/check`, HOUR_MS);
    app = await start({ config: { ...ALLOWED, smtp, heartbeat } });
    const { databaseUrl, kekFile } = app.config;
    const config = { ...ALLOWED, smtp, heartbeat, databaseUrl, kekFile };
    processes = databaseUrl === null ? [app] : [app, await startApp({ config, clock: app.clock })];
  });
  beforeEach(() => {
    web.seen.length = 0;
    mail.seen.length = 0;
    web.answer = (response) => void response.writeHead(204).end();
    greet = (done) => done();
  });
  afterEach(() => removeReceivers(app));
  afterAll(async () => {
    for (const one of processes.toReversed()) await one.close();
  });

  const tickAll = (name: LoopName) => Promise.all(processes.map((one) => one.tick(name)));
  /** Advances the clock, and waits for the attempts that this allows. @returns the deliveries, oldest first */
  const after = async (ms: number, path: string) => {
    app.clock.advance(ms);
    let deliveries = await deliveriesOf(app, path);
    for (let before = ''; before !== JSON.stringify(deliveries);) {
      before = JSON.stringify(deliveries);
      await tickAll('deliver-notices');
      const isUnderWay = async (): Promise<boolean> => {
        deliveries = await deliveriesOf(app, path);
        return deliveries.some(({ state, nextAttemptAt }) => state === 'pending' && nextAttemptAt === null);
      };
      await expect.poll(isUnderWay, PATIENT).toBe(false);
    }
    return deliveries.toReversed();
  };
  const addRecipient = async (address: string): Promise<string> =>
    (await app.admin.post('/v1/mail-recipients').send({ address }).expect(201)).headers['location']!;
  const titles = (): string[] => web.seen.map(({ body }) => JSON.parse(body).text);

  it('keeps the rate of a format, and gives the next turn to the most urgent', async () => {
    const path = `/v1/webhooks/${(await registerAt(app, web, { format: 'slack' })).id}`;
    for (let n = 0; n < 8; n += 1) await enqueueIncident(processes[n % processes.length]!, { subject: 'a report' });
    const waiting = (await after(0, path)).filter(({ state }) => state === 'pending');
    expect(web.seen).toHaveLength(5);
    expect(waiting.map(({ nextAttemptAt }) => Date.parse(nextAttemptAt!) - app.clock.now())).toEqual([
      1_000, 1_000, 1_000,
    ]);

    await enqueueIncident(app, { subject: 'a warning', urgency: 50, thread: 'a' });
    await enqueueIncident(app, { subject: 'an error', urgency: 20 });
    await enqueueIncident(app, { subject: 'the warning is now critical', urgency: 0, thread: 'a' });
    for (let second = 0; second < 4; second += 1) await after(SECOND_MS, path);
    expect(titles().slice(5)).toEqual(['a warning', 'the warning is now critical', 'an error', 'a report']);
  });

  it('pauses the whole receiver for a short Retry-After, and counts no attempt', async () => {
    const { id } = await registerAt(app, web);
    const path = `/v1/webhooks/${id}`;
    web.answer = (response) => void response.writeHead(429, { 'retry-after': '1' }).end();
    await enqueue(app);
    await after(0, path);
    for (let n = 0; n < 3; n += 1) await enqueue(app);
    await after(SECOND_MS - 1, path);
    expect(web.seen).toHaveLength(1);
    expect(await after(1, path)).toMatchObject(Array(4).fill({ state: 'pending', attempts: 0 }));
    expect(web.seen).toHaveLength(2);

    web.answer = (response) => void response.writeHead(204).end();
    app.clock.advance(SECOND_MS);
    expect(await settled(app, id)).toMatchObject(Array(4).fill({ state: 'delivered', attempts: 1 }));
  });

  it('gives up on a receiver that is still busy after 24 hours', async () => {
    const path = `/v1/webhooks/${(await registerAt(app, web)).id}`;
    web.answer = (response) => void response.writeHead(429).end();
    await enqueue(app);
    expect(await after(0, path)).toMatchObject([{ state: 'pending' }]);
    expect(await after(DAY_MS, path)).toMatchObject([{ state: 'failed' }]);
  });

  describe('the mail server', () => {
    it('gets three connections from all processes together', async () => {
      const held: (() => void)[] = [];
      greet = (done) => void held.push(done);
      onTestFinished(() => held.splice(0).forEach((done) => done()));
      const paths: string[] = [];
      for (let n = 0; n < 7; n += 1) paths.push(await addRecipient(`noc${n}@msp.example`));
      await enqueueIncident(app);
      await tickAll('deliver-notices');
      const deliveries = await Promise.all(paths.map((path) => deliveriesOf(app, path)));
      expect(deliveries.flat().filter(({ attempts }) => attempts > 0)).toHaveLength(3);
      greet = (done) => done();
      for (const done of held.splice(0)) done();
      await expect.poll(() => mail.seen.length, PATIENT).toBe(7);
    });

    it('is paused for all recipients when it is busy', async () => {
      greet = (done) => done(Object.assign(new Error('too many connections'), { responseCode: 421 }));
      const first = await addRecipient('a@msp.example');
      const second = await addRecipient('b@msp.example');
      await app.admin.post(`${first}/test`).expect(202);
      expect(await after(0, first)).toMatchObject([{ attempts: 0, log: [{ status: 421 }] }]);
      greet = (done) => done();
      await app.admin.post(`${second}/test`).expect(202);
      expect(await after(5 * SECOND_MS - 1, second)).toMatchObject([{ state: 'pending', log: [] }]);
      app.clock.advance(1);
      await tickAll('deliver-notices');
      await expect.poll(() => mail.seen.length, PATIENT).toBe(2);
    });
  });

  it('sends one heartbeat for all workers', async () => {
    await tickAll('send-heartbeat');
    watcher.seen.length = 0;
    for (let beat = 0; beat < 3; beat += 1) {
      app.clock.advance(HOUR_MS);
      await tickAll('send-heartbeat');
    }
    expect(watcher.seen).toHaveLength(3);
  });
});

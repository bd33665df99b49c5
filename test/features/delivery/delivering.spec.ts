import { Webhook } from 'standardwebhooks';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer, type SeenRequest } from '../../unit/platform/webhook/web-server.ts';
import { onEachDatabase } from '../each-database.ts';
import { patch } from '../records/requests.ts';
import { ALLOWED, deliveriesOf, enqueue, registerAt, removeReceivers, type MadeWebhook } from './receiver.ts';
import { WebhookSender } from '../../../src/platform/webhook/webhook-sender.ts';

/** Checks a signature as a receiver would, with the package of the specification's authors. */
const isSignedBy = ({ secret }: Pick<MadeWebhook, 'secret'>, { headers, body }: SeenRequest): boolean => {
  vi.useFakeTimers({ toFake: ['Date'], now: Number(headers['webhook-timestamp']) * 1_000 });
  try {
    new Webhook(secret).verify(body, headers as Record<string, string>);
    return true;
  } catch {
    return false;
  } finally {
    vi.useRealTimers();
  }
};

onEachDatabase('notices for webhooks', (start) => {
  const web = forAllTests(startWebServer);
  const app = forAllTests(() => start({ config: ALLOWED }));
  beforeEach(() => {
    web.seen.length = 0;
    web.answer = (response) => void response.writeHead(204).end();
  });
  afterEach(() => removeReceivers(app));

  const seen = (count: number) => expect.poll(() => web.seen.length).toBe(count);
  const stateOf = async (id: string) => (await deliveriesOf(app, `/v1/webhooks/${id}`)).map(({ state }) => state);
  const becomes = (id: string, ...states: string[]) => expect.poll(() => stateOf(id)).toEqual(states);

  it('arrive signed, in the format of Standard Webhooks', async () => {
    const hook = await registerAt(app, web);
    await enqueue(app, { data: { cluster: 'alpha', n: 1 } });
    await seen(1);
    const [request] = web.seen;
    if (!request) throw new Error('seen');
    expect(JSON.parse(request.body)).toEqual({
      type: 'alert.opened',
      timestamp: '2026-11-22T10:00:00.000Z',
      sequence: 1,
      data: { cluster: 'alpha', n: 1 },
    });
    expect(request.headers['webhook-timestamp']).toBe(String(app.clock.now() / 1_000));
    expect(isSignedBy(hook, request)).toBe(true);
    expect(isSignedBy({ secret: `whsec_${'A'.repeat(43)}=` }, request)).toBe(false);
    await becomes(hook.id, 'delivered');
    const [delivery] = await deliveriesOf(app, `/v1/webhooks/${hook.id}`);
    expect(delivery).toMatchObject({ event: 'alert.opened', sequence: 1, attempts: 1, nextAttemptAt: null });
    expect(delivery?.noticeId).toBe(request.headers['webhook-id']);
    expect(delivery?.log).toEqual([expect.objectContaining({ status: 204, finding: null })]);
  });

  it('are stored in the same transaction as their event', async () => {
    const { id } = await registerAt(app, web);
    const { EnqueueNotice } = await import('../../../src/delivery/enqueue-notice.ts');
    const port = app.umpire.app.get(EnqueueNotice, { strict: false });
    const notice = { customerId: null, occurredAt: app.clock.now(), data: {}, subject: 's', text: 't' };
    const failing = app.database.write(async (tx) => {
      await port.run(tx, { event: 'alert.opened', ...notice });
      throw new Error('the event did not happen');
    });
    await expect(failing).rejects.toThrow('did not happen');
    await enqueue(app, { event: 'alert.resolved' });
    await seen(1);
    expect(await deliveriesOf(app, `/v1/webhooks/${id}`)).toMatchObject([{ event: 'alert.resolved', sequence: 1 }]);
  });

  it('go to the customer’s and the MSP’s webhooks, or only to the MSP’s', async () => {
    const a = await app.customer('A');
    const b = await app.customer('B');
    const ofMsp = await registerAt(app, web, { name: 'all' });
    const ofA = await registerAt(app, web, { customerId: a });
    const ofB = await registerAt(app, web, { customerId: b });
    const chosen = await registerAt(app, web, { events: ['alert.resolved'] });
    await enqueue(app, { customerId: a, data: { of: 'a' } });
    await enqueue(app, { customerId: null, data: { of: 'msp' } });
    await enqueue(app, { customerId: b, event: 'alert.resolved', data: { of: 'b' } });
    await seen(6);
    const counts = await Promise.all([ofMsp, ofA, ofB, chosen].map(async ({ id }) => (await stateOf(id)).length));
    expect(counts).toEqual([3, 1, 1, 1]);
    expect(web.seen.filter((one) => isSignedBy(ofA, one)).map(({ body }) => JSON.parse(body).data)).toEqual([
      { of: 'a' },
    ]);
    expect(web.seen.filter((one) => isSignedBy(ofB, one)).map(({ body }) => JSON.parse(body).data)).toEqual([
      { of: 'b' },
    ]);
  });

  it('are numbered for each receiver', async () => {
    await registerAt(app, web);
    for (let n = 1; n <= 5; n += 1) await enqueue(app, { data: { n } });
    await seen(5);
    const numbers = web.seen.map(({ body }) => JSON.parse(body) as { sequence: number; data: { n: number } });
    expect(numbers.map(({ sequence }) => sequence).toSorted()).toEqual([1, 2, 3, 4, 5]);
    for (const { sequence, data } of numbers) expect(data.n).toBe(sequence);
  });

  it('are retried as the same message with a new timestamp until they are accepted', async () => {
    web.answer = (response) => void response.writeHead(500).end('out of order');
    const hook = await registerAt(app, web);
    await enqueue(app);
    await becomes(hook.id, 'pending');
    await seen(1);
    await expect.poll(async () => (await deliveriesOf(app, `/v1/webhooks/${hook.id}`))[0]?.log.length).toBe(1);
    const [failed] = await deliveriesOf(app, `/v1/webhooks/${hook.id}`);
    expect(failed?.log).toEqual([
      expect.objectContaining({
        status: 500,
        answer: 'out of order',
        finding: expect.objectContaining({ code: 'webhook_answered' }) as object,
      }),
    ]);
    const pause = Date.parse(failed?.nextAttemptAt ?? '') - app.clock.now();
    expect(pause).toBeGreaterThanOrEqual(5 * SECOND_MS);
    expect(pause).toBeLessThanOrEqual(6 * SECOND_MS);
    app.clock.advance(5 * SECOND_MS - 1);
    await app.tick('deliver-notices');
    expect(await deliveriesOf(app, `/v1/webhooks/${hook.id}`)).toEqual([failed]);
    expect(web.seen).toHaveLength(1);
    web.answer = (response) => void response.writeHead(200).end('thanks');
    app.clock.advance(SECOND_MS + 1);
    await app.tick('deliver-notices');
    await becomes(hook.id, 'delivered');
    const [first, second] = web.seen;
    expect(second?.headers['webhook-id']).toBe(first?.headers['webhook-id']);
    expect(second?.body).toBe(first?.body);
    expect(second && isSignedBy(hook, second)).toBe(true);
    expect(Number(second?.headers['webhook-timestamp'])).toBeGreaterThan(Number(first?.headers['webhook-timestamp']));
  });

  it('respect Retry-After', async () => {
    web.answer = (response) => void response.writeHead(503, { 'retry-after': '600' }).end();
    const hook = await registerAt(app, web);
    await enqueue(app);
    await expect.poll(async () => (await deliveriesOf(app, `/v1/webhooks/${hook.id}`))[0]?.log.length).toBe(1);
    const [delivery] = await deliveriesOf(app, `/v1/webhooks/${hook.id}`);
    expect(Date.parse(delivery?.nextAttemptAt ?? '') - app.clock.now()).toBeGreaterThanOrEqual(10 * MINUTE_MS);
  });

  it('are given up after 24 hours, and sent again on request', async () => {
    web.answer = (response) => void response.writeHead(502).end();
    const hook = await registerAt(app, web);
    const path = `/v1/webhooks/${hook.id}`;
    await enqueue(app);
    const begunAt = app.clock.now();
    for (let attempt = 1; (await stateOf(hook.id))[0] === 'pending'; attempt += 1) {
      await expect.poll(async () => (await deliveriesOf(app, path))[0]?.log.length).toBe(attempt);
      const next = (await deliveriesOf(app, path))[0]?.nextAttemptAt;
      if (next) app.clock.advance(Date.parse(next) - app.clock.now());
      await app.tick('deliver-notices');
    }
    const [failed] = await deliveriesOf(app, path);
    expect(failed).toMatchObject({ state: 'failed', nextAttemptAt: null });
    expect(failed?.log.length).toBeGreaterThanOrEqual(10);
    expect(app.clock.now() - begunAt).toBeGreaterThan(18 * HOUR_MS);
    expect(app.clock.now() - begunAt).toBeLessThanOrEqual(DAY_MS);
    web.answer = (response) => void response.writeHead(200).end();
    const again = await app.admin.post(`${path}/deliveries/${failed?.id}/redeliver`).expect(202);
    expect(again.body).toMatchObject({ id: failed?.id });
    await becomes(hook.id, 'delivered');
    expect(web.seen.at(-1)?.headers['webhook-id']).toBe(web.seen[0]?.headers['webhook-id']);
    expect((await deliveriesOf(app, path))[0]?.log).toHaveLength((failed?.log.length ?? 0) + 1);
  });

  it('disable a webhook that answers 410 and cancel its other deliveries', async () => {
    web.answer = (response) => void response.writeHead(503).end();
    const hook = await registerAt(app, web);
    await enqueue(app, { data: { n: 1 } });
    await expect.poll(async () => (await deliveriesOf(app, `/v1/webhooks/${hook.id}`))[0]?.log.length).toBe(1);
    web.answer = (response) => void response.writeHead(410).end();
    await enqueue(app, { data: { n: 2 } });
    await becomes(hook.id, 'failed', 'cancelled');
    const disabled = await app.admin.get(`/v1/webhooks/${hook.id}`).expect(200);
    expect(disabled.body).toMatchObject({ state: 'disabled', disabledBy: { code: 'webhook_gone' }, version: 2 });
    const { body } = await app.admin.get('/v1/audit/events?kind=webhook.disabled').expect(200);
    expect((body as { items: object[] }).items[0]).toMatchObject({
      actor: { kind: 'service' },
      data: { webhookId: hook.id },
    });
    await enqueue(app, { data: { n: 3 } });
    expect(await stateOf(hook.id)).toEqual(['failed', 'cancelled']);
    web.answer = (response) => void response.writeHead(200).end();
    await app.admin.post(`/v1/webhooks/${hook.id}/test`).expect(202);
    await becomes(hook.id, 'delivered', 'failed', 'cancelled');
    const active = await patch(app.admin, `/v1/webhooks/${hook.id}`, { state: 'active' }).expect(200);
    expect(active.body).toMatchObject({ state: 'active', disabledBy: null });
    await enqueue(app, { data: { n: 4 } });
    await becomes(hook.id, 'delivered', 'delivered', 'failed', 'cancelled');
  });

  it('are signed with both secrets during a rotation', async () => {
    const old = await registerAt(app, web);
    const path = `/v1/webhooks/${old.id}`;
    const rotated = await app.admin.post(`${path}/rotate-secret`).send({ overlapHours: 2 }).expect(200);
    const fresh = rotated.body as { secret: string; oldSecretUntil: string };
    expect(fresh.secret).not.toBe(old.secret);
    expect(Date.parse(fresh.oldSecretUntil) - app.clock.now()).toBe(2 * HOUR_MS);
    await app.admin.post(`${path}/test`).expect(202);
    await seen(1);
    expect([old, fresh].map((one) => web.seen[0] && isSignedBy(one, web.seen[0]))).toEqual([true, true]);
    app.clock.advance(2 * HOUR_MS);
    await app.admin.post(`${path}/test`).expect(202);
    await seen(2);
    expect([old, fresh].map((one) => web.seen[1] && isSignedBy(one, web.seen[1]))).toEqual([false, true]);
    const atOnce = (await app.admin.post(`${path}/rotate-secret`).send({ overlapHours: 0 }).expect(200)).body as {
      secret: string;
    };
    await app.admin.post(`${path}/test`).expect(202);
    await seen(3);
    expect([fresh, atOnce].map((one) => web.seen[2] && isSignedBy(one, web.seen[2]))).toEqual([false, true]);
  });

  it('are not delayed by receivers that hang, which get one attempt at a time', async () => {
    // Their attempts never end, so a delivery that waited for one would never arrive.
    const patient = new WebhookSender(HOUR_MS);
    using _ = vi.spyOn(app.umpire.app.get(WebhookSender), 'send').mockImplementation(patient.send.bind(patient));
    const hanging = await startWebServer();
    hanging.answer = () => undefined;
    const asked = { events: ['alert.updated'] };
    const slow = await Promise.all(Array.from({ length: 50 }, () => registerAt(app, hanging, asked)));
    for (let n = 0; n < 2; n += 1) await enqueue(app, { event: 'alert.updated' });
    await expect.poll(() => hanging.seen.length).toBe(50);
    const quick = await registerAt(app, web, { name: 'quick' });
    for (let n = 0; n < 20; n += 1) await enqueue(app, { data: { n } });
    await seen(20);
    expect(hanging.seen).toHaveLength(50);
    await expect.poll(() => stateOf(quick.id)).toEqual(Array(20).fill('delivered'));
    await Promise.all(slow.map(({ id }) => app.admin.delete(`/v1/webhooks/${id}`).set('If-Match', '*').expect(204)));
    await hanging.close();
  });

  const received = () => web.seen.map(({ body }) => (JSON.parse(body) as { data: { of: string } }).data.of);

  it('go to a working receiver eight at a time', async () => {
    const { id } = await registerAt(app, web);
    await enqueue(app);
    await seen(1);
    const waiting: (() => void)[] = [];
    web.answer = (response) => void waiting.push(() => response.writeHead(204).end());
    for (let n = 0; n < 12; n += 1) await enqueue(app);
    await seen(9);
    await app.tick('deliver-notices');
    const deliveries = await deliveriesOf(app, `/v1/webhooks/${id}`);
    expect(deliveries.filter(({ attempts }) => attempts > 0)).toHaveLength(9);
    expect(web.seen).toHaveLength(9);
    web.answer = (response) => void response.writeHead(204).end();
    for (const answer of waiting) answer();
    await seen(13);
  });

  it('are sent in the order of their urgency', async () => {
    const { promise: allAreDown, resolve } = Promise.withResolvers<void>();
    // A receiver that does not answer gets one delivery at a time.
    web.answer = (response) => void allAreDown.then(() => response.destroy());
    await registerAt(app, web);
    await enqueue(app, { data: { of: 'the first' } });
    await seen(1);
    await enqueue(app, { data: { of: 'a report' } });
    for (const urgency of [20, 3, 7]) {
      app.clock.advance(1);
      await enqueue(app, { urgency, data: { of: urgency } });
    }
    resolve();
    await seen(5);
    expect(received()).toEqual(['the first', 3, 7, 20, 'a report']);
  });

  it('of one thread arrive in order, even after a failure, and delay no others', async () => {
    const hook = await registerAt(app, web);
    web.answer = (response) => void response.writeHead(500).end();
    await enqueue(app, { thread: 'a', data: { of: 'a lost' } });
    await expect.poll(async () => (await deliveriesOf(app, `/v1/webhooks/${hook.id}`))[0]?.log.length).toBe(1);
    web.answer = (response) => void response.writeHead(204).end();
    await enqueue(app, { thread: 'b', urgency: 9, data: { of: 'b lost' } });
    await seen(2);
    // A newer delivery triggers the older one long before its retry is due.
    await enqueue(app, { thread: 'a', urgency: 0, event: 'alert.resolved', data: { of: 'a is back' } });
    await seen(4);
    expect(received()).toEqual(['a lost', 'b lost', 'a lost', 'a is back']);
  });

  it('are counted in the metrics', async () => {
    const figures = (await app.nobody.get('/metrics').expect(200)).text;
    expect(figures).toMatch(/umpire_delivery_attempts_total\{channel="webhook",outcome="delivered"\} [1-9]/);
    expect(figures).toMatch(/umpire_delivery_attempts_total\{channel="webhook",outcome="failed"\} [1-9]/);
    expect(figures).toMatch(/umpire_deliveries_ended_total\{channel="webhook",state="failed"\} [1-9]/);
    expect(figures).toMatch(/umpire_deliveries_pending \d+/);
  });

  it('are deleted after 30 days', async () => {
    const hook = await registerAt(app, web);
    await enqueue(app);
    await becomes(hook.id, 'delivered');
    app.clock.advance(30 * DAY_MS - HOUR_MS);
    await enqueue(app);
    await becomes(hook.id, 'delivered', 'delivered');
    app.clock.advance(2 * HOUR_MS);
    await app.tick('deliver-notices');
    await becomes(hook.id, 'delivered');
    const left = await app.database.read.manager.query('SELECT count(*) AS n FROM delivery_attempts');
    const notices = await app.database.read.manager.query('SELECT count(*) AS n FROM notices');
    expect([Number(left[0].n), Number(notices[0].n)]).toEqual([1, 1]);
  });
});

import { afterEach, describe, expect, it } from 'vitest';
import { LOCKED_MS } from '../../../src/access/rules/guesses.ts';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import type { AccessConfig } from '../../../src/platform/config/config.ts';
import { GENEROUS, startApp, type TestApp } from '../app.ts';

let app: TestApp;
afterEach(() => app.close());

const start = async (access: Partial<AccessConfig>): Promise<void> => {
  app = await startApp({ config: { access: { ...GENEROUS, ...access } } });
};

describe('the rate limit of a token', () => {
  it('answers 429 when exhausted, says when to retry, and then recovers', async () => {
    await start({ requestsPerMinute: 6 });
    const { agent } = await app.tokenFor({ scopes: ['read'] });
    for (let left = 5; left >= 0; left -= 1) {
      const answer = await agent.get('/v1/customers').expect(200);
      expect(answer.headers['ratelimit-policy']).toBe('"token";q=6;w=60');
      expect(answer.headers['ratelimit']).toBe(`"token";r=${left};t=${(6 - left) * 10}`);
    }
    const refused = await agent.get('/v1/customers').expect(429);
    expect(refused.body).toMatchObject({ code: 'rate_limited', status: 429 });
    expect(refused.headers['retry-after']).toBe('10');
    expect(refused.headers['content-type']).toMatch(/^application\/problem\+json/);
    app.clock.advance(10 * SECOND_MS);
    await agent.get('/v1/customers').expect(200);
    await agent.get('/v1/customers').expect(429);
  });

  it('applies per token, counts requests refused for their scope, and ignores public routes', async () => {
    await start({ requestsPerMinute: 3 });
    const { agent } = await app.tokenFor({ scopes: ['report'] });
    for (let request = 0; request < 3; request += 1) await agent.get('/v1/customers').expect(403);
    await agent.get('/v1/customers').expect(429);
    await app.admin.get('/v1/customers').expect(200);
    for (let request = 0; request < 10; request += 1) await app.nobody.get('/healthz').expect(200);
  });

  it('cannot be bypassed with an Idempotency-Key, and is not stored as its answer', async () => {
    await start({ requestsPerMinute: 2 });
    const post = () => app.admin.post('/v1/customers').set('Idempotency-Key', 'k').send({ name: 'K' });
    await post().expect(201);
    await post().expect(201);
    await post().expect(429);
    app.clock.advance(MINUTE_MS);
    await post().expect(201);
  });
});

describe('guessing tokens', () => {
  const guess = (number: number, agent = app.nobody) =>
    agent.get('/v1/customers').set('Authorization', `Bearer ump_guess_${number}`);

  it('locks the address, even for a valid token, until the lock expires', async () => {
    await start({ lockAfter: 5 });
    const { token } = await app.tokenFor({ scopes: ['read'] });
    for (let number = 1; number <= 5; number += 1) await guess(number).expect(401);
    const locked = await guess(6).expect(429);
    expect(locked.body).toMatchObject({ code: 'locked_out' });
    expect(locked.headers['retry-after']).toBe(String(LOCKED_MS / SECOND_MS));
    await app.as(token).get('/v1/customers').expect(429);
    app.clock.advance(LOCKED_MS);
    await app.as(token).get('/v1/customers').expect(200);
  });

  it('does not lock out tokens that already worked from that address, which may be a proxy', async () => {
    await start({ lockAfter: 5 });
    const { agent, token } = await app.tokenFor({ scopes: ['read'] });
    await agent.get('/v1/customers').expect(200);
    for (let number = 1; number <= 5; number += 1) await guess(number).expect(401);
    await guess(6).expect(429);
    await app.as(token).get('/v1/customers').expect(200);
    await app.admin.get('/v1/customers').expect(200);
  });

  it('keeps the lock when a previously accepted token is revoked and sent again', async () => {
    await start({ lockAfter: 5 });
    const { id, agent } = await app.tokenFor({ scopes: ['read'] });
    await agent.get('/v1/customers').expect(200);
    for (let number = 1; number <= 5; number += 1) await guess(number).expect(401);
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
    await agent.get('/v1/customers').expect(401);
    await guess(6).expect(429);
  });

  it('does not include a script that sends one outdated token for hours', async () => {
    await start({ lockAfter: 5 });
    for (let attempt = 0; attempt < 20; attempt += 1) await guess(1).expect(401);
  });

  it('is counted only by the address in front of the trusted proxies', async () => {
    await start({ lockAfter: 3, trustProxy: ['127.0.0.0/8'] });
    const from = (address: string, number: number) => guess(number).set('X-Forwarded-For', address);
    for (let number = 1; number <= 3; number += 1) await from('198.51.100.7', number).expect(401);
    await from('198.51.100.7', 4).expect(429);
    await from('198.51.100.8', 5).expect(401);
    // IPv6 is counted per /64, the network of one subscriber.
    for (let number = 11; number <= 13; number += 1) await from(`2001:db8:1:2::${number}`, number).expect(401);
    await from('2001:db8:1:2:ffff::1', 14).expect(429);
    await from('2001:db8:1:3::1', 15).expect(401);
    const made = await app.admin.post('/v1/customers').set('X-Forwarded-For', '198.51.100.9').send({ name: 'F' });
    const { id } = made.body as { id: string };
    const events = await app.admin.get(`/v1/audit/events?customerId=${id}`);
    expect(events.body).toMatchObject({ items: [{ actor: { remoteAddress: '198.51.100.9' } }] });
  });
});

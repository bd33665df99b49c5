/** @module-tag thorough */
import http from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { AuditCheckpoints } from '../../../src/audit/checkpoints.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { fillLog } from './filled-log.ts';

onEachDatabase('a long-running export of the audit log', (start) => {
  let asked = 0;
  const app = forAllTests(start);
  beforeAll(async () => {
    await fillLog(app, [null], [600]);
    const audit = app.umpire.app.get(AuditStore);
    const checkpoints = app.umpire.app.get(AuditCheckpoints);
    const between = audit.between.bind(audit);
    const current = checkpoints.current.bind(checkpoints);
    // Simulates five million events by repeating the first ones.
    vi.spyOn(audit, 'between').mockImplementation((session, _, __, limit) => {
      asked += 1;
      return between(session, { kind: 'all' }, { from: 0, to: limit }, limit);
    });
    vi.spyOn(checkpoints, 'current').mockImplementation(async () => ({ ...(await current()), size: 5_000_000 }));
  });

  const open: http.ClientRequest[] = [];
  afterEach(async () => {
    for (const request of open.splice(0)) request.destroy();
    await settled();
  });

  const begun = async (token: string): Promise<http.IncomingMessage> => {
    const request = http.get(`${app.url}/v1/audit/export?format=csv`, {
      headers: { authorization: `Bearer ${token}` },
    });
    open.push(request);
    request.on('error', () => undefined);
    const response = await new Promise<http.IncomingMessage>((resolve) => request.on('response', resolve));
    return response.on('error', () => undefined);
  };
  const settled = async (): Promise<number> => {
    for (let last = -1; last !== asked;) {
      last = asked;
      await wait(300);
    }
    return asked;
  };

  it('waits for a slow reader, and ends when the reader disconnects', async () => {
    const response = await begun(ADMIN_TOKEN);
    // The client does not read, so of 10,000 pages only what fits the socket buffers is fetched.
    const unread = await settled();
    expect(unread).toBeLessThan(500);
    for (let chunks = 0; chunks < 200; chunks += 1) await new Promise((resolve) => response.once('data', resolve));
    response.pause();
    expect(await settled()).toBeGreaterThan(unread);
    response.destroy();
    expect(await settled()).toBeLessThan(2_000);
    expect(app.logged()).not.toContain('an export of the audit log');
  });

  it('ends when the token does', async () => {
    const { id, token, etag } = await app.tokenFor({ scopes: ['read'] });
    const response = await begun(token);
    const closed = new Promise((resolve) => response.once('close', resolve));
    response.resume();
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(204);
    await closed;
    expect(response.complete).toBe(false);
    expect(app.logged()).not.toContain('an export of the audit log');
  });

  it('is limited to four at once per customer, and does not block other customers', async () => {
    const mine = await app.customer('Mine');
    const other = await app.customer('Other');
    const first = await app.tokenFor({ scopes: ['read'], customerId: mine });
    const second = await app.tokenFor({ scopes: ['read'], customerId: mine });
    const running = [first, second, first, second];
    for (const { token } of running) expect((await begun(token)).statusCode).toBe(200);
    const refused = await first.agent.get('/v1/audit/export').expect(429);
    expect(refused.body).toMatchObject({ code: 'too_many_exports' });
    expect(refused.headers['retry-after']).toBe('30');
    const { token } = await app.tokenFor({ scopes: ['read'], customerId: other });
    expect((await begun(token)).statusCode).toBe(200);
    open.shift()?.destroy();
    await expect.poll(async () => (await begun(first.token)).statusCode).toBe(200);
  });
});

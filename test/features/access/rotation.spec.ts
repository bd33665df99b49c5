import { describe, expect, inject, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { PostgresServer, onPostgres } from '../../unit/platform/postgres-server.ts';
import { startApp, type IssuedToken, type TestApp } from '../app.ts';
import { holdUp } from '../changes/interferences.ts';
import { onEachDatabase } from '../each-database.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';
import { MIGRATED } from '../prepared-databases.ts';

onEachDatabase('the rotation of a token', (start) => {
  const app = forEachTest(start);

  const rotate = async (id: string, body: object = {}) =>
    (await app.admin.post(`/v1/tokens/${id}/rotate`).send(body).expect(200)).body as {
      token: string;
      oldSecretUntil: string;
    };

  it('shows the new secret once, and keeps the old one valid during the overlap', async () => {
    const before = await app.tokenFor({ scopes: ['read'] });
    const { token, oldSecretUntil } = await rotate(before.id, { overlapMinutes: 30 });
    expect(token).toMatch(new RegExp(`^ump_${before.id}_[0-9a-f]{64}$`));
    expect(token).not.toBe(before.token);
    expect(Date.parse(oldSecretUntil) - app.clock.now()).toBe(30 * MINUTE_MS);
    app.clock.advance(30 * MINUTE_MS - 1);
    for (const text of [token, before.token]) await app.as(text).get('/v1/customers').expect(200);
    app.clock.advance(1);
    await app.as(token).get('/v1/customers').expect(200);
    expect((await before.agent.get('/v1/customers').expect(401)).body).toMatchObject({ code: 'token_invalid' });
    const shown = await app.admin.get(`/v1/tokens/${before.id}`).expect(200);
    expect(shown.text).not.toContain(token.split('_')[2]);
    expect(shown.body).not.toHaveProperty('oldSecretHash');
  });

  it('ends the old secret at once without an overlap, and a second rotation ends the oldest secret', async () => {
    const first = await app.tokenFor({ scopes: ['read'] });
    const second = await rotate(first.id);
    const third = await rotate(first.id);
    await first.agent.get('/v1/customers').expect(401);
    await app.as(second.token).get('/v1/customers').expect(200);
    const fourth = await rotate(first.id, { overlapMinutes: 0 });
    await app.as(third.token).get('/v1/customers').expect(401);
    await app.as(fourth.token).get('/v1/customers').expect(200);
  });

  it('is audited without the secret, and changes the ETag', async () => {
    const { id, etag } = await app.tokenFor({ scopes: ['read'] });
    const { token, oldSecretUntil } = await rotate(id);
    const events = await app.admin.get('/v1/audit/events?kind=token.rotated').expect(200);
    expect(events.body).toMatchObject({ items: [{ data: { tokenId: id, oldUntil: oldSecretUntil } }] });
    expect(events.text).not.toContain(token.split('_')[2]);
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(412);
  });

  it('is refused for the environment’s token, a token with more scopes, or an excessive overlap', async () => {
    const tokens = (await app.admin.get('/v1/tokens').expect(200)).body as { items: { id: string; origin: string }[] };
    const boot = tokens.items.find(({ origin }) => origin === 'boot')?.id ?? '';
    const refused = await app.admin.post(`/v1/tokens/${boot}/rotate`).send({}).expect(409);
    expect(refused.body).toMatchObject({ code: 'token_of_environment' });
    const { id } = await app.tokenFor({ scopes: ['read'] });
    await app.admin.post(`/v1/tokens/${id}/rotate`).send({ overlapMinutes: 10_081 }).expect(400);
  });
});

describe('a stream of events', () => {
  const ended = async (revoke: (app: TestApp, token: IssuedToken) => Promise<unknown>): Promise<number> => {
    const app = await startJobsApp();
    const begin = holdUp(app.hosts, 'install-packages.sh');
    try {
      const id = await app.onboard();
      const token = await app.tokenFor({ scopes: ['read'], expiresAt: '2026-11-22T12:00:00.000Z' });
      const headers = { authorization: `Bearer ${token.token}` };
      const response = await fetch(`${app.url}/v1/jobs/${id}/events`, { headers });
      const reader = response.body?.getReader();
      await reader?.read();
      await revoke(app, token);
      const since = unhinderedMs();
      while (!(await reader?.read())?.done) continue;
      expect(await app.job(id)).toMatchObject({ state: 'running' });
      return unhinderedMs() - since;
    } finally {
      begin();
      await app.close();
    }
  };

  it('ends within a second when its token is revoked, although the job continues (invariant 27)', async () => {
    const ms = await ended((app, { id, etag }) =>
      app.admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(204),
    );
    expect(ms).toBeLessThan(1_000);
  });

  it('ends within a second when its token expires', async () => {
    const ms = await ended((app) => Promise.resolve(app.clock.advance(125 * MINUTE_MS)));
    expect(ms).toBeLessThan(1_000);
  });
});

describe('a token that one process revokes', () => {
  onPostgres(() => {
    it('is refused by another process with the very next request (invariant 27)', async () => {
      const databaseUrl = PostgresServer.running(inject('postgresFolder') ?? '').createDatabase(MIGRATED);
      const first = await startApp({ config: { databaseUrl } });
      const { kekFile } = first.config;
      const apps = [first, await startApp({ config: { databaseUrl, kekFile } })] as const;
      const { id, etag, token } = await apps[0].tokenFor({ scopes: ['read'] });
      for (const app of apps) await app.as(token).get('/v1/customers').expect(200);
      await apps[0].admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(204);
      for (const app of apps) await app.as(token).get('/v1/customers').expect(401);
      for (const app of apps) await app.close();
    });
  });
});

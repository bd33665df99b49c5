import { describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { GENEROUS, startApp, TestClock, type TestApp } from '../app.ts';
import { readJson } from '../reports/reports-app.ts';
import { TestIssuer } from './issuer.ts';

interface Event {
  readonly customerId: string | null;
  readonly data: Readonly<Record<string, unknown>>;
}

const started = async (config: object = {}, clock = new TestClock()): Promise<TestApp> => {
  const app = await startApp({ clock, config: { access: { ...GENEROUS, trustProxy: ['127.0.0.1/32'] }, ...config } });
  onTestFinished(() => app.close());
  return app;
};
const eventsOf = async ({ admin }: TestApp, kind: string): Promise<Event[]> =>
  (await admin.get(`/v1/audit/events?kind=request.${kind}&limit=500`).expect(200)).body.items.toReversed();
const countedIn = async (app: TestApp): Promise<number> =>
  (await eventsOf(app, 'refusals-counted')).reduce((sum, { data }) => sum + Number(data['count']), 0);
const reportOf = (app: TestApp, customerId?: string) => {
  app.clock.advance(MINUTE_MS);
  const now = app.clock.now();
  return readJson(app.admin, { kind: 'access', customerId, from: iso(plus(now, -DAY_MS)), to: iso(now) });
};
/** The address is only a header, which the service takes from its trusted proxy. */
const withWrongToken = (app: TestApp, token: string, address: string) =>
  app.as(token).get('/v1/clusters').set('X-Forwarded-For', address);

describe('a refused request (invariant 54)', () => {
  it('is in the log and the report with its token, route and address, and without a secret', async () => {
    const app = await started();
    const [ours, theirs] = [await app.customer('Ours'), await app.customer('Theirs')];
    const token = async (name: string, more: object = {}): Promise<string> =>
      (
        await app.admin
          .post('/v1/tokens')
          .send({ name, scopes: ['read'], ...more })
          .expect(201)
      ).body.token;
    const secrets = [
      await token('viewer'),
      await token('our portal', { customerId: ours, expiresAt: iso(plus(app.clock.now(), MINUTE_MS)) }),
      await token('their portal', { customerId: theirs, scopes: ['admin'] }),
      'a-mistyped-secret',
    ] as const;
    app.clock.advance(2 * MINUTE_MS);
    await app.as(secrets[0]).delete(`/v1/customers/${theirs}?secret=${secrets[3]}`).expect(403);
    await app.as(secrets[1]).get('/v1/clusters').expect(401);
    await app.as(secrets[2]).post('/v1/customers').send({ name: 'New' }).expect(403);
    await withWrongToken(app, secrets[3], '192.0.2.7').expect(401);
    await app.admin.get('/v1/customers/none').expect(400);

    const events = await eventsOf(app, 'refused');
    const viewer = { name: 'viewer', route: 'DELETE /v1/customers/{id}', address: '127.0.0.1', code: 'missing_scope' };
    expect(events).toMatchObject([
      { customerId: null, data: viewer },
      { customerId: ours, data: { name: 'our portal', code: 'token_expired' } },
      { customerId: theirs, data: { name: 'their portal', code: 'forbidden' } },
      { customerId: null, data: { name: null, address: '192.0.2.7', code: 'token_invalid' } },
    ]);
    for (const secret of secrets) expect(JSON.stringify(events)).not.toContain(secret);
    expect((await reportOf(app)).tables['refusals']).toHaveLength(4);
    const { tables, summary } = await reportOf(app, ours);
    // An unknown sender may belong to another customer, so its address is not for this one.
    expect(tables['refusals']).toMatchObject([
      { token: 'viewer', route: viewer.route, address: '127.0.0.1', reason: 'missing_scope', count: 1 },
      { token: 'our portal', reason: 'token_expired' },
      { token: null, address: null, reason: 'token_invalid' },
    ]);
    expect(summary).toMatchObject({ refusals: 3, actingTokens: 1 });
    expect(JSON.stringify(tables)).not.toMatch(new RegExp(`their|${theirs}|192\\.0\\.2`));
  });

  it('names a revoked token, in the report of its customer alone', async () => {
    const app = await started();
    const [ours, theirs] = [await app.customer('Ours'), await app.customer('Theirs')];
    const { id, agent } = await app.tokenFor({ name: 'leaver', scopes: ['read'], customerId: ours });
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
    const { text } = await agent.get('/v1/clusters').expect(401);
    expect(text).not.toContain('leaver');
    expect((await reportOf(app, ours)).tables['refusals']).toMatchObject([
      { token: 'leaver', reason: 'token_invalid' },
    ]);
    expect((await reportOf(app, theirs)).tables['refusals']).toEqual([]);
  });

  it('names a person without rights, and includes failed sign-ins', async () => {
    const clock = new TestClock();
    const issuer = await TestIssuer.start(clock);
    onTestFinished(() => issuer.close());
    const app = await started({ oidc: issuer.config([{ group: 'noc', scopes: ['read'], customerId: null }]) }, clock);
    await app
      .as(await issuer.token('eve', ['sales']))
      .get('/v1/clusters')
      .expect(403);
    await app
      .as(await issuer.token('anna', ['noc']))
      .post('/v1/customers')
      .expect(403);
    await app.nobody.get('/session/callback?code=a-code&state=old').expect(302);
    // This is how the dashboard asks whether anybody is signed in.
    await app.nobody.get('/v1/me').expect(401);
    expect((await eventsOf(app, 'refused')).map(({ data }) => data)).toMatchObject([
      { name: 'eve', code: 'oidc_no_group' },
      { name: 'anna', code: 'missing_scope' },
      { route: 'GET /session/callback', code: 'sign_in_expired' },
    ]);
    expect(JSON.stringify((await reportOf(app, await app.customer('Ours'))).tables)).not.toContain('"eve"');
  });

  it('is only counted beyond a limit, whatever the addresses and tokens, and leaves room for known tokens', async () => {
    const app = await started();
    for (let index = 0; index < 150; index += 1)
      await withWrongToken(app, `wrong-${index}`, `192.0.2.${index}`).expect(401);
    const { agent } = await app.tokenFor({ scopes: ['read'] });
    for (let index = 0; index < 5; index += 1) await agent.post('/v1/customers').expect(403);
    const events = await eventsOf(app, 'refused');
    expect(events).toHaveLength(31);
    expect(events.at(-1)).toMatchObject({ data: { name: 'of a test' } });
    expect(await countedIn(app)).toBe(100);

    await app.tick('count-refusals');
    expect(await eventsOf(app, 'refusals-counted')).toHaveLength(4);
    expect(await countedIn(app)).toBe(124);
    expect((await reportOf(app)).summary).toMatchObject({ refusals: 155, unlistedRefusals: 124 });
    await withWrongToken(app, 'wrong-again', '192.0.2.1').expect(401);
    expect(await eventsOf(app, 'refused')).toHaveLength(32);
  });
});

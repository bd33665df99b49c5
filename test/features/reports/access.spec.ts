import { afterAll, beforeAll, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, iso, plus, type Instant } from '../../../src/kernel/time.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { TestIssuer } from '../access/issuer.ts';
import { TestClock, type Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { created, eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { readJson, type JsonReport } from './reports-app.ts';

onEachDatabase('an access report', (start) => {
  let app: JobsApp;
  let issuer: TestIssuer;
  let begun: Instant;
  let onboarding: string;
  beforeAll(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    const oidc = issuer.config([{ group: 'noc', scopes: ['admin'], customerId: null }]);
    app = await startJobsApp({ start, app: { clock, config: { oidc } } });
    begun = clock.now();
  });
  afterAll(async () => {
    await app.close();
    await issuer.close();
  });

  const read = (agent: Agent = app.admin): Promise<JsonReport> => {
    app.clock.advance(1_000);
    return readJson(agent, { kind: 'access', from: iso(begun), to: iso(app.clock.now()) });
  };
  const revoke = ({ id, etag }: { readonly id: string; readonly etag: string }) =>
    app.admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(204);

  it('includes deleted tokens with their scopes', async () => {
    const insider = await app.tokenFor({ scopes: ['admin'] });
    await insider.agent.post('/v1/customers').send({ name: 'A back door' }).expect(201);
    await revoke(insider);
    await revoke(await app.tokenFor({ scopes: ['read'] }));
    const { tables } = await read();
    const deleted = tables['tokens']?.filter(({ token }) => token === 'of a test (deleted)');
    expect(deleted).toMatchObject([
      { scopes: 'admin', actions: 1, owner: 'the MSP' },
      { scopes: 'read', actions: 0 },
    ]);
    const changes = await readJson(app.admin, { kind: 'changes', from: iso(begun), to: iso(app.clock.now()) });
    expect(changes.tables['configuration']).toContainEqual(
      expect.objectContaining({ about: 'A back door', by: 'of a test (deleted)' }),
    );
  });

  it('names people as their identity provider does', async () => {
    const anna = app.as(await issuer.token('anna', ['noc']));
    await anna.post('/v1/customers').send({ name: 'By a person' }).expect(201);
    onboarding = await created(anna, '/v1/jobs', { kind: 'onboard', clusterId: app.clusterId }, 202);
    await app.ended(onboarding);
    const { tables } = await read();
    expect(tables['tokens']).toContainEqual(
      expect.objectContaining({ token: 'anna', owner: issuer.url, actions: 2, addresses: '127.0.0.1' }),
    );
    expect(tables['jobs']).toMatchObject([{ askedBy: `anna (${issuer.url})` }]);
  });

  it('shows who approved a job or its campaign, even to the customer', async () => {
    const customer = app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*');
    await customer.send({ requiresApproval: true }).expect(200);
    const ben = app.as(await issuer.token('ben', ['noc']));
    const approved = async (path: string, body: object): Promise<string> => {
      const id = await created(app.admin, path, body);
      await ben.post(`/v1/approvals/${id}/approve`).expect(200);
      return id;
    };
    await approved('/v1/campaigns', { kind: 'rotation', reason: 'new keys', selector: { everything: true } });
    const rotated = async () => (await app.admin.get('/v1/jobs?kind=rotate&state=done').expect(200)).body.items.length;
    await eventually(rotated, (count) => count === 1);
    await app.ended(await approved('/v1/jobs', { kind: 'offboard', clusterId: app.clusterId }));
    const { agent } = await app.tokenFor({ scopes: ['report'], customerId: app.customerId });
    const approvedBy = `ben (${issuer.url})`;
    for (const reader of [app.admin, agent])
      expect((await read(reader)).tables['jobs']).toMatchObject([
        { kind: 'onboard', approvedBy: null },
        { kind: 'rotate', approvedBy },
        { kind: 'offboard', approvedBy },
      ]);
  });

  it('counts the same people as the report on changes, which names who asked for the change of a job', async () => {
    const { id, agent } = await app.tokenFor({ name: 'for all', scopes: ['admin'] });
    await agent.get('/v1/customers').expect(200);
    app.clock.advance(1_000);
    await agent
      .post('/v1/tokens')
      .send({ name: 'another', scopes: ['read'] })
      .expect(201);
    const lastUsedAt = iso(app.clock.now());
    app.clock.advance(1_000);
    const asked = { customerId: app.customerId, from: iso(begun), to: iso(app.clock.now()) };
    const changes = await readJson(app.admin, { kind: 'changes', ...asked });
    const access = await readJson(app.admin, { kind: 'access', ...asked });
    expect(access.summary['actingTokens']).toBe(changes.summary['people']);
    expect(access.tables['tokens']).toContainEqual(expect.objectContaining({ tokenId: id, actions: 1, lastUsedAt }));
    const rows = changes.tables['configuration'] ?? [];
    expect(rows.find(({ what }) => what === 'cluster.onboarded')).toMatchObject({
      by: 'Umpire itself',
      values: expect.stringContaining(`askedBy: anna (${issuer.url})`),
    });
    expect(rows.filter(({ what, about }) => what === 'job.requested' && about === '')).toEqual([]);
  });

  it('has all logins, including those of older jobs and deleted clusters', async () => {
    const { body: credential } = await app.admin.get(`/v1/ssh-credentials/${app.credentialId}`).expect(200);
    const { fingerprint } = credential as { fingerprint: string };
    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
    await app.database.write(async (tx) => {
      await tx.manager.update(Job, { id: onboarding }, { createdAt: plus(begun, -DAY_MS) });
    });
    const { tables } = await read();
    const sessions = tables['sessions'] ?? [];
    expect(new Set(sessions.map(({ kind }) => kind))).toEqual(new Set(['onboard', 'rotate', 'offboard']));
    for (const session of sessions) expect(session).toMatchObject({ user: 'root', credential: fingerprint });
  });

  it('shows a customer the MSP’s credentials that its jobs used', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read', 'report'], customerId: app.customerId });
    const { body } = await agent.get(`/v1/jobs/${onboarding}/evidence`).expect(200);
    const { commands } = body as { commands: { login: { user: string; credential: string } }[] };
    const proven = new Set(commands.map(({ login }) => `${login.user} ${login.credential}`));
    expect([...proven]).toEqual([expect.stringMatching(/^root SHA256:/)]);
    const sessions = (await read(agent)).tables['sessions'] ?? [];
    expect(new Set(sessions.map(({ user, credential }) => `${String(user)} ${String(credential)}`))).toEqual(proven);
  });

  it('has no sessions outside the period', async () => {
    begun = plus(app.clock.now(), HOUR_MS);
    app.clock.advance(2 * HOUR_MS);
    expect((await read()).tables['sessions']).toEqual([]);
  });
});

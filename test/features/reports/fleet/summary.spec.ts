import { afterEach, beforeEach, expect, it } from 'vitest';
import { Cluster } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { Job } from '../../../../src/changes/engine/records/job.entity.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { anyError } from '../../../unit/any-finding.ts';
import { addressOf } from '../../fake-cluster.ts';
import { onEachDatabase } from '../../each-database.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { putInstanceState, putState, takeForOnboarded } from '../../vote-rows.ts';

onEachDatabase('the fleet summary', (start) => {
  let app: JobsApp;
  /** By name. `c1` belongs to the customer, `a` to `d` to another one. */
  let whose: Record<string, { clusterId: string; customerId: string }>;

  beforeEach(async () => {
    app = await startJobsApp({ start });
    const customerId = await app.customer('Another');
    whose = { c1: { clusterId: app.clusterId, customerId: app.customerId } };
    for (const [index, name] of ['a', 'b', 'c', 'd'].entries()) {
      const clusterId = await created(app.admin, '/v1/clusters', {
        customerId,
        arbiterId: app.arbiterId,
        name,
        kind: 'corosync',
        nodes: [1, 2].map((id) => ({
          address: addressOf(10 * (index + 1) + id),
          credentialId: app.credentialId,
          hostKeyFingerprint: FINGERPRINT,
        })),
      });
      whose[name] = { clusterId, customerId };
    }
    for (const { clusterId } of Object.values(whose)) await takeForOnboarded(app, clusterId);
  });
  afterEach(() => app.close());

  const state = (
    name: string,
    ...rest: Parameters<typeof putState> extends [unknown, unknown, ...infer R] ? R : never
  ) => putState(app, whose[name] ?? expect.fail(name), ...rest);
  const summary = async (agent = app.admin) => (await agent.get('/v1/fleet/summary').expect(200)).body;

  it('counts every onboarded cluster once, and unchecked ones as unknown', async () => {
    await state('c1', 'ok');
    await state('a', 'at-risk', { presence: 'absent' });
    await state('b', 'at-risk');
    await state('c', 'lost');
    expect((await summary()).clusters).toEqual({
      onboarded: 5,
      withoutVote: 0,
      announced: 0,
      inMaintenance: 0,
      byState: { ok: 1, 'at-risk': 2, lost: 1, unknown: 1 },
      byPresence: { present: 1, degraded: 1, absent: 2, unknown: 1 },
    });
  });

  it('counts states without recent reports as unknown (invariant 21)', async () => {
    await state('c1', 'ok');
    await state('a', 'ok', { freshUntil: null });
    app.clock.advance(HOUR_MS);
    await state('b', 'ok');
    expect((await summary()).clusters.byState).toEqual({ ok: 1, 'at-risk': 0, lost: 0, unknown: 4 });
  });

  it('ignores the last state of off-boarded clusters', async () => {
    const { clusterId } = whose['a'] ?? expect.fail();
    for (const name of ['a', 'b', 'c', 'd']) await state(name, 'ok');
    await app.database.write((tx) => tx.manager.update(Cluster, { id: clusterId }, { state: 'registered' }));
    expect((await summary()).clusters).toMatchObject({ onboarded: 4, byState: { ok: 3, 'at-risk': 0, unknown: 1 } });
    await state('a', 'lost');
    expect(await summary()).toMatchObject({
      clusters: { onboarded: 4, withoutVote: 1, byState: { ok: 3, lost: 0, unknown: 1 } },
      worst: [{ name: 'c1', state: 'unknown' }],
    });
  });

  it('lists the most urgent clusters first', async () => {
    const since = app.clock.now();
    await state('c1', 'ok');
    await state('a', 'at-risk', { findings: [anyError('vote_not_cast', 'a', 'No.')], since: plus(since, -1) });
    await state('b', 'lost', { findings: [anyError('quorum_lost', 'b', 'No.')], lossesWithArbiter: null });
    await state('c', 'at-risk', { presence: 'absent' });
    const { worst } = await summary();
    expect(worst.map(({ name }: { name: string }) => name)).toEqual(['b', 'c', 'd', 'a']);
    expect(worst[0]).toMatchObject({
      ...whose['b'],
      state: 'lost',
      presence: 'absent',
      since: iso(since),
      findings: [{ code: 'quorum_lost' }],
      lossesSurvived: { withArbiter: null, withoutArbiter: 0 },
    });
    expect(worst[2]).toMatchObject({ state: 'unknown', presence: 'unknown', since: null, findings: [] });
  });

  it('says when reports stopped, without outdated reasons', async () => {
    const freshUntil = plus(app.clock.now(), 60_000);
    await state('c1', 'at-risk', { findings: [anyError('vote_not_cast', 'a', 'No.')] });
    app.clock.advance(HOUR_MS);
    const { worst } = await summary();
    expect(worst.find(({ name }: { name: string }) => name === 'c1')).toMatchObject({
      state: 'unknown',
      since: iso(freshUntil),
      findings: [],
      lossesSurvived: { withArbiter: null, withoutArbiter: null },
    });
  });

  it('lists each active qnetd instance with its state', async () => {
    const { body } = await app.admin.get(`/v1/arbiters/${app.arbiterId}`).expect(200);
    const instance = { instanceId: body.instances[0].id as string, arbiterId: app.arbiterId };
    expect((await summary()).arbiters).toMatchObject({ byState: { unknown: 1 }, notOk: [{ state: 'unknown' }] });
    await putInstanceState(app, instance, 'ok');
    expect((await summary()).arbiters).toEqual({
      byState: { ok: 1, degraded: 0, unreachable: 0, unknown: 0 },
      notOk: [],
      outdated: [],
    });
    await putInstanceState(app, instance, 'unreachable', { findings: [anyError('ssh_unreachable', 'north', 'No.')] });
    expect((await summary()).arbiters.notOk).toMatchObject([
      { ...instance, arbiter: 'north', state: 'unreachable', findings: [{ code: 'ssh_unreachable' }] },
    ]);
  });

  it('shows a qnetd instance without recent checks as unknown (invariant 21)', async () => {
    const { body } = await app.admin.get(`/v1/arbiters/${app.arbiterId}`).expect(200);
    await putInstanceState(app, { instanceId: body.instances[0].id, arbiterId: app.arbiterId }, 'ok');
    const since = iso(app.clock.now());
    app.clock.advance(30_000);
    expect((await summary()).arbiters.byState).toMatchObject({ ok: 1 });
    app.clock.advance(1_000);
    expect((await summary()).arbiters).toEqual({
      byState: { ok: 0, degraded: 0, unreachable: 0, unknown: 1 },
      outdated: [],
      notOk: [expect.objectContaining({ state: 'unknown', since, clients: null, findings: [] })],
    });
  });

  it('counts unfinished and frozen jobs', async () => {
    const job = (state: Job['state'], customerId: string | null) => ({
      id: randomUUIDv7(),
      kind: 'verify',
      customerId,
      clusterId: null,
      arbiterId: app.arbiterId,
      instanceId: null,
      askedBy: null,
      options: {},
      state,
      direction: 'forward' as const,
      plan: {} as Job['plan'],
      finding: null,
      cancelRequested: false,
      version: 1,
      createdAt: app.clock.now(),
      plannedAt: app.clock.now(),
      startedAt: null,
      endedAt: null,
    });
    const jobs = [job('frozen', null), job('frozen', app.customerId), job('done', null)];
    await app.database.write((tx) => insertRows(tx, Job, ...jobs));
    expect((await summary()).jobs).toEqual({ queued: 0, running: 0, frozen: 2 });
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    expect((await summary(agent)).jobs).toEqual({ queued: 0, running: 0, frozen: 1 });
  });

  it('shows customers only their own clusters', async () => {
    await state('c1', 'lost');
    await state('a', 'lost');
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const shown = await summary(agent);
    expect(shown).toMatchObject({ clusters: { onboarded: 1, byState: { lost: 1 } }, arbiters: null });
    expect(shown.worst).toMatchObject([{ name: 'c1' }]);
  });
});

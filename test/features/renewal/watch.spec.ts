import { expect, it } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import type { Transaction } from '../../../src/platform/database/database.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { FlightsStore } from '../../../src/campaigns/flights.store.ts';
import { RequestRotation } from '../../../src/renewal/request-rotation.ts';
import { Renewal } from '../../../src/renewal/renewal.entity.ts';
import { RenewalsStore } from '../../../src/renewal/renewals.store.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { onEachDatabase } from '../each-database.ts';
import { created, eventually } from '../changes/jobs-app.ts';
import { epoch, startRenewalApp } from './renewal-app.ts';

const DEGRADED = anyError('membership_differs', 'c1', 'A node is away.');

onEachDatabase('automatic renewal', (start) => {
  const app = forEachTest(() => startRenewalApp(start));

  /** Shortly after the cluster's certificates become due. */
  const untilDue = async () => {
    await app.pass();
    const { dueAt } = await app.renewal();
    app.clock.advance(epoch(dueAt) - app.clock.now() + MINUTE_MS);
  };
  /** Until this hour of the next day, in UTC. */
  const untilHour = (hour: number) => app.clock.advance(DAY_MS - (app.clock.now() % DAY_MS) + hour * HOUR_MS);
  const asked = async () => (await app.jobs()).length;
  const settled = () =>
    eventually(
      () => app.jobs(),
      (jobs) => jobs.every(({ state }) => state === 'done'),
    );

  it('does nothing while the certificates are new, and shows when they will be due', { tags: 'thorough' }, async () => {
    await app.pass();
    const renewal = await app.renewal();
    expect(renewal).toMatchObject({
      state: 'resting',
      reason: 'renewal_due',
      serials: [],
      waitsFor: null,
      failures: 0,
    });
    const life = 365 * DAY_MS;
    const due = epoch(renewal.dueAt) - app.clock.now();
    expect(due).toBeGreaterThan(life * 0.56);
    expect(due).toBeLessThan(life * 0.667);
    expect(await asked()).toBe(0);
  });

  it('requests one rotation, and logs the reason (invariant 17)', async () => {
    await untilDue();
    await app.pass();
    await app.pass();
    await settled();
    await app.pass();
    const [job, ...others] = await app.jobs();
    expect(others).toEqual([]);
    expect(job).toMatchObject({ clusterId: app.clusterId, state: 'done', options: {} });
    const { body } = await app.admin.get('/v1/audit/events?kind=rotation.asked').expect(200);
    expect(body.items).toMatchObject([
      {
        actor: { kind: 'service' },
        customerId: app.customerId,
        data: { jobId: job?.id, subjectId: app.clusterId, reason: 'renewal_due', because: 'no_schedule' },
      },
    ]);
    await app.pass();
    const after = await app.renewal();
    expect(after.state).toBe('resting');
    expect(epoch(after.dueAt)).toBeGreaterThan(plus(app.clock.now(), 100 * DAY_MS));
  });

  it('detects a revoked certificate or a retiring CA within one pass', async () => {
    app.holdVote();
    await app.pass();
    app.rotations = DEGRADED;
    app.clock.advance(MINUTE_MS);
    await app.changeAuthority({ retiringAt: app.clock.now() });
    await app.pass();
    expect(await app.renewal()).toMatchObject({ reason: 'ca_retiring' });
    // Renewals that affect all clusters at once are spread over a day.
    app.clock.advance(DAY_MS);
    await app.pass();
    expect(await app.renewal()).toMatchObject({ reason: 'ca_retiring', state: 'due', waitsFor: 'back_off' });
    app.clock.advance(MINUTE_MS);
    await app.change({ state: 'revoked', revokedAt: app.clock.now(), revocationReason: 'superseded' });
    app.clock.advance(1);
    await app.pass();
    expect(await app.renewal()).toMatchObject({ reason: 'revoked', failures: 1 });
  });

  it(
    'retries a refused rotation with a growing pause, and immediately when something changes',
    { tags: 'thorough' },
    async () => {
      app.holdVote();
      await untilDue();
      app.rotations = DEGRADED;
      await app.pass();
      const first = await app.renewal();
      expect(first).toMatchObject({
        state: 'due',
        waitsFor: 'back_off',
        failures: 1,
        finding: { code: 'membership_differs' },
      });
      expect(epoch(first.readyAt) - app.clock.now()).toBe(15 * MINUTE_MS);
      await app.pass();
      expect((await app.renewal()).failures).toBe(1);
      app.clock.advance(15 * MINUTE_MS);
      await app.pass();
      const second = await app.renewal();
      expect(second.failures).toBe(2);
      expect(epoch(second.readyAt) - app.clock.now()).toBe(30 * MINUTE_MS);
      expect(await asked()).toBe(0);
      // A new reason allows a new attempt.
      app.rotations = 'replace';
      app.clock.advance(11 * MINUTE_MS);
      await app.change({ state: 'revoked', revokedAt: app.clock.now(), revocationReason: 'superseded' });
      app.clock.advance(MINUTE_MS);
      await app.pass();
      expect(await asked()).toBe(1);
    },
  );

  it(
    'counts a job that leaves the target due as a failure, so that it does not loop',
    { tags: 'thorough' },
    async () => {
      app.holdVote();
      await untilDue();
      app.rotations = 'change-nothing';
      await app.pass();
      await settled();
      const left = await eventually(
        async () => {
          await app.pass();
          return app.renewal();
        },
        ({ state }) => state === 'due',
      );
      expect(left).toMatchObject({ waitsFor: 'back_off', failures: 1, finding: { code: 'rotation_left_it_due' } });
      await app.pass();
      expect(await asked()).toBe(1);
    },
  );

  it(
    'does not replace a certificate that was revoked for good, which would give a thief a new one',
    { tags: 'thorough' },
    async () => {
      await app.change({ state: 'revoked', revokedAt: app.clock.now(), revocationReason: 'keyCompromise' });
      await app.pass();
      expect(await asked()).toBe(0);
    },
  );

  it('waits during a freeze, and continues afterwards (invariant 29)', async () => {
    await untilDue();
    await app.admin.post('/v1/freeze').send({ reason: 'A bad day' }).expect(200);
    await app.pass();
    expect(await asked()).toBe(0);
    expect(await app.renewal()).toMatchObject({ state: 'due', waitsFor: 'turn', failures: 0 });
    const { etag } = (await app.admin.get('/v1/freeze')).headers;
    await app.admin
      .delete('/v1/freeze')
      .set('If-Match', etag ?? '*')
      .expect(204);
    await app.pass();
    expect(await asked()).toBe(1);
  });

  it('waits for its schedule, but not beyond its last call', async () => {
    const schedule = { customerId: app.customerId, cron: '0 3 1 1 *', timeZone: 'Europe/Paris', durationMinutes: 60 };
    await created(app.admin, '/v1/rotation-schedules', { ...schedule, reason: 'New year' });
    await untilDue();
    await app.pass();
    const waiting = await app.renewal();
    expect(waiting).toMatchObject({ state: 'due', waitsFor: 'schedule' });
    expect(await asked()).toBe(0);
    expect(epoch(waiting.readyAt)).toBeLessThanOrEqual(epoch(waiting.lastCallAt));
    app.clock.advance(epoch(waiting.lastCallAt) - app.clock.now());
    await app.pass();
    expect(await asked()).toBe(1);
    const { body } = await app.admin.get('/v1/audit/events?kind=rotation.asked').expect(200);
    expect(body.items[0].data.because).toBe('last_call');
  });

  it('begins within its schedule, at the next pass if it missed the opening', { tags: 'thorough' }, async () => {
    const { clock } = app;
    const schedule = {
      clusterId: app.clusterId,
      cron: '0 3 * * *',
      timeZone: 'America/New_York',
      durationMinutes: 120,
    };
    await created(app.admin, '/v1/rotation-schedules', { ...schedule, reason: 'Nights' });
    await untilDue();
    untilHour(12);
    await app.pass();
    const { readyAt, waitsFor } = await app.renewal();
    expect([waitsFor, await asked()]).toEqual(['schedule', 0]);
    // The service was down when the window opened, and returns an hour and a half later.
    clock.advance(epoch(readyAt) - clock.now() + 90 * MINUTE_MS);
    await app.pass();
    expect(await asked()).toBe(1);
  });

  it('does not begin outside its schedule after missing the whole window', { tags: 'thorough' }, async () => {
    const { clock } = app;
    const schedule = { clusterId: app.clusterId, cron: '0 3 * * *', timeZone: 'UTC', durationMinutes: 60 };
    await created(app.admin, '/v1/rotation-schedules', { ...schedule, reason: 'Nights' });
    await untilDue();
    untilHour(5);
    await app.pass();
    expect(await app.renewal()).toMatchObject({ waitsFor: 'schedule', readyAt: iso(plus(clock.now(), 22 * HOUR_MS)) });
    clock.advance(26 * HOUR_MS);
    await app.pass();
    expect(await asked()).toBe(0);
    expect(await app.renewal()).toMatchObject({ waitsFor: 'schedule', readyAt: iso(plus(clock.now(), 20 * HOUR_MS)) });
  });

  it('begins during a maintenance window that allows it, which it notices at once', async () => {
    const schedule = { cron: '0 3 1 1 *', timeZone: 'UTC', durationMinutes: 60, reason: 'New year' };
    await app.admin.post('/v1/rotation-schedules').send(schedule).expect(201);
    await untilDue();
    await app.pass();
    expect(await asked()).toBe(0);
    const { clusterId } = app;
    const window = {
      clusterId,
      from: iso(plus(app.clock.now(), HOUR_MS)),
      to: iso(plus(app.clock.now(), 3 * HOUR_MS)),
    };
    await created(app.admin, '/v1/maintenance-windows', { ...window, reason: 'New disks', allowsRenewals: true });
    await app.pass();
    expect(await app.renewal()).toMatchObject({ waitsFor: 'schedule', readyAt: window.from });
    app.clock.advance(HOUR_MS);
    await app.pass();
    expect(await asked()).toBe(1);
  });

  it.each(['clusterId', 'customerId', 'arbiterId'] as const)(
    'waits for the end of a reboot that is announced by its %s',
    async (field) => {
      await untilDue();
      const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
      await created(app.admin, '/v1/maintenance-windows', { [field]: app[field], ...period, reason: 'Reboot' });
      await app.pass();
      expect([await asked(), await app.renewal()]).toMatchObject([0, { waitsFor: 'schedule', readyAt: period.to }]);
      app.clock.advance(HOUR_MS);
      await app.pass();
      expect(await asked()).toBe(1);
    },
  );

  it('restarts no qnetd while the reboot of one of its clusters is announced', async () => {
    const { clusterId } = app;
    const { instanceId } = await app.database.read.manager.findOneByOrFail(Cluster, { id: clusterId });
    app.about = 'arbiter';
    const ending = { notBefore: plus(app.clock.now(), -300 * DAY_MS), notAfter: plus(app.clock.now(), 60 * DAY_MS) };
    const [ofNode] = await app.certificates();
    const server = { id: randomUUIDv7(), serial: '05'.repeat(16), purpose: 'server' } as const;
    const owner = { customerId: null, clusterId: null, nodeId: app.arbiterId, subject: 'CN=Qnetd Server' };
    await app.database.write((tx) => tx.manager.insert(Certificate, { ...ofNode, ...server, ...owner, ...ending }));
    app.clock.advance(DAY_MS);
    const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    await created(app.admin, '/v1/maintenance-windows', { clusterId, ...period, reason: 'Reboot' });
    await app.pass();
    expect([await asked(), await app.renewal(instanceId)]).toMatchObject([
      0,
      { waitsFor: 'schedule', readyAt: period.to },
    ]);
  });

  it('waits while the limit of concurrent rotations is reached', { tags: 'thorough' }, async () => {
    await untilDue();
    const { database, customerId } = app;
    const [model] = await database.read.manager.findBy(Job, { kind: 'onboard' });
    if (!model) throw new Error('no job');
    const others = [randomUUIDv7(), randomUUIDv7()];
    const clusterId = randomUUIDv7();
    await database.write(async (tx) => {
      for (const id of others)
        await tx.manager.insert(Job, {
          ...(model as object),
          id,
          kind: 'rotate',
          clusterId,
          customerId,
          state: 'running',
        });
    });
    await app.pass();
    expect(await app.renewal()).toMatchObject({ state: 'due', waitsFor: 'turn', failures: 0 });
    expect(await asked()).toBe(2);
    await database.write((tx) => tx.manager.update(Job, { id: others[0] ?? '' }, { state: 'undone' }));
    await app.pass();
    expect(await asked()).toBe(3);
  });

  it(
    'waits for a frozen job only if that job holds the same cluster or arbiter (invariant 17)',
    { tags: 'thorough' },
    async () => {
      await untilDue();
      const { database, customerId, clusterId } = app;
      const [model] = await database.read.manager.findBy(Job, { kind: 'onboard' });
      const [cluster] = await database.read.manager.findBy(Cluster, { id: clusterId });
      const frozen = { kind: 'rotate', clusterId: randomUUIDv7(), customerId, state: 'frozen' } as const;
      const ids = Array.from({ length: 5 }, () => randomUUIDv7());
      const occupy = (jobId: string | null) => (tx: Transaction) =>
        tx.manager.update(QnetdInstance, { id: cluster?.instanceId ?? '' }, { jobId });
      await database.write(async (tx) => {
        for (const id of ids) await tx.manager.insert(Job, { ...(model as object), ...frozen, id });
        await tx.manager.update(Renewal, { id: cluster?.instanceId ?? '' }, { state: 'due', failures: 1 });
        await occupy(ids[0] ?? '')(tx);
      });
      await app.pass();
      expect(await asked()).toBe(ids.length);
      expect(await app.renewal()).toMatchObject({ state: 'due', waitsFor: 'turn', failures: 0 });
      await database.write(occupy(null));
      await app.pass();
      expect(await asked()).toBe(ids.length + 1);
    },
  );

  it(
    'requests only one rotation when three processes find the target at the same time',
    { tags: 'thorough' },
    async () => {
      await untilDue();
      const { read } = app.database;
      const get = <T>(type: new (...parts: never[]) => T): T => app.umpire.app.get(type, { strict: false });
      const row = await get(RenewalsStore).find(read, EVERYTHING, app.clusterId);
      if (!row) throw new Error('nobody looks after the cluster');
      const ask = get(RequestRotation);
      await Promise.all([ask.run(row), ask.run(row), ask.run({ ...row })]);
      expect(await asked()).toBe(1);
      const { body } = await app.admin.get('/v1/audit/events?kind=rotation.asked').expect(200);
      expect(body.items).toHaveLength(1);
    },
  );

  it('waits if a campaign has used up the limit since the target was chosen', { tags: 'thorough' }, async () => {
    await untilDue();
    const { arbiterId, customerId } = app;
    const row = await app.database.read.manager.findOneByOrFail(Renewal, { id: app.clusterId });
    const claims = [1, 2].map(() => ({ arbiterId, customerId, jobId: null }));
    app.umpire.app.get(FlightsStore).countAlso(() => Promise.resolve(claims));
    await app.umpire.app.get(RequestRotation).run(row);
    expect(await asked()).toBe(0);
    claims.pop();
    await app.pass();
    expect(await asked()).toBe(1);
  });

  it('stops watching a cluster once it is off-boarded', { tags: 'thorough' }, async () => {
    await app.pass();
    await app.renewal();
    const ended = await app.ended(await app.offboard());
    expect(ended.state).toBe('done');
    await eventually(
      async () => {
        await app.pass();
        return (await app.admin.get(`/v1/renewals/${app.clusterId}`)).status;
      },
      (status) => status === 404,
    );
  });

  it('rotates a qnetd certificate with an arbiter job, when none of its clusters is rotating', async () => {
    await app.pass();
    const [certificate] = await app.certificates();
    if (!certificate) throw new Error('no certificate');
    const { arbiterId, clock } = app;
    const { id: instanceId } = await app.database.read.manager.findOneByOrFail(QnetdInstance, { arbiterId });
    const server = { ...certificate, id: randomUUIDv7(), serial: '05'.repeat(16), purpose: 'server' as const };
    const ends = { notBefore: plus(clock.now(), -200 * DAY_MS), notAfter: plus(clock.now(), 10 * DAY_MS) };
    const own = { customerId: null, clusterId: null, nodeId: arbiterId, subject: 'CN=Qnetd Server' };
    await app.database.write((tx) => tx.manager.insert(Certificate, { ...server, ...own, ...ends }));
    await app.database.write((tx) => tx.manager.update(Renewal, { id: instanceId }, { nextCheckAt: clock.now() }));
    Object.assign(app, { rotations: DEGRADED, about: 'arbiter' });
    await app.pass();
    expect(await app.renewal(instanceId)).toMatchObject({ reason: 'renewal_due', finding: { code: DEGRADED.code } });
    const { body } = await app.admin.get('/v1/audit/events?kind=rotation.asked').expect(200);
    expect(body.items).toMatchObject([{ customerId: null, data: { subjectKind: 'instance', subjectId: instanceId } }]);
    const owner = (await app.tokenFor({ scopes: ['read'], customerId: app.customerId })).agent;
    await owner.get(`/v1/renewals/${instanceId}`).expect(404);
    expect((await owner.get('/v1/renewals').expect(200)).body.items).toMatchObject([{ id: app.clusterId }]);
  });

  it('exports the number of due certificates by reason', { tags: 'thorough' }, async () => {
    const due = async () =>
      Object.fromEntries(
        [
          ...(await app.nobody.get('/metrics')).text.matchAll(/^umpire_certificates_due\{reason="(\w+)"\} (\d+)$/gm),
        ].map(([, reason, count]) => [reason, Number(count)]),
      );
    await app.pass();
    expect(await due()).toEqual({
      revoked: 0,
      latent_expiry: 0,
      ca_retiring: 0,
      key_too_weak: 0,
      profile_changed: 0,
      renewal_due: 0,
    });
    app.rotations = DEGRADED;
    await app.change({ notAfter: plus(app.clock.now(), -HOUR_MS) });
    app.clock.advance(DAY_MS);
    await app.pass();
    expect(await due()).toMatchObject({ latent_expiry: 2 });
  });
});

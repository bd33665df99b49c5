/** @module-tag thorough */
import { describe, expect, it } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { Refusal, refused } from '../../../src/kernel/refusal.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { jobRow } from '../stored-rows.ts';
import { startRolloverApp } from './rollover-app.ts';

const app = forEachTest(startRolloverApp);

const NAMES = ['c0', 'c1', 'c2', 'c5'];
const each = (kind: string): string[] => NAMES.map((name) => `${kind} ${name}`);
const idOf = (name: string): string => app.ids.get(name) ?? '';
const setState = (name: string, state: Cluster['state']) =>
  app.database.write((tx) => tx.manager.update(Cluster, { id: idOf(name) }, { state }));
const away = anyError('node_offline', 'a node', 'It is off.');

describe('a CA rollover', () => {
  it('trusts both CAs, rotates the nodes, then the arbiter, and distrusts the old CA last (invariant 18)', async () => {
    const id = await app.begin();
    const done = await app.settle(id);
    expect(done.state).toBe('done');
    // Within a phase, waves and customers determine the order.
    const did = [
      app.did.slice(0, 1),
      app.did.slice(1, 5),
      app.did.slice(5, 9),
      app.did.slice(9, 11),
      app.did.slice(11),
    ];
    expect(did.map((some) => some.toSorted())).toEqual([
      ['trust-ca arbiter'],
      each('trust-ca'),
      each('rotate'),
      ['distrust-ca arbiter', 'rotate arbiter'],
      each('distrust-ca'),
    ]);
    const [from, to] = await app.authorities();
    expect(done.rollover).toMatchObject({ fromCaId: from?.id, toCaId: to?.id });
    expect(from).toMatchObject({ generation: 1, retiringAt: expect.any(Number), distrustedAt: expect.any(Number) });
    expect(to).toMatchObject({ generation: 2, issuingSince: from?.retiringAt, retiringAt: null, distrustedAt: null });
    expect(to?.subject).not.toBe(from?.subject);
    const events = (await app.admin.get('/v1/audit/events?limit=200').expect(200)).body.items as {
      kind: string;
      data: { phase?: string };
    }[];
    expect(
      events
        .filter(({ kind }) => kind === 'campaign.phase-begun' || kind.startsWith('ca.'))
        .map(({ kind, data }) => data.phase ?? kind)
        .toReversed(),
    ).toEqual(['ca.created', 'ca.created', 'ca.issuing', 'clients', 'server', 'ca.distrusted', 'distrust']);
  });

  it('shows its waves in a dry run without creating a CA', async () => {
    const asked = { kind: 'ca-rollover', arbiterId: app.arbiterId, reason: 'r', dryRun: true };
    const { body } = await app.admin.post('/v1/campaigns').send(asked).expect(200);
    const { waves } = body as { waves: { clusters: { name: string }[] }[] };
    expect(waves.flatMap(({ clusters }) => clusters.map(({ name }) => name))).toEqual(NAMES);
    expect(await app.authorities()).toHaveLength(1);
  });

  it('waits between phases, and adds clusters that were onboarded under the old CA in the meantime (invariant 18)', async () => {
    await setState('c5', 'registered');
    const id = await app.begin({ restMinutes: 60 });
    const resting = await app.settle(id);
    expect(resting.rollover).toMatchObject({ phase: 'trust', waitsFor: [{ code: 'rollover_rests' }] });
    expect(app.did).not.toContain('trust-ca c5');
    // Its certificates are older than the new CA, so that CA did not come with them.
    await setState('c5', 'onboarded');
    await app.settle(id);
    expect(app.did.at(-1)).toBe('trust-ca c5');
    expect((await app.authorities())[1]?.issuingSince).toBeNull();
    app.clock.advance(HOUR_MS);
    expect((await app.settle(id)).rollover.phase).toBe('clients');
    expect(app.did).toContain('rotate c5');
  });

  it('needs no trust job for a cluster that got its certificates after the new CA was created', async () => {
    await setState('c5', 'registered');
    const id = await app.begin({ restMinutes: 60 });
    await app.settle(id);
    app.clock.advance(1_000);
    await app.equip(idOf('c5'));
    await setState('c5', 'onboarded');
    await app.settle(id);
    expect(app.did).not.toContain('trust-ca c5');
  });

  it('does not advance while a target is refused, reports which one, and retries (invariant 18)', async () => {
    app.refusals.set('rotate c1', refused([away]));
    const id = await app.begin();
    const waiting = await app.settle(id);
    expect(waiting).toMatchObject({
      state: 'running',
      rollover: { phase: 'clients', waitsFor: [{ code: away.code }] },
    });
    expect(app.did).not.toContain('rotate arbiter');
    expect(waiting.rollover.phases.map(({ state }) => state)).toEqual(['done', 'current', 'ahead', 'ahead']);
    app.refusals.clear();
    app.clock.advance(10 * MINUTE_MS);
    expect((await app.settle(id)).state).toBe('done');
    expect(app.did.filter((what) => what === 'rotate c1')).toHaveLength(2);
  });

  it('reports which other job it is waiting for, such as a frozen one', async () => {
    app.refusals.set('trust-ca c1', new Refusal('conflict', 'change_in_progress', 'Job 7 is changing c1.'));
    const id = await app.begin();
    const { rollover } = await app.settle(id);
    expect(rollover).toMatchObject({ phase: 'trust', waitsFor: [{ code: 'change_in_progress', subject: idOf('c1') }] });
    app.refusals.clear();
    app.clock.advance(MINUTE_MS);
    expect((await app.settle(id)).state).toBe('done');
  });

  it('does not wait for a cluster that was off-boarded', async () => {
    app.refusals.set('rotate c1', refused([away]));
    const id = await app.begin();
    await app.settle(id);
    await setState('c1', 'registered');
    expect((await app.settle(id)).state).toBe('done');
  });

  it('waits for a job that began before the phase, because it may install a certificate from the old CA', async () => {
    const older = jobRow(app.clock.now(), {
      kind: 'onboard',
      clusterId: idOf('c1'),
      arbiterId: app.arbiterId,
      instanceId: app.instanceId,
      state: 'frozen',
      createdAt: plus(app.clock.now(), -1),
      startedAt: null,
    });
    await app.database.write((tx) => insertRows(tx, Job, older));
    const id = await app.begin();
    const waiting = await app.settle(id);
    expect(waiting.rollover).toMatchObject({
      phase: 'trust',
      waitsFor: [{ code: 'older_job_under_way', subject: older.id }],
    });
    await app.database.write((tx) => tx.manager.update(Job, { id: older.id }, { state: 'undone' }));
    expect((await app.settle(id)).state).toBe('done');
  });

  it('can leave the nodes to automatic renewal, and continues once they are renewed', async () => {
    const id = await app.begin({ clients: 'renewal' });
    const waiting = await app.settle(id);
    expect(waiting.rollover.phase).toBe('clients');
    expect(waiting.rollover.waitsFor.map(({ code }) => code)).toEqual(NAMES.map(() => 'awaits_renewal'));
    for (const name of NAMES) await app.equip(idOf(name));
    expect((await app.settle(id)).state).toBe('done');
    expect(app.did.filter((what) => what.startsWith('rotate'))).toEqual(['rotate arbiter']);
  });

  it('lets the old CA issue again when aborted; the next rollover reuses the new generation', async () => {
    app.refusals.set('rotate c1', refused([away]));
    const id = await app.begin();
    const { rollover } = await app.settle(id);
    await app.admin.post(`/v1/campaigns/${id}/abort`).expect(200);
    const [from, to] = await app.authorities();
    expect(from).toMatchObject({ retiringAt: null, distrustedAt: null });
    expect(to).toMatchObject({ issuingSince: null, distrustedAt: null });
    app.refusals.clear();
    const again = await app.settle(await app.begin());
    expect(again).toMatchObject({ state: 'done', rollover: { fromCaId: rollover.fromCaId, toCaId: rollover.toCaId } });
    expect(await app.authorities()).toHaveLength(2);
  });

  it('runs one at a time per arbiter, which must be prepared and visible to the token', async () => {
    const asked = { kind: 'ca-rollover', arbiterId: app.arbiterId, reason: 'r' };
    const { agent } = await app.tokenFor({ scopes: ['operate'], customerId: app.customerIds[0] ?? '' });
    await agent.post('/v1/campaigns').send(asked).expect(404);
    await app.begin({ restMinutes: 60 });
    expect((await app.admin.post('/v1/campaigns').send(asked).expect(409)).body.code).toBe('rollover_under_way');
    const unprepared = { ...asked, arbiterId: app.arbiterIds[1] ?? '' };
    expect((await app.admin.post('/v1/campaigns').send(unprepared).expect(409)).body.code).toBe('arbiter_not_prepared');
    await app.database.write((tx) => tx.manager.update(QnetdInstance, { state: 'unprepared' }, { state: 'prepared' }));
    expect((await app.admin.post('/v1/campaigns').send(unprepared).expect(409)).body.code).toBe('arbiter_not_prepared');
  });
});

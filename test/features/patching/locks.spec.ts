import { describe, expect, it, onTestFinished } from 'vitest';
import type { Finding, RebootLock } from '../../../client/umpire.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startApp, type Agent } from '../app.ts';
import { created, dryRun } from '../changes/jobs-app.ts';
import { SHARED, startLockApp, type LockApp } from '../changes/lock-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { shown } from '../records/requests.ts';
import { putInstanceState, putState } from '../vote-rows.ts';

const PATH = '/v1/reboot-locks';

const ask = (app: LockApp, node: number, more: object = {}, agent: Agent = app.admin) =>
  agent.post(PATH).send(app.asking(node, more));
const codesOf = ({ findings }: { findings: readonly Finding[] }): string[] => findings.map(({ code }) => code);
const refusalOf = async (request: ReturnType<typeof ask>): Promise<string[]> =>
  codesOf({
    findings: (await request.expect(409)).body.findings.filter(({ severity }: Finding) => severity === 'error'),
  });

/** Keeps the next run of a script waiting. @returns what lets it go on */
const holdAt = async ({ hosts }: LockApp, script: string, begin: () => unknown): Promise<() => void> => {
  const [begun, mayGoOn] = [Promise.withResolvers<void>(), Promise.withResolvers<undefined>()];
  hosts.before(script, () => {
    hosts.leave(script);
    begun.resolve();
    return mayGoOn.promise;
  });
  await begin();
  await begun.promise;
  return () => mayGoOn.resolve(undefined);
};

onEachDatabase('the one reboot lock of a cluster (invariant 55)', (start) => {
  const app = forEachTest(() => startLockApp({ start }));

  it('goes to one of the callers that race for it', async () => {
    const racing = [1, 2, 1, 2].map((node, at) => ask(app, node, { owner: `tool ${at}` }));
    const answers = await Promise.all(racing);
    expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([201, 409, 409, 409]);
    const { items } = await shown(app.admin, PATH);
    expect(items).toMatchObject([{ id: answers.find(({ ok }) => ok)?.body.id }]);
    expect((await shown(app.admin, '/v1/jobs?kind=drain-node')).items).toHaveLength(1);
  });

  it('is the same for its owner, also in a race, and refused to everybody else', async () => {
    const mine = { owner: 'night' };
    const [{ body: lock }, again] = await Promise.all([ask(app, 1, mine).expect(201), ask(app, 1, mine).expect(201)]);
    await app.ended(lock.jobId);
    const later = await ask(app, 1, mine).expect(201);
    expect([again.body, later.body]).toMatchObject([{ id: lock.id }, { id: lock.id, state: 'granted' }]);
    const { agent: colleague } = await app.tokenFor({ scopes: ['operate'] });
    expect(await refusalOf(ask(app, 2, mine))).toEqual(['lock_held']);
    expect(await refusalOf(ask(app, 1, { owner: 'day' }))).toEqual(['lock_held']);
    expect(await refusalOf(ask(app, 1, mine, colleague))).toEqual(['lock_held']);
    expect(codesOf((await ask(app, 2, { dryRun: true }).expect(200)).body)).toEqual(['lock_held']);
    for (const [agent, body] of [[colleague, mine] as const, [app.admin, {}] as const])
      expect((await agent.post(`${PATH}/${lock.id}/release`).send(body)).body.code).toBe('lock_of_another');
    expect(await app.lock(lock.id)).toMatchObject({ state: 'granted' });
    await app.finish(lock);
  });

  it('passes to the next node only after its release, which can be repeated', async () => {
    const lock = await app.grant(1);
    await app.release(lock.id);
    await app.release(lock.id);
    const waitingAs = (severity: string) => ({ state: 'returning', findings: [{ code: 'node_not_back', severity }] });
    expect(await app.round(lock.id)).toMatchObject(waitingAs('info'));
    app.clock.advance(HOUR_MS);
    expect(await app.round(lock.id)).toMatchObject(waitingAs('error'));
    expect(await refusalOf(ask(app, 2))).toEqual(['lock_held']);
    app.clock.advance(MINUTE_MS);
    await app.finish(lock);
    await app.release(lock.id);
    expect(await app.grant(2)).toMatchObject({ nodeName: app.names[1] });
    const { items } = await shown(app.admin, `/v1/audit/events?clusterId=${app.clusterId}&limit=200`);
    const kinds = items.flatMap(({ kind }: { kind: string }) => /^reboot-lock\.(.*)/.exec(kind)?.[1] ?? []);
    expect(kinds.toReversed()).toEqual(['draining', 'granted', 'returning', 'released', 'draining', 'granted']);
  });
});

describe('a reboot lock', () => {
  const app = forEachTest(startLockApp);

  it('never expires into a permission, also across a restart (invariant 55)', async () => {
    const lock = await app.grant(1);
    app.reboot(1);
    await app.stop();
    const { config, clock, ssh } = app;
    clock.advance(30 * DAY_MS);
    const later = await startApp({ dataDirectory: config.dataDirectory, clock, login: ssh.answer });
    onTestFinished(() => later.stop());
    await later.tick('continue-locks');
    expect(await shown(later.admin, `${PATH}/${lock.id}`)).toMatchObject({ state: 'granted', endedAt: null });
    expect(await refusalOf(ask(app, 2, {}, later.admin))).toEqual(['lock_held']);
  });

  it('keeps other jobs away from its cluster and its qnetd, until it ends (invariant 55)', async () => {
    const { clusterId, arbiterId } = app;
    const lock = await app.grant(1);
    const refusalFor = async (job: object) => (await app.admin.post('/v1/jobs').send(job).expect(409)).body.code;
    expect(await refusalFor({ kind: 'rotate', clusterId })).toBe('lock_held');
    expect(await refusalFor({ kind: 'offboard', clusterId })).toBe('lock_held');
    expect(await refusalFor({ kind: 'rotate', arbiterId })).toBe('lock_at_qnetd');
    expect(await refusalFor({ kind: 'prepare-arbiter', arbiterId })).toBe('lock_at_qnetd');
    expect(codesOf(await dryRun(app, { kind: 'start-device', clusterId }))).not.toContain('lock_held');
    await app.finish(lock);
    expect(await refusalFor({ kind: 'drain-node', clusterId, options: { node: '1' } })).toBe('lock_missing');
    expect(await dryRun(app, { kind: 'rotate', arbiterId })).toMatchObject({ allowed: true });
    expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done' });
  });

  it('also keeps a job away that was planned before it (invariant 55)', async () => {
    let asked: Promise<{ body: { code: string } }> | undefined;
    const goOn = await holdAt(app, 'gather-node.sh', () => {
      asked = app.admin
        .post('/v1/jobs')
        .send({ kind: 'rotate', clusterId: app.clusterId })
        .then((answer) => answer);
    });
    await app.grant(1);
    goOn();
    expect((await asked)?.body.code).toBe('lock_held');
  });

  it('does not delay the replacement of a qnetd that is gone', async () => {
    await app.grant(1);
    const { instanceId } = await shown(app.admin, `/v1/clusters/${app.clusterId}`);
    await putInstanceState(app, { ...app, instanceId }, 'unreachable', { clients: null });
    const plan = await dryRun(app, { kind: 'prepare-arbiter', arbiterId: app.arbiterId });
    expect(codesOf(plan)).not.toContain('lock_at_qnetd');
  });

  it('is refused while a job changes its cluster', async () => {
    const goOn = await holdAt(app, 'request-key.sh', () => app.rotate());
    expect((await ask(app, 1).expect(409)).body.code).toBe('change_in_progress');
    goOn();
    expect((await shown(app.admin, PATH)).items).toEqual([]);
  });

  it('makes a restart of the arbiter unsafe, however well the cluster is (invariant 55)', async () => {
    const impact = () => shown(app.admin, `/v1/arbiters/${app.arbiterId}/restart-impact`);
    await putState(app, app, 'ok');
    expect((await impact()).verdict).not.toBe('unsafe');
    await app.grant(1);
    await putState(app, app, 'ok');
    expect(await impact()).toMatchObject({ safe: false, verdict: 'unsafe' });
    expect(JSON.stringify(await impact())).toContain('lock_held');
  });

  it('is refused if the arbiter has maintenance before it is due, beside the other reasons', async () => {
    const [from, to] = [30 * MINUTE_MS, 2 * HOUR_MS].map((ms) => iso(plus(app.clock.now(), ms)));
    await created(app.admin, '/v1/maintenance-windows', { arbiterId: app.arbiterId, from, to, reason: 'kernel' });
    expect(await refusalOf(ask(app, 1))).toEqual(['arbiter_maintenance_near']);
    app.hosts.cluster.down.add(2);
    expect(await refusalOf(ask(app, 1))).toEqual(['arbiter_maintenance_near', 'ssh_connect_timeout']);
    app.hosts.cluster.down.clear();
    await app.grant(1, { minutes: 20 });
    // Its owner is late, and asks again before the reboot.
    app.clock.advance(25 * MINUTE_MS);
    expect(await refusalOf(ask(app, 1))).toEqual(['arbiter_maintenance_near']);
  });

  it.each([
    ['node_offline', true],
    ['device_not_connected', false],
  ] as const)('warns its owner while another node has the fault %s, but not for its own node', async (code, atOnce) => {
    const lock = await app.grant(1);
    const faultOn = (node: number) =>
      putState(app, app, 'at-risk', { findings: [anyError(code, addressOf(node), '')] });
    const isUnsafe = async () => codesOf(await app.round(lock.id)).includes('lock_unsafe');
    await faultOn(1);
    app.clock.advance(MINUTE_MS);
    expect(await isUnsafe()).toBe(false);
    await faultOn(2);
    expect(await isUnsafe()).toBe(atOnce);
    app.clock.advance(MINUTE_MS);
    expect(await isUnsafe()).toBe(true);
    await putState(app, app, 'ok');
    expect(codesOf(await app.round(lock.id))).toEqual(['drain_left_to_owner']);
    await app.finish(lock);
  });

  it('is not granted after its owner has withdrawn it', async () => {
    let id = '';
    const goOn = await holdAt(app, 'mark-lock.sh', async () => (id = await app.take(1)));
    await app.release(id);
    goOn();
    await app.ended((await app.lock(id)).jobId);
    await app.round(id);
    const lock = await app.round(id);
    expect([lock.state, lock.grantedAt, codesOf(lock)]).toEqual(['failed', null, ['lock_withdrawn']]);
    await app.grant(1);
  });

  it('can be broken by a person, on record, but the provider’s not by a customer', async () => {
    const { id } = await app.grant(1);
    const { agent: customer } = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId });
    const colleague = await app.tokenFor({ scopes: ['operate'] });
    await customer.post(`${PATH}/${id}/break`).expect(403);
    const lock: RebootLock = (await colleague.agent.post(`${PATH}/${id}/break`).expect(200)).body;
    expect([lock.state, lock.isBroken, codesOf(lock)]).toEqual(['released', true, ['lock_broken']]);
    expect((await colleague.agent.post(`${PATH}/${id}/break`).expect(200)).body).toEqual(lock);
    const { items } = await shown(app.admin, '/v1/audit/events?kind=reboot-lock.broken');
    expect(items).toMatchObject([{ actor: { tokenId: colleague.id }, data: { lockId: id } }]);
    await app.grant(2);
  });

  it('leaves the maintenance mode to the person who breaks it, and says how to end that', async () => {
    using proxmox = await app.becomeProxmox();
    proxmox.site.guest(100, SHARED);
    const { id } = await app.grant(1);
    const { findings } = (await app.admin.post(`${PATH}/${id}/break`).expect(200)).body;
    expect(await refusalOf(ask(app, 2))).toContain('host_in_maintenance');
    proxmox.run(/ha-manager .*/.exec(findings[0].message)?.[0] ?? '');
    await app.grant(2);
  });

  it('ends with a cluster that is forgotten', async () => {
    const { id } = await app.grant(1);
    await app.database.write(async ({ manager }) => {
      await manager.query('DELETE FROM nodes');
      await manager.delete(Cluster, { id: app.clusterId });
    });
    await app.tick('continue-locks');
    expect(await app.lock(id)).toMatchObject({ state: 'released', isBroken: true });
  });
});

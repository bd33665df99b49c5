import { afterEach, beforeEach, expect, it } from 'vitest';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { onEachDatabase } from '../each-database.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

interface ShownInstance {
  readonly customerId: string | null;
  readonly state: string;
}

onEachDatabase('retiring a customer’s own qnetd', (start) => {
  let app: JobsApp;
  let arbiterId: string;
  let customerId: string;
  beforeEach(async () => {
    app = await startJobsApp({ start });
    customerId = await app.customer('Going');
    const host = { address: ARBITER_ADDRESS, credentialId: app.credentialId, hostKeyFingerprint: FINGERPRINT };
    arbiterId = await created(app.admin, '/v1/arbiters', { name: 'south', sshPort: 2222, ...host });
  });
  afterEach(() => app.close());

  const ask = (kind: string, options: object = {}) =>
    app.admin.post('/v1/jobs').send({ kind, arbiterId, options: { customerId, ...options } });
  const run = async (kind: string, options: object = {}) =>
    app.ended((await ask(kind, options).expect(202)).body.id as string);
  const refusal = async (options?: object): Promise<string> =>
    (await ask('retire-instance', options).expect(409)).body.findings[0].code;
  const register = () =>
    created(app.admin, '/v1/clusters', {
      arbiterId,
      customerId,
      name: 'late',
      kind: 'corosync',
      nodes: [11, 12].map((last) => ({
        address: `198.51.100.${last}`,
        credentialId: app.credentialId,
        hostKeyFingerprint: FINGERPRINT,
      })),
    });
  const remove = async (path: string) => {
    const { headers } = await app.admin.get(path).expect(200);
    await app.admin
      .delete(path)
      .set('If-Match', headers['etag'] ?? '')
      .expect(204);
  };
  const instances = async (): Promise<readonly ShownInstance[]> =>
    (await app.admin.get(`/v1/arbiters/${arbiterId}`).expect(200)).body.instances;

  it('frees its port, and its customer can be deleted', async () => {
    await takeOwnForPrepared(app, arbiterId, customerId);
    expect(await run('retire-instance')).toMatchObject({ state: 'done' });
    expect(await instances()).toEqual([]);
    await remove(`/v1/customers/${customerId}`);
  });

  it('waits for a second person if its customer requires approvals', async () => {
    await takeOwnForPrepared(app, arbiterId, customerId);
    const path = `/v1/customers/${customerId}`;
    await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
    const asker = await app.tokenFor({ scopes: ['operate'] });
    const second = await app.tokenFor({ scopes: ['operate'] });
    const asked = { kind: 'retire-instance', arbiterId, options: { customerId } };
    const { id } = (await asker.agent.post('/v1/jobs').send(asked).expect(201)).body as { id: string };
    expect(app.hosts.changes).toEqual([]);
    await second.agent.post(`/v1/approvals/${id}/approve`).expect(200);
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expect(await instances()).toEqual([]);
  });

  it('keeps its record for a cluster that was registered meanwhile, to be prepared again', async () => {
    await takeOwnForPrepared(app, arbiterId, customerId);
    app.hosts.before('delete-instance.sh', async () => void (await register()));
    expect(await run('retire-instance')).toMatchObject({ state: 'done' });
    expect(await instances()).toMatchObject([{ customerId, state: 'unprepared' }]);
  });

  it('when undone, stops Debian’s own service again, which the retirement may have started', async () => {
    const { port } = await takeOwnForPrepared(app, arbiterId, customerId);
    app.hosts.before('stop-instance.sh', async () => {
      const { body } = await app.admin.get(`/v1/jobs?arbiterId=${arbiterId}`).expect(200);
      await app.admin.post(`/v1/jobs/${body.items[0].id}/cancel`).expect(202);
    });
    expect(await run('retire-instance')).toMatchObject({ state: 'cancelled' });
    const started = app.hosts.changes.find(({ script }) => script === 'start-instance.sh');
    expect(started?.args.slice(3, 5)).toEqual([String(port), 'yes']);
  });

  it('skips contacting the arbiter only if it is gone for good', async () => {
    await takeOwnForPrepared(app, arbiterId, customerId);
    expect(await refusal({ arbiterGone: true })).toBe('arbiter_not_gone');
    app.hosts.cluster.arbiterIsDown = true;
    expect(await refusal()).toBe('ssh_connect_timeout');
    const job = await run('retire-instance', { arbiterGone: true });
    expect(job).toMatchObject({ state: 'done', findings: [{ code: 'arbiter_left_behind' }] });
    expect(app.hosts.changes).toEqual([]);
    await remove(`/v1/customers/${customerId}`);
  });

  it('waits for a preparation that is under way, even if its last cluster is deleted', async () => {
    const clusterId = await register();
    let during: readonly ShownInstance[] = [];
    app.hosts.before('request-key.sh', async () => {
      await app.admin.post(`/v1/clusters/${clusterId}/removal`).expect(200);
      during = await instances();
      throw new Error('the disk is gone');
    });
    expect(await run('prepare-arbiter')).toMatchObject({ state: 'undone' });
    expect(during).toMatchObject([{ customerId, state: 'unprepared' }]);
    // It could not be prepared, and has no clients.
    expect(await instances()).toEqual([]);
  });
});

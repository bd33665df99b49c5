import { afterEach, describe, expect, it } from 'vitest';
import type { CustomerRemoval } from '../../../client/umpire.ts';
import { Leases } from '../../../src/changes/engine/hosts/leases.ts';
import { startApp, type Agent, type TestApp } from '../app.ts';
import { created, eventually, FINGERPRINT, startOnboardedApp, type JobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { told } from '../fake-cluster.ts';
import { patch, shown } from '../records/requests.ts';

let app: JobsApp;
/** The one that answers, which is another after a restart. */
let service: TestApp;
afterEach(() => service.close());

const start = async (): Promise<void> => void (service = app = await startOnboardedApp());

const path = (customerId = app.customerId): string => `/v1/customers/${customerId}/removal`;
const remove = (body: object = { offboard: true }, agent: Agent = service.admin) => agent.post(path()).send(body);
const list = async (what: string) => (await shown(service.admin, `/v1/${what}`)).items;
const stateOfCluster = async (): Promise<string> => (await shown(service.admin, `/v1/clusters/${app.clusterId}`)).state;

/** Runs the loop until the removal is over, or needs a person. */
const settled = (customerId?: string): Promise<CustomerRemoval> =>
  eventually(
    async () => {
      await service.tick('continue-removals');
      return (await shown(service.admin, path(customerId))) as CustomerRemoval;
    },
    ({ state }) => state !== 'running',
  );

const stoppedBy = (code: string) => ({ state: 'stopped', findings: [{ code }, { code: 'removal_stopped' }] });

const addOwnQnetd = async (customerId = app.customerId): Promise<void> => {
  await takeOwnForPrepared(app, app.arbiterId, customerId);
  for (const script of ['stop-instance.sh', 'delete-instance.sh']) app.hosts.before(script, () => told(''));
};

const addCluster = (customerId: string): Promise<string> => {
  const { arbiterId, credentialId } = app;
  const nodes = [1, 2].map((number) => ({
    address: `new-${number}.example`,
    credentialId,
    hostKeyFingerprint: FINGERPRINT,
  }));
  return created(app.admin, '/v1/clusters', { customerId, arbiterId, name: 'new', kind: 'corosync', nodes });
};

/** As if another process were continuing it. @returns what ends that */
const holdRemoval = async (): Promise<() => Promise<void>> => {
  const leases = app.umpire.app.get(Leases, { strict: false });
  await app.tick('continue-removals');
  const lease = (await leases.acquire(`customer-${app.customerId}`, app.customerId)) ?? expect.fail('it is held');
  return () => leases.release(lease);
};

/** Anna has requested it, and it waits for Ben. */
const awaitingApproval = async () => {
  await start();
  await patch(app.admin, `/v1/customers/${app.customerId}`, { requiresApproval: true }).expect(200);
  const [anna, ben] = [await app.tokenFor({ scopes: ['admin'] }), await app.tokenFor({ scopes: ['admin'] })];
  await remove({ offboard: true }, anna.agent).expect(202);
  const { state, approvals } = await settled();
  expect([state, approvals]).toMatchObject(['waiting', [{ kind: 'offboard' }]]);
  return { anna, ben: ben.agent, approval: `/v1/approvals/${approvals[0]?.id}` };
};

describe('removing a customer with one request', () => {
  it('does all of it once, under the name of the requester, however often it is sent', async () => {
    await start();
    await addOwnQnetd();
    const { customerId, clusterId } = app;
    await created(app.admin, '/v1/tokens', { name: 'own', scopes: ['read'], customerId });
    await app.admin.post(`/v1/customers/${customerId}/status-page`).send({});
    const anna = await app.tokenFor({ scopes: ['admin'] });
    const { body: plan } = await remove({ dryRun: true }).expect(200);
    expect(plan).toMatchObject({
      allowed: true,
      clusters: [{ clusterId, offboarding: { allowed: true } }],
      arbiters: [{ name: 'north' }],
      access: ['status page', 'token'].map((noun) => ({ noun, count: 1 })),
    });
    expect(JSON.stringify(plan)).not.toContain('key_not_removed');
    const send = () => remove({ offboard: true, confirmed: plan.outline }, anna.agent).expect(202);
    await Promise.all([send(), send()]);
    await send();
    const done = await settled();
    expect(JSON.stringify(done)).not.toContain('key_not_removed');
    expect(done).toMatchObject({
      state: 'done',
      jobs: ['offboard', 'retire-instance'].map((kind) => ({ kind, state: 'done', askedBy: { tokenId: anna.id } })),
      deletedClusters: [{ id: clusterId }],
    });
    expect((await send()).body).toEqual(done);
    await app.admin.get(`/v1/customers/${customerId}`).expect(404);
    for (const kind of ['customer.removal-begun', 'cluster.deleted', 'status-page.withdrawn', 'customer.deleted'])
      expect(await list(`audit/events?kind=${kind}`), kind).toMatchObject([{ actor: { tokenId: anna.id } }]);
    await app.admin.post(`/v1/customers/${customerId}/erasure`).send({ name: 'The customer' }).expect(200);
    await app.admin.get(path()).expect(404);
  });

  it('changes nothing unasked, for another plan (invariant 36), for a refused one, or in a freeze', async () => {
    await start();
    const changes = [...app.hosts.changes];
    const refusal = async (body: object) => (await remove(body).expect(409)).body;
    expect(await refusal({})).toMatchObject({ code: 'cluster_onboarded' });
    const { outline } = (await remove({ dryRun: true }).expect(200)).body;
    await addOwnQnetd();
    expect(await refusal({ offboard: true, confirmed: outline })).toMatchObject({ code: 'plan_changed' });
    expect(await refusal({ offboard: true, arbiterGone: true })).toMatchObject({ code: 'refused' });
    await app.admin.post('/v1/freeze').send({ reason: 'a test' });
    expect(await refusal({ offboard: true })).toMatchObject({ code: 'service_frozen' });
    await app.admin.get(path()).expect(404);
    expect([app.hosts.changes, await stateOfCluster()]).toEqual([changes, 'onboarded']);
  });

  it('takes no vote from a cluster of another customer on the same arbiter', async () => {
    await start();
    const leavingId = await app.customer('Leaving');
    await addOwnQnetd(leavingId);
    const changedBefore = app.hosts.changes.length;
    await app.admin.post(path(leavingId)).send({ offboard: true }).expect(202);
    const { state, jobs } = await settled(leavingId);
    expect([state, jobs]).toMatchObject(['done', [{ kind: 'retire-instance', options: { customerId: leavingId } }]]);
    expect(app.hosts.changes.slice(changedBefore).filter(({ script }) => /qdevice|config/.test(script))).toEqual([]);
    expect(await stateOfCluster()).toBe('onboarded');
    const { instances } = await shown(app.admin, `/v1/arbiters/${app.arbiterId}`);
    expect(instances).toMatchObject([{ customerId: null, state: 'prepared' }]);
  });

  it('goes on after each approval, and after a restart', async () => {
    const { ben, approval } = await awaitingApproval();
    const { body: approved } = await ben.post(`${approval}/approve`).expect(200);
    await app.ended(approved.id);
    const waiting = await eventually(settled, ({ approvals }) => approvals.length > 0);
    expect(waiting).toMatchObject({ state: 'waiting', approvals: [{ kind: 'waive-approvals' }] });
    await addOwnQnetd();
    await ben.post(`/v1/approvals/${waiting.approvals[0]?.id}/approve`).expect(200);
    await app.stop();
    const { config, clock, ssh } = app;
    service = await startApp({ dataDirectory: config.dataDirectory, clock, login: ssh.answer });
    // The qnetd is newer than the plan.
    expect(await settled()).toMatchObject(stoppedBy('customer_in_use'));
    await remove({}).expect(202);
    expect(await settled()).toMatchObject({ state: 'done', deletedClusters: [{ id: app.clusterId }] });
  });

  it('stops when its approval is rejected, and asks again only if the request is repeated', async () => {
    const { ben, approval } = await awaitingApproval();
    await ben.post(`${approval}/reject`).send({ reason: 'They stay' }).expect(200);
    expect(await settled()).toMatchObject(stoppedBy('approval_decided'));
    expect([await list('approvals?state=awaiting'), await stateOfCluster()]).toEqual([[], 'onboarded']);
    await remove().expect(202);
    expect(await settled()).toMatchObject({ state: 'waiting', approvals: [{ kind: 'offboard' }], findings: [] });
  });

  it('stops for a cluster that nobody has confirmed, and does not ask for the same approval again', async () => {
    await awaitingApproval();
    const awaiting = await list('approvals?state=awaiting');
    const addedId = await addCluster(app.customerId);
    expect(await settled()).toMatchObject(stoppedBy('customer_in_use'));
    await app.admin.get(`/v1/clusters/${addedId}`).expect(200);
    await remove().expect(202);
    expect((await settled()).approvals).toEqual(awaiting);
    expect(await list('approvals?state=awaiting')).toEqual(awaiting);
  });

  it('stops in a change freeze, and deletes no cluster that still has the key', async () => {
    const { ben, approval } = await awaitingApproval();
    const release = await holdRemoval();
    await app.ended((await ben.post(`${approval}/approve`).expect(200)).body.id);
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    await release();
    expect(await eventually(settled, ({ state }) => state !== 'waiting')).toMatchObject(stoppedBy('service_frozen'));
    expect(await stateOfCluster()).toBe('registered');
  });

  it('stops when the token of its requester is revoked', async () => {
    const { anna } = await awaitingApproval();
    await app.admin.delete(`/v1/tokens/${anna.id}`).set('If-Match', '*').expect(204);
    expect(await settled()).toMatchObject(stoppedBy('asker_gone'));
  });

  it('stops when its job fails, and does not try that again by itself', async () => {
    await start();
    app.hosts.before('hold-qdevice.sh', () => ({ ...told(''), exitCode: 1 }));
    await remove().expect(202);
    const stopped = await settled();
    expect(stopped).toMatchObject({ state: 'stopped', jobs: [{ state: 'undone' }] });
    app.hosts.leave('hold-qdevice.sh');
    expect([await settled(), await stateOfCluster()]).toEqual([stopped, 'onboarded']);
    await remove().expect(202);
    expect(await settled()).toMatchObject({ state: 'done' });
  });
});

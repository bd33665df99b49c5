/** @module-tag thorough */
import { expect, it } from 'vitest';
import type { Finding } from '../../../client/umpire.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { addressOf, CLUSTER_NAME } from '../fake-cluster.ts';
import { created, startJobsApp } from './jobs-app.ts';

const PATH = `The customer/${CLUSTER_NAME}`;

onEachDatabasePreferringPostgres('the advice in an answer', (start) => {
  const app = forEachTest(() => startJobsApp({ start }));

  const refusalOfVerify = async (agent: Agent = app.admin): Promise<Finding> => {
    const { body } = await agent.post('/v1/jobs').send({ kind: 'verify', clusterId: app.clusterId }).expect(409);
    return body.findings[0] as Finding;
  };

  it('has a command with a name that finds the cluster, and a request that does the same', async () => {
    const { code, action } = await refusalOfVerify();
    expect([code, action?.command]).toEqual(['not_onboarded', `umpire onboard '${PATH}'`]);
    const { body } = await app.admin.get('/v1/search').query({ q: PATH, type: 'cluster' }).expect(200);
    expect(body.items).toMatchObject([{ id: app.clusterId, match: 'exact' }]);
    const jobId = await created(app.admin, action?.request?.path ?? '', action?.request?.body ?? {}, 202);
    expect(await app.ended(jobId)).toMatchObject({ kind: 'onboard', state: 'done' });
  });

  it('keeps the id if the name would fit two clusters', async () => {
    const { credentialId } = app;
    // Only references tell customers of one name apart.
    const numbered = (id: string) => ({ externalRefs: [{ system: 'psa', id }] });
    await app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*').send(numbered('K-1')).expect(200);
    const customerId = await created(app.admin, '/v1/customers', { name: 'the Customer', ...numbered('K-2') });
    const arbiterId = await created(app.admin, '/v1/arbiters', { name: 'south', address: '10.77.0.3', credentialId });
    const nodes = ['10.77.5.1', '10.77.5.2'].map((address) => ({ address, credentialId }));
    await created(app.admin, '/v1/clusters', { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes });
    expect((await refusalOfVerify()).action?.command).toBe(`umpire onboard ${app.clusterId}`);
  });

  it('names the node of a stopped device, and offers the job that starts it', async () => {
    await app.ended(await app.onboard());
    await app.database.write((tx) => tx.manager.update(Node, { address: addressOf(2) }, { name: 'pve-2' }));
    app.hosts.cluster.node(addressOf(2)).runsDevice = false;
    const { body } = await app.admin.post('/v1/jobs').send({ kind: 'rotate', clusterId: app.clusterId }).expect(409);
    expect(body.findings).toContainEqual(
      expect.objectContaining({
        subject: addressOf(2),
        subjectName: 'pve-2',
        message: expect.stringContaining(`pve-2 (${addressOf(2)})`) as string,
        action: {
          command: expect.stringMatching(/^umpire start-device /) as string,
          hosts: [],
          request: { method: 'POST', path: '/v1/jobs', body: { kind: 'start-device', clusterId: app.clusterId } },
        },
      }),
    );
  });

  it('names the node of each step, in a plan, in a job and in its events', async () => {
    const { id } = await app.ended(await app.onboard());
    await app.database.write((tx) => tx.manager.update(Node, { address: addressOf(2) }, { name: 'pve-2' }));
    const onNode = expect.objectContaining({ subject: addressOf(2), subjectName: 'pve-2' }) as object;
    const request = { kind: 'rotate', clusterId: app.clusterId, dryRun: true };
    expect((await app.admin.post('/v1/jobs').send(request).expect(200)).body.steps).toContainEqual(onNode);
    expect((await app.admin.get(`/v1/jobs/${id}`).expect(200)).body.steps).toContainEqual(onNode);
    const { text } = await app.admin.get(`/v1/jobs/${id}/events`).expect(200);
    expect(text).toMatch(/event: step\n(id: .*\n)?data: .*"subjectName":"pve-2"/);
  });
});

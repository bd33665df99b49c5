/** @module-tag thorough */
import { expect, it, onTestFinished } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { Database } from '../../../src/platform/database/database.ts';
import { authoritiesOf } from '../access/sealing/sealed-rows.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { refusing } from '../fake-hosts.ts';
import { codesIn, patch, remove, shown } from './requests.ts';

onEachDatabase('forgetting', (start) => {
  let app: JobsApp;
  let cluster: string;
  const begin = async (before = () => {}) => {
    app = await startJobsApp({ start });
    onTestFinished(() => app.close());
    cluster = `/v1/clusters/${app.clusterId}`;
    before();
    return app.ended(await app.onboard());
  };
  const forget = (path: string, options: object = {}) => app.admin.post(`${path}/forget`).send(options);
  const storedStates = async () => {
    const { items } = await shown(app.admin, `/v1/certificates?clusterId=${app.clusterId}`);
    return items.map(({ state }: { state: string }) => state).toSorted();
  };
  const certificateStates = () => app.tick('revoke-deleted-nodes').then(storedStates);
  const erase = () => app.admin.post(`/v1/customers/${app.customerId}/erasure`).send({ name: 'The customer' });

  it('refuses while the vote is in use; later it revokes as soon as the arbiter can be told', async () => {
    await begin();
    const [first, second] = (await shown(app.admin, cluster)).nodes.map(
      ({ id }: { id: string }) => `${cluster}/nodes/${id}`,
    );
    expect((await app.admin.post(`${cluster}/removal`)).body.detail).toContain('umpire forget');
    expect(codesIn((await forget(cluster).expect(409)).body)).toContain('still_voting');
    expect((await remove(app.admin, first)).body.code).toBe('still_voting');
    app.clock.advance(HOUR_MS);
    await remove(app.admin, first).expect(200);
    expect(await certificateStates()).toEqual(['installed', 'revoked']);
    expect((await remove(app.admin, second)).body.code).toBe('node_count_out_of_range');

    app.hosts.cluster.arbiterIsDown = true;
    const { body: plan } = await forget(cluster, { dryRun: true }).expect(200);
    expect(codesIn(plan)).toEqual(['left_on_host']);
    // A node that no longer exists has no name.
    const findings = plan.findings.map((finding: object) => ({ ...finding, subjectName: null }));
    await app.admin.post(`${cluster}/forget`).expect(200, { ...plan, findings });
    await app.admin.get(cluster).expect(404);
    await expect(app.tick('revoke-deleted-nodes')).rejects.toThrow('ssh_connect_timeout');
    expect(await storedStates()).toEqual(['installed', 'revoked']);
    await erase().expect(200);
    app.hosts.cluster.arbiterIsDown = false;
    expect(await certificateStates()).toEqual(['revoked', 'revoked']);
    expect(app.hosts.cluster.distrusted.size).toBe(2);
  });

  it('does not count the last clients of a retired qnetd, which is never read again', async () => {
    await begin();
    app.clock.advance(HOUR_MS);
    const { arbiterId } = app;
    const obstacles = async () => codesIn((await forget(`/v1/arbiters/${arbiterId}`, { dryRun: true })).body);
    expect(await obstacles()).toContain('still_voting');
    const database = app.umpire.app.get(Database);
    await database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { state: 'unprepared' }));
    expect(await obstacles()).not.toContain('still_voting');
  });

  it('ends a frozen job, which allows only the access to a node to be corrected', async () => {
    const job = await begin(() => {
      app.hosts.before('reload.sh', ({ address }) => {
        app.hosts.cluster.node(address).config += '# by hand\n';
        return refusing('config_changed');
      });
    });
    expect(job.state).toBe('frozen');
    const node = `${cluster}/nodes/${(await shown(app.admin, cluster)).nodes[0].id}`;
    expect((await patch(app.admin, node, { sshPort: 23 })).status).toBe(200);
    for (const request of [remove(app.admin, node), app.admin.post(`${cluster}/nodes`).send({ address: 'c.example' })])
      expect((await request).body.code).toBe('cluster_busy');
    expect(codesIn((await forget(cluster).expect(200)).body)).toContain('job_abandoned');
    expect(await app.job(job.id)).toMatchObject({ state: 'cancelled', finding: { code: 'job_abandoned' } });
    expect(await certificateStates()).toEqual(['revoked', 'revoked']);
    await erase().expect(200);
  });

  it('needs the approval that off-boarding needs, also by way of the arbiter, and only for the approved plan', async () => {
    await begin();
    await patch(app.admin, `/v1/customers/${app.customerId}`, { requiresApproval: true }).expect(200);
    const asker = await app.tokenFor({ scopes: ['admin'] });
    const second = await app.tokenFor({ scopes: ['admin'] });
    const ask = async (path: string, options: object) => {
      const { body } = await asker.agent
        .post(`${path}/forget`)
        .send({ force: true, ...options })
        .expect(201);
      return `/v1/approvals/${body.id}/approve`;
    };
    const outdated = await ask(cluster, {});
    await app.admin.post(`${cluster}/nodes`).send({ address: 'c.example' }).expect(201);
    expect((await second.agent.post(outdated)).body.code).toBe('plan_changed');
    const approval = await ask(`/v1/arbiters/${app.arbiterId}`, { withClusters: true });
    await asker.agent.post(approval).expect(403);
    await app.admin.get(cluster).expect(200);
    await second.agent.post(approval).expect(200);
    await app.admin.get(cluster).expect(404);
    expect(await certificateStates()).toEqual(['revoked', 'revoked']);
    expect(await authoritiesOf(app)).toMatchObject([{ sealedPrivateKey: null }]);
  });

  it('resolves the alerts of a dead arbiter and its clusters at once', async () => {
    const world = await startAlertsApp(start);
    onTestFinished(() => world.close());
    await world.vote(LOST);
    await world.instance({ state: 'unreachable', clients: null });
    await world.pass();
    await world.pass(600);
    const open = await world.alerts('?state=open');
    expect(open.map(({ rule }) => rule)).toEqual(expect.arrayContaining(['vote_lost', 'arbiter_unreachable']));
    const path = `/v1/arbiters/${world.arbiterId}/forget`;
    expect(codesIn((await world.admin.post(path).expect(409)).body)).toContain('arbiter_has_clusters');
    await world.admin.post(path).send({ withClusters: true }).expect(200);
    expect(await world.alerts()).toMatchObject(open.map(() => ({ resolution: 'gone' })));
    expect(world.notices.filter(({ event }) => event === 'alert.resolved')).toHaveLength(open.length);
    for (const list of ['arbiters', 'clusters', 'host-keys', 'renewals'])
      expect((await shown(world.admin, `/v1/${list}`)).items).toEqual([]);
  });
});

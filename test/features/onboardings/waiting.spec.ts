import { afterEach, beforeEach, expect, it } from 'vitest';
import type { IssuedInvitation, WaitingCluster } from '../../../client/umpire.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf, CLUSTER_NAME, DONE } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { shown } from '../records/requests.ts';
import { requestsOf, runLine, startUnregistered } from './onboardings-app.ts';

onEachDatabase('Clusters that wait for approval', (start) => {
  let app: JobsApp, user: User, invitation: IssuedInvitation;
  beforeEach(async () => {
    app = await startUnregistered({ start });
    app.hosts.before('remove-tunnel.sh', () => DONE);
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    invitation = (await app.admin.post('/v1/invitations').send({ customer: 'Dental', reusable: {} }).expect(201)).body;
  });
  afterEach(async () => {
    user[Symbol.dispose]();
    await app.close();
  });

  const callIn = async (...nodes: number[]): Promise<void> => {
    for (const node of nodes) await runLine(app, invitation.lines[0]!, node);
    await app.tick('read-waiting-hosts');
  };
  const waiting = async (): Promise<WaitingCluster[]> => (await shown(app.admin, '/v1/waiting-clusters')).items;
  const records = async (): Promise<number[]> =>
    Promise.all(['clusters', 'tunnels'].map(async (kind) => (await shown(app.admin, `/v1/${kind}`)).items.length));
  const expire = async (): Promise<void> => {
    app.clock.advance(7 * DAY_MS);
    await app.tick('drop-waiting-hosts');
  };
  const removals = () => app.hosts.calls.filter(({ script }) => script === 'remove-tunnel.sh').length;

  it('are grouped although their nodes call in days apart, and change only after the approval', async () => {
    const { create, next, approve, afterJob } = requestsOf(app.admin);
    await callIn(2);
    const [half] = await waiting();
    const nodes = [{ tunnelId: null }, { tunnelId: half!.id, address: addressOf(2) }];
    expect(half).toMatchObject({ name: CLUSTER_NAME, customerName: 'Dental', state: 'incomplete', nodes });
    await app.admin.post('/v1/onboardings').send({ waitingClusterId: half!.id }).expect(409);
    expect(await records()).toEqual([0, 1]);

    app.clock.advance(5 * DAY_MS);
    await callIn(1);
    expect(await waiting()).toMatchObject([{ id: half!.id, state: 'ready', canOnboard: true }]);
    const { agent } = await app.tokenFor({ scopes: ['operate'], customerId: app.customerId });
    expect((await shown(agent, '/v1/waiting-clusters')).items).toEqual([]);
    await agent.post('/v1/onboardings').send({ waitingClusterId: half!.id }).expect(404);

    const planned = await next(await create({ waitingClusterId: half!.id }));
    expect([planned.stage, app.hosts.changes]).toEqual(['plan', []]);
    expect(await afterJob(await approve(planned))).toMatchObject({ stage: 'done' });
    expect(await waiting()).toEqual([]);
    await expire();
    expect([await records(), removals()]).toEqual([[1, 2], 0]);
  });

  it('are dropped when the invitation expires, with the record that was made for a plan', async () => {
    await callIn(1, 2);
    expect(await user.run('onboard', '--waiting')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('--yes'),
    });
    await app.tick('drop-waiting-hosts');
    expect(await records()).toEqual([1, 2]);
    const all = await waiting();
    expect((await shown(app.admin, `/v1/waiting-clusters?clusterId=${all[0]?.clusterId}`)).items).toEqual(all);
    expect((await shown(app.admin, `/v1/waiting-clusters?clusterId=${all[0]?.id}`)).items).toEqual([]);
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    await expire();
    expect([await waiting(), removals()]).toEqual([[], 0]);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await app.tick('drop-waiting-hosts');
    expect([await records(), removals()]).toEqual([[0, 0], 2]);
  });

  it('stay after a job that has failed, and are tried again by the same command', async () => {
    await callIn(1, 2);
    app.hosts.before('request-key.sh', () => refusing('key_not_made'));
    expect(await user.run('onboard', '--waiting', '--yes')).toMatchObject({ out: expect.stringContaining('0 of 1') });
    expect(await waiting()).toMatchObject([{ state: 'blocked', canOnboard: true, findings: [{}] }]);
    expect((await user.run('status')).out).toMatch(/^Dental .* blocked$/m);
    expect(await user.run('onboard', '--waiting', '--yes')).toMatchObject({ out: expect.stringContaining('0 of 1') });
    expect((await shown(app.admin, '/v1/jobs?kind=onboard')).items).toHaveLength(2);
    await expire();
    expect([await records(), removals()]).toEqual([[1, 2], 0]);
  });

  it('are not chosen by a name that several have', async () => {
    app.hosts.ringKeys.clear();
    await callIn(1, 2);
    const [{ id }] = (await waiting()) as [WaitingCluster];
    const ran = await user.run('onboard', '--waiting', CLUSTER_NAME, '--yes');
    expect(ran).toMatchObject({ exitCode: 2, err: expect.stringContaining(id) });
    expect(await user.run('onboard', '--waiting', id, '--yes')).toMatchObject({ exitCode: 0 });
  });

  it('are not registered under another name than the one that was listed', async () => {
    await callIn(1, 2);
    for (const node of app.hosts.cluster.nodes) node.config = node.config.replace(CLUSTER_NAME, 'another');
    expect(await user.run('onboard', '--waiting', '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('now report another name or other nodes'),
    });
    expect([await records(), app.hosts.changes]).toEqual([[0, 2], []]);
    expect((await user.run('onboard', '--waiting', '--plan')).out).toMatch(/^Dental +another /m);
  });
});

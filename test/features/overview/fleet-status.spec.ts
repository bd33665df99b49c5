import { afterAll, beforeAll, expect, it } from 'vitest';
import type { FleetStatus, Incident } from '../../../client/umpire.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN } from '../alerts/timeline.ts';
import { nodeDown, withoutArbiter } from '../alerts/troubled-votes.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';

/* A node of Mill's cluster has been down for minutes. Six clusters of Bakery have just lost their arbiter, one of them in maintenance. */
onEachDatabasePreferringPostgres('what needs attention', (start) => {
  let app: AlertsApp;
  let user: User;
  beforeAll(async () => {
    app = await startAlertsApp(start);
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const [customerId, mill] = [await app.customer('Mill'), await app.cluster('mill')];
    await app.database.write((tx) => tx.manager.update(Cluster, { id: mill }, { customerId }));
    await app.instance({});
    await app.vote({});
    await app.vote({ ...nodeDown('mill'), customerId }, mill);
    for (const seconds of [120, 15, 60, 60]) await app.pass(seconds);
    await app.instance(ARBITER_DOWN);
    await app.vote(withoutArbiter('duo'));
    for (const name of ['a', 'b', 'c', 'd', 'e']) {
      app.clock.advance(1_000);
      await app.vote(withoutArbiter(name), await app.cluster(name));
    }
    const window = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)), reason: 'Reboot' };
    await app.admin
      .post('/v1/maintenance-windows')
      .send({ ...window, clusterId: app.clusterId })
      .expect(201);
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
  });

  const statusOf = async (query = '', agent = app.admin): Promise<FleetStatus> =>
    (await agent.get(`/v1/fleet/status${query}`).expect(200)).body;

  it('has each fault once, and all clusters only on request', async () => {
    const status = await statusOf();
    expect(status).toMatchObject({
      needsAttention: true,
      summary: { headline: { kind: 'votes_not_ok', count: 7, severity: 'warning' } },
      incidents: [{ clusterName: 'mill' }],
      troubles: [{ total: 6, first: ['duo', 'a', 'b', 'c', 'd'].map((name) => ({ name })) }],
      qnetds: [],
    });
    expect([status.summary.arbiters?.notOk.length, status.clusters]).toEqual([1, undefined]);
    const { body } = await app.admin.get('/v1/clusters?state=not-ok&sort=trouble').expect(200);
    expect((await statusOf('?withClusters=true')).clusters).toEqual(body.items);
  });

  it('shows a customer nothing of others', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const status = await statusOf('?withClusters=true', agent);
    expect(status).toMatchObject({ summary: { headline: { count: 6 } }, incidents: [], troubles: [{ total: 6 }] });
    expect(JSON.stringify(status)).not.toMatch(/mill|north/i);
  });

  it('is what umpire status prints', async () => {
    const { out, exitCode } = await user.run('status');
    expect([exitCode, ...out.split('\n\n').map((block) => block.split(/ {2}|\n/)[0])]).toEqual([
      1,
      '7 of 7 clusters need attention',
      'Mill/mill',
      'Bakery/duo (in maintenance), Bakery/a, Bakery/b, Bakery/c, Bakery/d and 1 more',
    ]);
    const json = JSON.parse((await user.run('status', '--json')).out) as FleetStatus;
    expect(Object.keys(json).join()).toBe(
      'summary,freeze,clusters,incidents,invitations,waiting,approvals,rebootLocks',
    );
    expect(json.clusters).toHaveLength(7);
  });

  it('counts the clusters without a vote separately', async () => {
    const putIn = (state: Cluster['state']) =>
      app.database.write((tx) => tx.manager.update(Cluster, { name: 'e' }, { state }));
    await putIn('registered');
    const { out } = await user.run('status');
    await putIn('onboarded');
    expect(out).toMatch(/^6 of 6 clusters need attention\n1 cluster has no vote\./);
  });

  it('is listed by umpire incidents, which exits with 1 while one is open', async () => {
    const { out, exitCode } = await user.run('incidents');
    expect([exitCode, ...out.trim().split('\n')]).toEqual([
      1,
      expect.stringMatching(/^ID +NAME +SEVERITY +SINCE +(TAKEN +)?WHAT$/),
      expect.stringMatching(/^[\da-f-]{36} +Mill\/mill +error .* mill-2\.example is down\.$/),
    ]);
    const { items } = JSON.parse((await user.run('incidents', 'mill', '--json')).out) as { items: Incident[] };
    expect(items).toEqual((await statusOf()).incidents);
    expect(await user.run('incidents', '--state', 'resolved')).toEqual({
      exitCode: 0,
      out: '',
      err: 'No incident is resolved.\n',
    });
  });

  it.each(['incidents', 'history'])('is narrowed to a customer in umpire %s', async (command) => {
    const namesOf = async (...args: string[]) => (await user.run(command, '--quiet', ...args)).out;
    expect(await namesOf('--customer', 'Mill')).toBe('Mill/mill\n');
    expect(await namesOf('mill', '--customer', 'Mill')).toBe('Mill/mill\n');
    expect(await user.run(command, '--customer', 'Bakery')).toMatchObject({ exitCode: 0, out: '' });
    expect(await namesOf('north', '--customer', 'Bakery')).toBe('');
    expect((await user.run(command, '--customer', 'Nobody')).err).toContain('No customer is called "Nobody"');
  });
});

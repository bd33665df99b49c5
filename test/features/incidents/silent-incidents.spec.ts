import { afterAll, beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { User } from '../../cli/user.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { absent, found, nodeDown, onBoth, withoutArbiter, type Vote } from '../alerts/troubled-votes.ts';

onEachDatabasePreferringPostgres('what stayed silent', (start) => {
  let app: AlertsApp;
  let millId: string;

  beforeAll(async () => {
    app = await startAlertsApp(start);
    millId = await app.customer('Mill');
    const mill = await app.cluster('mill');
    await app.database.write((tx) => tx.manager.update(Cluster, { id: mill }, { customerId: millId }));
    const lasts = async (seconds: number, vote: Vote, clusterId = app.clusterId) => {
      const customerId = clusterId === mill ? millId : app.customerId;
      await app.vote({ ...vote, customerId }, clusterId);
      for (const step of [2, 8, seconds - 10]) await app.pass(step);
      await app.vote({ customerId }, clusterId);
      await app.instance({});
      for (const step of [2, 130, 3_600]) await app.pass(step);
    };
    await app.instance({});
    await app.pass(120);
    for (const seconds of [20, 40]) await lasts(seconds, absent(...onBoth('duo', 'qdevice_down')));
    await lasts(30, absent(...onBoth('mill', 'qdevice_down')), mill);
    await app.instance({ state: 'unreachable', findings: [found('ssh_connect_timeout', 'north')] });
    await lasts(60, withoutArbiter('duo'));
    await lasts(600, nodeDown('duo'));
  });
  afterAll(() => app.close());

  it('is in the history of its cluster, beside what was told', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: (await app.tokenFor({ scopes: ['read'] })).token });
    const { out, exitCode } = await user.run('history', 'duo');
    expect(exitCode).toBe(0);
    expect(out.trim().split('\n').slice(1)).toEqual([
      expect.stringMatching(/^Bakery\/duo .* 22 s +none +check +The quorum device is not running/),
      expect.stringMatching(/^Bakery\/duo .* 42 s +none +check +The quorum device is not running/),
      expect.stringMatching(/^north .* none +check +The arbiter north does not answer/),
      expect.stringMatching(/^Bakery\/duo .* 10 min 2 s +no receiver +check +duo-2.example is down/),
    ]);
  });
});

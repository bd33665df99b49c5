import { beforeAll, expect, it } from 'vitest';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf, CLUSTER_NAME } from '../fake-cluster.ts';
import { readJson } from '../reports/reports-app.ts';
import { startConformanceApp } from './conformance-app.ts';

const COMMAND = `umpire reconcile 'The customer/${CLUSTER_NAME}'`;

onEachDatabase('the advice about a failed check', (start) => {
  let alerts: ReturnType<typeof handsOn>;
  const app = forAllTests(() => startConformanceApp(start));
  beforeAll(async () => {
    alerts = handsOn(app, { ...app, instanceId: '' });
    await app.database.write((tx) => tx.manager.update(Node, { address: addressOf(2) }, { name: 'pve-2' }));
    app.hosts.printed.set(addressOf(2), { ...app.hosts.printed.get(addressOf(2)), boot: output('disabled') });
    await app.checkNow('clusters');
    await alerts.pass(11);
    await alerts.pass(15 * 60);
  });

  it('is the action of its incident', async () => {
    const { body } = await app.admin.get('/v1/incidents?state=open').expect(200);
    const request = { method: 'POST', path: '/v1/jobs', body: { kind: 'reconcile', clusterId: app.clusterId } };
    expect(body.items.map(({ diagnosis }: { diagnosis: object }) => diagnosis)).toContainEqual(
      expect.objectContaining({
        cause: 'not_conformant',
        culprits: ['pve-2'],
        action: { command: COMMAND, hosts: [], request },
      }),
    );
  });

  it('names the failed check and its cure, in each language', () => {
    const { diagnosis } = alerts.incidentNotices.find(({ data }) => data['rule'] === 'not_conformant')?.data ?? {};
    const saying = (what: string, next: string) => ({
      what: expect.stringContaining(what) as string,
      next: expect.stringContaining(next) as string,
    });
    expect(diagnosis).toMatchObject({
      ...saying('as it must be. Failed check: “The device would start after a reboot”.', 'Reconcile the cluster'),
      translations: {
        de: saying('Fehlgeschlagene Prüfung: „Das Device', 'Gleichen Sie den Cluster ab'),
        fr: saying('Contrôle en échec', 'Réconciliez le cluster'),
      },
    });
  });

  it('names the cluster in the notices of the alert and of the incident, also for the customer', () => {
    const notices = [...alerts.notices, ...alerts.incidentNotices].filter(
      ({ data }) => data['rule'] === 'not_conformant',
    );
    expect(notices.map(({ event }) => event)).toEqual(['alert.opened', 'incident.opened']);
    for (const content of notices.flatMap((notice) => [notice, notice.forCustomer])) {
      expect(content?.text).toContain(COMMAND);
      expect(content?.data['findings']).toMatchObject([
        { subject: addressOf(2), message: expect.stringContaining(COMMAND) as string },
      ]);
    }
  });

  it('names the cluster in a report', async () => {
    const period = { from: iso(plus(app.clock.now(), -HOUR_MS)), to: iso(app.clock.now()) };
    const { tables } = await readJson(app.admin, { kind: 'conformance', ...period });
    expect(tables['notMet']).toMatchObject([{ mend: expect.stringContaining(COMMAND) as string }]);
  });
});

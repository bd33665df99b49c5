import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import type { ClusterLines, Extent } from '../../../src/votes/rules/lines/line.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { ABSENT, found, startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { ALLOWED, registerAt, settled } from '../delivery/receiver.ts';

const lines = (extent: Extent, ...roundTrips: (number | null)[]): { lines: ClusterLines } => {
  const rest = { retransmittedPercent: 0, reconnections: 0 };
  return { lines: { extent, nodes: roundTrips.map((roundTripMs, at) => ({ nodeId: at + 1, roundTripMs, ...rest })) } };
};

describe('a bad line', () => {
  let app: AlertsApp;
  let pairId: string;

  beforeEach(async () => {
    app = await startAlertsApp(startApp, { config: ALLOWED });
    pairId = await app.cluster('pair');
    await app.database.write(async (tx) => {
      for (const { id, position } of await tx.manager.find(Node))
        await tx.manager.update(Node, { id }, { nodeId: position + 1 });
    });
    await app.instance({});
  });
  afterEach(() => app.close());

  const open = async (): Promise<Incident[]> =>
    (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items;
  const subjects = () => app.incidentNotices.filter((one) => !one.isForCustomerOnly).map(({ subject }) => subject);
  const both = async (state: Parameters<AlertsApp['vote']>[0], seconds: number): Promise<void> => {
    for (const id of [app.clusterId, pairId]) await app.vote(state, id);
    await app.pass();
    await app.pass(seconds);
  };

  it('of one node is an incident after ten minutes, which ends only when the line is measured as good', async () => {
    await app.vote(lines('node', 20, 900));
    await app.pass();
    await app.pass(590);
    expect(await open()).toEqual([]);
    await app.pass(10);
    expect(await open()).toMatchObject([
      {
        key: `bad_line:cluster:${app.clusterId}`,
        severity: 'warning',
        diagnosis: {
          what: 'duo-2.example has a bad connection to the arbiter.',
          translations: { de: { what: 'duo-2.example hat eine schlechte Verbindung zum Arbiter.' } },
        },
      },
    ]);
    await both(lines('node', 20, null), 900);
    expect(await open()).toHaveLength(1);
    await both(lines('node', 20, 20), 900);
    expect(await open()).toEqual([]);
  });

  it.each([
    ['is slow', { roundTripMs: 900, reconnections: 6 }, 2],
    ['only keeps breaking', { roundTripMs: 20, reconnections: 6 }, 0],
  ])('is told to the customer only if it lasts: it %s', async (_, figures, count) => {
    const web = await startWebServer();
    onTestFinished(() => web.close());
    const provider = await registerAt(app, web, { format: 'slack' });
    const customer = await registerAt(app, web, { format: 'slack', customerId: app.customerId });
    const nodes = [1, 2].map((nodeId) => ({ nodeId, retransmittedPercent: 0, ...figures }));
    await both({ lines: { extent: 'site', nodes } }, 600);
    await both(lines('node', 20, 20), 900);
    expect(await settled(app, provider.id)).toHaveLength(2);
    expect(await settled(app, customer.id)).toHaveLength(count);
  });

  it('of a site is one incident, in which an outage of that site does not hide', async () => {
    await both(lines('site', 900, 900), 600);
    const key = `site:${app.customerId}:line`;
    expect(await open()).toMatchObject([{ key, clusterId: null, affected: { clusters: 2 } }]);
    expect((await open())[0]?.diagnosis.culprits).toHaveLength(4);

    await both({ ...ABSENT, findings: found('cluster_absent_at_arbiter') }, 60);
    expect((await open()).map((one) => [one.key, one.diagnosis.cause]).toSorted()).toEqual([
      [`site:${app.customerId}`, 'device_disconnected'],
      [key, 'bad_line'],
    ]);
  });

  it('of the arbiter is one incident, into which those of its sites are merged', async () => {
    await both(lines('site', 900, 900), 600);
    await both(lines('arbiter', 900, 900), 2);
    expect(await open()).toMatchObject([
      { key: `arbiter:${app.arbiterId}:line`, customerId: null, affected: { clusters: 2 } },
    ]);
    expect(subjects()).toContain('[warning] The arbiter north has a bad connection to most of its clusters.');
    expect((await app.admin.get('/v1/incidents?state=resolved')).body.items).toMatchObject([{ resolution: 'merged' }]);
  });
});

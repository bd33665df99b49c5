import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { SightedIncidents1764000122100 } from '../../../migrations/1764000122100-sighted-incidents.ts';
import { Incident, SightingRow } from '../../../src/incidents/incident.entity.ts';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { InstanceStateRow } from '../../../src/votes/store/vote.entity.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN, QNETD_DOWN, Timeline } from '../alerts/timeline.ts';
import {
  absent,
  ARBITER_AWAY,
  dark,
  degraded,
  found,
  nodeDown,
  onBoth,
  stopped,
  withoutArbiter,
  withoutQnetd,
  type Vote,
} from '../alerts/troubled-votes.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { onEachDatabase } from '../each-database.ts';

const [ONE, TWO] = ['duo-1.example', 'duo-2.example'];
const unknown = (...findings: ReturnType<typeof found>[]): Vote => ({
  state: 'unknown',
  presence: 'unknown',
  findings,
});
const NO_SSHD = found('node_unreachable', ONE, { reason: 'ssh_connection_refused' });
const NO_KEY = found('node_unreachable', ONE, { reason: 'ssh_authentication_failed' });
const DEVICE_STOPPED = found('qdevice_down', TWO);

onEachDatabase('two faults at once (invariant 48)', (start) => {
  let app: AlertsApp;
  let timeline: Timeline;

  beforeEach(async () => {
    app = await startAlertsApp(start, { config: ALLOWED });
    await app.instance({});
    await app.pass(150);
    timeline = new Timeline(app);
  });
  afterEach(() => app.close());

  const subjects = () => timeline.messages.map(({ second, subject }) => `${second} ${subject}`);

  it('a crash is reported while the other node refuses SSH', async () => {
    const crashed = [found('node_unreachable', TWO, { reason: 'ssh_connect_timeout' }), found('node_offline', TWO)];
    await timeline.play(
      [180, unknown(NO_SSHD)],
      [60, unknown(found('no_fresh_node_view', 'duo'), NO_SSHD, ...crashed)],
    );
    expect(subjects()).toEqual([
      `145 Bakery/duo: [error] ${ONE} refuses SSH connections.`,
      `210 Bakery/duo: [error] ${TWO} is down.`,
    ]);
  });

  it('a reboot of the arbiter sends nothing while a node refuses the key', async () => {
    const rebooting = absent(ARBITER_AWAY, NO_KEY, found('device_not_connected', TWO));
    await timeline.play([180, unknown(NO_KEY)], [100, rebooting, ARBITER_DOWN], [400, unknown(NO_KEY)]);
    expect(subjects()).toEqual([`120 Bakery/duo: [error] ${ONE} refuses Umpire’s SSH key.`]);
    await timeline.heal();
    expect(subjects().slice(1)).toEqual([expect.stringContaining('Resolved')]);
  });

  it('a short break at another site of the customer sends no update', async () => {
    const shop = await app.cluster('shop');
    await timeline.play([200, dark('duo')]);
    await app.vote(dark('shop'), shop);
    await timeline.play([130, dark('duo')]);
    await app.vote({}, shop);
    await timeline.play([400, dark('duo')]);
    expect(timeline.messages).toHaveLength(1);
  });

  it('a fault that may have ended while another one hid it is not reported', async () => {
    await timeline.play([60, degraded('duo', DEVICE_STOPPED)], [120, dark('duo')]);
    await timeline.heal();
    expect(timeline.messages).toEqual([]);
  });

  it('a crash gets its grace period, although a cut link of the same node was reported long before', async () => {
    const refusing = found('node_unreachable', TWO, { reason: 'ssh_authentication_failed' });
    const apart = [refusing, found('node_offline', TWO)];
    await timeline.play([30, { ...stopped('duo'), findings: [found('quorum_lost', 'duo'), ...apart] }]);
    await timeline.play([10, degraded('duo', ...apart)], [300, unknown(refusing)]);
    const earlier = timeline.messages.length;
    await timeline.play([10, degraded('duo', ...apart)], [30, nodeDown('duo')]);
    expect(subjects().slice(earlier)).toEqual([`370 Bakery/duo: [error] ${TWO} is down.`]);
  });

  it('a dark site is not resolved while one of its nodes has not answered', async () => {
    const away = (node: string) => found('node_unreachable', node, { reason: 'tunnel_absent' });
    const starting = found('node_offline', ONE, { isStarting: true });
    await timeline.play([200, dark('duo')], [10, degraded('duo', away(ONE), starting, found('client_absent', ONE))]);
    await timeline.play([140, unknown(found('cluster_absent_at_arbiter', 'duo'), ...onBoth('duo', 'node_view_stale'))]);
    expect(subjects().filter((one) => one.includes('Resolved'))).toEqual([]);
  });

  it('announced maintenance covers a second fault, but not the one from before', async () => {
    await timeline.play([100, unknown(NO_SSHD)]);
    const from = app.clock.now();
    await app.announce({ createdAt: from, from, to: plus(from, 60 * MINUTE_MS) });
    await timeline.play([300, degraded('duo', NO_SSHD, DEVICE_STOPPED)]);
    expect(subjects()).toEqual([`145 Bakery/duo: [error] ${ONE} refuses SSH connections.`]);
  });

  it('the customer whose qnetd is repaired is told that, although another one stays stopped', async () => {
    const [millId, clusterId, instanceId] = [await app.customer('Mill'), await app.cluster('mill'), randomUUIDv7()];
    await app.database.write(async ({ manager }) => {
      const own = await manager.findOneByOrFail(QnetdInstance, { id: app.instanceId });
      await manager.insert(QnetdInstance, { ...own, id: instanceId, customerId: millId, port: 5410 });
      await manager.update(Cluster, { id: clusterId }, { customerId: millId, instanceId });
      const [since, judgedAt, evaluateAt] = [app.clock.now(), app.clock.now(), app.clock.now()];
      await manager.insert(InstanceStateRow, {
        instanceId,
        arbiterId: app.arbiterId,
        since,
        judgedAt,
        evaluateAt,
        ...QNETD_DOWN,
      });
    });
    const web = await startWebServer();
    onTestFinished(() => web.close());
    for (const customerId of [app.customerId, millId]) await registerAt(app, web, { format: 'slack', customerId });
    await app.vote({ ...withoutQnetd('mill'), customerId: millId }, clusterId);
    await timeline.play([200, withoutQnetd('duo'), QNETD_DOWN], [400, {}]);
    const toCustomers = app.incidentNotices.filter((one) => one.isForCustomerOnly).map(({ subject }) => subject);
    expect(toCustomers.toSorted()).toEqual([
      'Bakery: Resolved: The arbiter has a qnetd that is not running.',
      'Bakery: [critical] The arbiter has a qnetd that is not running.',
      'Mill: [critical] The arbiter has a qnetd that is not running.',
    ]);
    expect(app.incidentNotices.findLast((one) => !one.isForCustomerOnly)?.text).toMatch(
      /Affects 1 cluster:\n• Mill\/mill/,
    );
  });

  it('each of more clusters than a round assesses gets its own fault reported while the arbiter is off', async () => {
    const ids: string[] = [];
    for (let count = 0; count < 55; count += 1) ids.push(await app.cluster(`c${count}`));
    for (const [count, id] of ids.entries()) await app.vote(withoutArbiter(`c${count}`), id);
    await timeline.play([150, withoutArbiter('duo'), ARBITER_DOWN]);
    for (const count of [0, 54])
      await app.vote(absent(ARBITER_AWAY, found('qdevice_down', `c${count}-1.example`)), ids[count]);
    await timeline.play([145, withoutArbiter('duo'), ARBITER_DOWN]);
    expect(timeline.messages.map(({ second }) => second)).toEqual([145, 295, 295]);
  });

  it.each<[string, Vote]>([
    ['shows', degraded('duo', DEVICE_STOPPED)],
    [
      'is hidden',
      degraded('duo', found('node_unreachable', TWO, { reason: 'tunnel_absent' }), found('client_absent', TWO)),
    ],
  ])('an incident of an earlier version goes on without a message if its cause %s', async (_, vote) => {
    await timeline.play([200, degraded('duo', DEVICE_STOPPED)]);
    await app.database.write(async ({ manager }) => {
      const { id, notified } = await manager.findOneByOrFail(Incident, { state: 'open' });
      await manager.update(
        Incident,
        { id },
        { notified: { severity: notified!.severity, assessment: notified!.assessment } as never },
      );
      await manager.clear(SightingRow);
      const migration = new SightedIncidents1764000122100();
      await migration.down(manager.queryRunner!);
      await migration.up(manager.queryRunner!);
    });
    await timeline.play([100, vote], [400, degraded('duo', DEVICE_STOPPED)]);
    await timeline.heal();
    expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
  });
});

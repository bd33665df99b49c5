import { afterEach, beforeEach, expect, it } from 'vitest';
import { HOUR_MS, iso, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { RotationSchedules } from '../../../src/renewal/rotation-schedules.ts';
import { User } from '../../cli/user.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Playback } from '../alerts/playback.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { LONG_MS, PlayedCluster, REBOOT } from './played-cluster.ts';

onEachDatabase('a node in HA’s maintenance mode', (start) => {
  let app: AlertsApp;
  let cluster: PlayedCluster;

  beforeEach(async () => {
    app = await startAlertsApp(start);
    cluster = await PlayedCluster.of(app, 'pve');
  });
  afterEach(() => app.close());

  it.each([REBOOT, 'a node crashes'] as const)('is announced while %s, until the mode ends', async (name) => {
    const from = iso(app.clock.now());
    await cluster.request('duo-2');
    const event = new Playback(name, 0, 12 * MINUTE_MS);
    await cluster.play(event, 0, 40 * SECOND_MS, SECOND_MS);
    await cluster.play(event, 40 * SECOND_MS, event.toMs + 20 * SECOND_MS);
    expect([await app.alerts(), app.incidentNotices]).toEqual([[], []]);
    expect(await cluster.windows()).toMatchObject([{ clusterId: app.clusterId, haNode: 'duo-2' }]);
    const path = `/v1/clusters/${app.clusterId}/availability?from=${from}&to=${iso(app.clock.now())}`;
    const { body } = await app.admin.get(path).expect(200);
    expect(body.incidents).toMatchObject([{ inMaintenance: true }]);
    await cluster.request();
    expect(await cluster.openWindows()).toEqual([]);
  });

  it('is announced even if it has left before Umpire reads the request', async () => {
    const event = new Playback(REBOOT, 0, LONG_MS);
    cluster.requested = ['duo-2'];
    await cluster.read(event, 20 * SECOND_MS, ['arbiter']);
    await cluster.lasting(REBOOT, 360, 25);
    expect(await app.alerts()).toEqual([]);
  });

  it('does not excuse its peer', async () => {
    await cluster.request('duo-2');
    await cluster.lasting('node 1 is shut down', 30);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([
      [],
      expect.arrayContaining(['next_failure_fatal']),
    ]);
  });

  it('does not excuse a missing vote, and is announced again afterwards, with the same end', async () => {
    await cluster.request('duo-2');
    const [first] = await cluster.openWindows();
    await cluster.lasting('qnetd stops', 15);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([[], expect.arrayContaining(['vote_absent'])]);
    await cluster.well(10);
    expect(await cluster.openWindows()).toMatchObject([{ from: iso(app.clock.now()), to: first?.to }]);
  });

  it('does not excuse a lost quorum', async () => {
    await cluster.request('duo-2');
    await cluster.lasting('corosync stops while no device runs', 60);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([[], expect.arrayContaining(['vote_lost'])]);
  });

  it('outlasts a failed reading of its peer, but not two minutes without one', async () => {
    await cluster.request('duo-2');
    await cluster.lasting(REBOOT, 60);
    cluster.silent = ['duo-1'];
    await cluster.lasting(REBOOT, 60, 60);
    cluster.silent = [];
    await cluster.lasting(REBOOT, 120, 120);
    expect([await cluster.windows(), await app.alerts()]).toMatchObject([[{ haNode: 'duo-2' }], []]);
    cluster.silent = ['duo-1'];
    await cluster.lasting(REBOOT, 130, 240);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([
      [],
      expect.arrayContaining(['vote_unknown']),
    ]);
  });

  it('is reported if it is away after four hours, and announced again only after a new request', async () => {
    await cluster.request('duo-2');
    await cluster.lasting(REBOOT, 60);
    app.clock.advance(4 * HOUR_MS - 3 * MINUTE_MS);
    await cluster.lasting(REBOOT, 30, 60);
    expect(await cluster.rules()).toEqual([]);
    await cluster.lasting(REBOOT, 150, 90);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([
      [],
      expect.arrayContaining(['next_failure_fatal']),
    ]);
    await cluster.well(20);
    expect(await cluster.openWindows()).toEqual([]);
    await cluster.request();
    await cluster.request('duo-2');
    expect(await cluster.openWindows()).toHaveLength(1);
  });

  it('does not cover the time in which Umpire has not watched', async () => {
    await cluster.request('duo-2');
    const middle = plus(app.clock.now(), 30 * MINUTE_MS);
    app.clock.advance(HOUR_MS);
    await cluster.well(10);
    const covering = (await cluster.windows()).filter(
      ({ from, to }) => Date.parse(from) < middle && middle < Date.parse(to),
    );
    expect([covering.length, (await cluster.openWindows()).length]).toEqual([0, 1]);
  });

  it('stays unannounced after a person has ended its window', async () => {
    await cluster.request('duo-2');
    const [window] = await cluster.openWindows();
    await app.admin.delete(`/v1/maintenance-windows/${window?.id}`).set('If-Match', '*').expect(204);
    await cluster.lasting(REBOOT, 30);
    expect([await cluster.openWindows(), await cluster.rules()]).toEqual([
      [],
      expect.arrayContaining(['next_failure_fatal']),
    ]);
  });

  it('is not in the way of cancelling the window that a person has planned', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    await cluster.request('duo-2');
    expect(await user.run('maintenance', 'duo', '30m')).toMatchObject({ exitCode: 0 });
    expect(await user.run('maintenance', 'cancel', 'duo')).toMatchObject({ exitCode: 0 });
    expect(await cluster.openWindows()).toMatchObject([{ haNode: 'duo-2' }]);
  });

  it('lets no renewal begin outside its schedule', async () => {
    await cluster.request('duo-2');
    const { clusterId, customerId, arbiterId } = app;
    const schedules = app.umpire.app.get(RotationSchedules, { strict: false });
    const hours = await schedules.hoursOf(app.database.read, { clusterId, customerId, arbiterId });
    expect([(await cluster.openWindows()).length, hours.windows]).toEqual([1, []]);
  });
});

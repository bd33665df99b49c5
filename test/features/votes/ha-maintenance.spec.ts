import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MaintenanceWindow } from '../../../client/umpire.ts';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, iso, MINUTE_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { RotationSchedules } from '../../../src/renewal/rotation-schedules.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import { nodeSource, type NewReading, type Source } from '../../../src/votes/store/source.ts';
import { User } from '../../cli/user.ts';
import { HOSTS, type EventName, type HostName } from '../../fixtures/faults/recording.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Playback } from '../alerts/playback.ts';
import { found } from '../alerts/troubled-votes.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { told } from '../fake-cluster.ts';

const REBOOT = 'node 2 is shut down';
const LONG_MS = 10 * HOUR_MS;

onEachDatabase('a node in HA’s maintenance mode', (start) => {
  let app: AlertsApp;
  let sources: Source[];
  /** The nodes whose maintenance is requested, and the hosts that do not answer. */
  let requested: string[];
  let silent: HostName[];

  beforeEach(async () => {
    app = await startAlertsApp(start);
    const { clusterId, instanceId, arbiterId } = app;
    await app.database.write(async ({ manager }) => {
      await manager.update(Cluster, { id: clusterId }, { kind: 'pve' });
      for (const nodeId of [1, 2]) {
        const recorded = { address: `192.168.1.1${nodeId}`, name: `duo-${nodeId}`, nodeId };
        await manager.update(Node, { address: `duo-${nodeId}.example` }, recorded);
      }
    });
    const nodes = await app.database.read.manager.find(Node, { order: { nodeId: 'ASC' } });
    sources = [{ kind: 'arbiter', instanceId, arbiterId }, ...nodes.map((node) => nodeSource(node))];
    [requested, silent] = [[], []];
    await well(60);
  });
  afterEach(() => app.close());

  const read = async (event: Playback, atMs: number, hosts: readonly HostName[] = HOSTS): Promise<void> => {
    const haPause = told(requested.map((name) => `maintenance ${name}\n`).join(''));
    const readings = hosts.map((host): NewReading => {
      const tools = silent.includes(host) ? null : event.shownBy(host, atMs);
      const ha = host !== 'arbiter' && requested.length > 0 && { haPause };
      const raw = tools ? { tools: { ...tools, ...ha } } : { unreachable: found('ssh_connect_timeout', host) };
      return { source: sources[HOSTS.indexOf(host)] ?? expect.fail(), at: app.clock.now(), raw };
    });
    await app.umpire.app.get(ProcessReadings, { strict: false }).run(readings);
  };
  const play = async (event: Playback, fromMs: number, toMs: number, stepMs = 5 * SECOND_MS): Promise<void> => {
    for (let atMs = fromMs; atMs < toMs; atMs += stepMs) {
      app.clock.advance(stepMs);
      await read(event, atMs);
      await app.pass(0);
    }
  };
  const well = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second += 10) await play(new Playback(REBOOT, 0), -1, 0, 10 * SECOND_MS);
  };
  const lasting = (name: EventName, seconds: number, fromSeconds = 0) =>
    play(new Playback(name, 0, LONG_MS), fromSeconds * SECOND_MS, (fromSeconds + seconds) * SECOND_MS);
  const request = async (...names: string[]): Promise<void> => {
    requested = names;
    await well(10);
  };
  const windows = async (): Promise<MaintenanceWindow[]> =>
    (await app.admin.get('/v1/maintenance-windows').expect(200)).body.items;
  const open = async () => (await windows()).filter(({ to }) => Date.parse(to) > app.clock.now());
  const rules = async () => (await app.alerts('?state=open')).map(({ rule }) => rule);

  it.each([REBOOT, 'a node crashes'] as const)('is announced while %s, until the mode ends', async (name) => {
    const from = iso(app.clock.now());
    await request('duo-2');
    const event = new Playback(name, 0, 12 * MINUTE_MS);
    await play(event, 0, 40 * SECOND_MS, SECOND_MS);
    await play(event, 40 * SECOND_MS, event.toMs + 20 * SECOND_MS);
    expect([await app.alerts(), app.incidentNotices]).toEqual([[], []]);
    expect(await windows()).toMatchObject([{ clusterId: app.clusterId, haNode: 'duo-2' }]);
    const path = `/v1/clusters/${app.clusterId}/availability?from=${from}&to=${iso(app.clock.now())}`;
    const { body } = await app.admin.get(path).expect(200);
    expect(body.incidents).toMatchObject([{ inMaintenance: true }]);
    await request();
    expect(await open()).toEqual([]);
  });

  it('is announced even if it has left before Umpire reads the request', async () => {
    const event = new Playback(REBOOT, 0, LONG_MS);
    requested = ['duo-2'];
    await read(event, 20 * SECOND_MS, ['arbiter']);
    await lasting(REBOOT, 360, 25);
    expect(await app.alerts()).toEqual([]);
  });

  it('does not excuse its peer', async () => {
    await request('duo-2');
    await lasting('node 1 is shut down', 30);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['next_failure_fatal'])]);
  });

  it('does not excuse a missing vote, and is announced again afterwards, with the same end', async () => {
    await request('duo-2');
    const [first] = await open();
    await lasting('qnetd stops', 15);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['vote_absent'])]);
    await well(10);
    expect(await open()).toMatchObject([{ from: iso(app.clock.now()), to: first?.to }]);
  });

  it('does not excuse a lost quorum', async () => {
    await request('duo-2');
    await lasting('corosync stops while no device runs', 60);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['vote_lost'])]);
  });

  it('outlasts a failed reading of its peer, but not two minutes without one', async () => {
    await request('duo-2');
    await lasting(REBOOT, 60);
    silent = ['duo-1'];
    await lasting(REBOOT, 60, 60);
    silent = [];
    await lasting(REBOOT, 120, 120);
    expect([await windows(), await app.alerts()]).toMatchObject([[{ haNode: 'duo-2' }], []]);
    silent = ['duo-1'];
    await lasting(REBOOT, 130, 240);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['vote_unknown'])]);
  });

  it('is reported if it is away after four hours, and announced again only after a new request', async () => {
    await request('duo-2');
    await lasting(REBOOT, 60);
    app.clock.advance(4 * HOUR_MS - 3 * MINUTE_MS);
    await lasting(REBOOT, 30, 60);
    expect(await rules()).toEqual([]);
    await lasting(REBOOT, 150, 90);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['next_failure_fatal'])]);
    await well(20);
    expect(await open()).toEqual([]);
    await request();
    await request('duo-2');
    expect(await open()).toHaveLength(1);
  });

  it('does not cover the time in which Umpire has not watched', async () => {
    await request('duo-2');
    const middle = plus(app.clock.now(), 30 * MINUTE_MS);
    app.clock.advance(HOUR_MS);
    await well(10);
    const covering = (await windows()).filter(({ from, to }) => Date.parse(from) < middle && middle < Date.parse(to));
    expect([covering.length, (await open()).length]).toEqual([0, 1]);
  });

  it('stays unannounced after a person has ended its window', async () => {
    await request('duo-2');
    const [window] = await open();
    await app.admin.delete(`/v1/maintenance-windows/${window?.id}`).set('If-Match', '*').expect(204);
    await lasting(REBOOT, 30);
    expect([await open(), await rules()]).toEqual([[], expect.arrayContaining(['next_failure_fatal'])]);
  });

  it('is not in the way of cancelling the window that a person has planned', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    await request('duo-2');
    expect(await user.run('maintenance', 'duo', '30m')).toMatchObject({ exitCode: 0 });
    expect(await user.run('maintenance', 'cancel', 'duo')).toMatchObject({ exitCode: 0 });
    expect(await open()).toMatchObject([{ haNode: 'duo-2' }]);
  });

  it('lets no renewal begin outside its schedule', async () => {
    await request('duo-2');
    const { clusterId, customerId, arbiterId } = app;
    const schedules = app.umpire.app.get(RotationSchedules, { strict: false });
    const hours = await schedules.hoursOf(app.database.read, { clusterId, customerId, arbiterId });
    expect([(await open()).length, hours.windows]).toEqual([1, []]);
  });
});

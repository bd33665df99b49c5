/** @module-tag thorough */
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { Incident } from '../../client/umpire.ts';
import { sqliteFileIn } from '../../src/platform/database/sqlite-file.ts';
import { User } from '../cli/user.ts';
import { recordGuestStops } from '../lab/guest-stops.ts';
import { guestsOn } from '../lab/ha.ts';
import { allowReboots, type Reboots } from '../lab/reboots.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import {
  AT_HOME,
  bootIdOf,
  expectOneAfterTheOther,
  expectRebooted,
  expectSurvived,
  PATIENCE,
  placementOn,
  startGuests,
  type Pair,
} from './patch-night/hosts.ts';
import { LockedCluster, STATES } from './patch-night/locked-cluster.ts';
import { describeWorld, watched } from './world.ts';

const env = { UMPIRE_RESUME_JOBS: 'yes', UMPIRE_WEBHOOK_ALLOW: '127.0.0.1/32' };
const LONG = { timeout: 900_000 };

/* Each fault meets three clusters at once, with one lock in each state. All intervals and delays are the defaults. */
describeWorld('Faults in a patch night', { env }, (world) => {
  let clusters: LockedCluster[], reboots: Reboots, receiver: WebServer, begunAt: string;

  /** Lets each finish, so that one run shows every state that fails. */
  const inEach = async (work: (cluster: LockedCluster) => Promise<unknown>): Promise<void> => {
    const results = await Promise.allSettled(clusters.map(work));
    const failures = results.flatMap((result, index) =>
      result.status === 'rejected' ? [new Error(`in the state ${STATES[index]}`, { cause: result.reason })] : [],
    );
    if (failures.length > 0) throw new AggregateError(failures);
  };

  /** The incidents of this test that the receiver has heard of. */
  const reported = async (): Promise<Incident[]> => {
    const { items } = await world().client.get<{ items: Incident[] }>('/v1/incidents?limit=200');
    return items.filter(({ id, since }) => since >= begunAt && receiver.seen.some(({ body }) => body.includes(id)));
  };
  const whenReported = (cause: string, customerId: string | null, meanwhile: () => Promise<unknown>) =>
    vi.waitFor(async () => {
      await meanwhile();
      const all = await reported();
      const incident = all.find((one) => one.customerId === customerId && one.diagnosis.cause === cause);
      return incident?.diagnosis ?? expect.fail(`no ${cause} in:\n${all.map((one) => one.diagnosis.what).join('\n')}`);
    }, PATIENCE);

  /** The owner of a granted lock goes on. A drain that has met a fault fails. */
  const expectRightEnd = async (cluster: LockedCluster, rebooted: boolean): Promise<void> => {
    if (cluster.state === 'granted') {
      await cluster.expectPeerRefused();
      await cluster.release(rebooted);
    }
    await cluster.when(cluster.state === 'draining' ? 'failed' : 'released');
    await cluster.expectAtRest();
  };

  /** Every node is rebooted once, in turn, no guest stops, and nobody gets a message. */
  const patchDespite = async (fault: () => Promise<void>): Promise<void> => {
    const nodes = clusters.flatMap((cluster) => cluster.nodes);
    const bootIds = await Promise.all(nodes.map(bootIdOf));
    const stops = await recordGuestStops(nodes);
    const sampler = world().lab.sampler([...STATES]);
    await sampler.start();
    await inEach((cluster) => cluster.enterWithTool());
    await fault();
    await inEach(async (cluster) => {
      await cluster.expectPeerRefused();
      await cluster.goOn();
      await cluster.toolSucceeds();
      expect(await cluster.lock()).toMatchObject({ state: 'released', isBroken: false });
      await cluster.expectAtRest();
      expect(await placementOn(cluster.nodes)).toEqual(AT_HOME);
    });
    const record = await sampler.stop();
    for (const cluster of clusters) expectOneAfterTheOther(record, cluster.nodes, await cluster.reboots());
    await expectRebooted(nodes, bootIds);
    expect([await stops(), await reported()]).toEqual([[], []]);
  };

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    await inventory.prepareArbiter();
    reboots = await allowReboots(
      lab,
      lab.clusters.flatMap(({ nodes }) => nodes),
    );
    clusters = await Promise.all(
      STATES.map(async (state) => {
        await startGuests(lab.cluster(state).nodes as unknown as Pair);
        // The nodes of one customer would share an incident.
        const own = await inventory.another(`${state} Ltd`);
        const id = await own.register(state);
        expect((await own.onboard(id)).state).toBe('done');
        return new LockedCluster(world(), state, { id, customerId: own.customerId }, reboots.ssh);
      }),
    );
    // The lab's ports are open, and conformance has its own suite.
    const { severity, afterSeconds, resolveAfterSeconds } = await client.get('/v1/alert-rules/not_conformant');
    await client.require('PUT', '/v1/alert-rules/not_conformant', {
      enabled: false,
      severity,
      afterSeconds,
      resolveAfterSeconds,
    });
    receiver = await startWebServer();
    const events = ['incident.opened', 'incident.updated'];
    await client.post('/v1/webhooks', { name: 'on call', url: `http://127.0.0.1:${receiver.port}/hook`, events });
  }, LONG.timeout);
  beforeEach(async () => {
    await inEach((cluster) => cluster.bringGuestsHome());
    begunAt = new Date().toISOString();
  });
  afterAll(async () => {
    for (const cluster of clusters ?? []) cluster[Symbol.dispose]();
    await reboots?.[Symbol.asyncDispose]();
    await receiver?.close();
  });

  it('invariant 55: the peer fails, and HA recovers its guests on the node, which keeps the lock', LONG, async () => {
    await inEach(async (cluster) => {
      const { node, peer } = cluster;
      await cluster.enter();
      await peer.powerOff();
      await cluster.goOn();
      const { culprits, next } = await whenReported('node_down', cluster.customerId, () => cluster.expectPeerRefused());
      expect(culprits).toEqual([peer.name]);
      expect(next).toContain(peer.name);
      await expect.poll(() => guestsOn(node), PATIENCE).toEqual(expect.arrayContaining(['vm:100', 'vm:101']));
      if (cluster.state === 'granted') await expect(cluster.ask()).rejects.toMatchObject({ status: 409 });
      await cluster.expectPeerRefused();
      await peer.powerOn();
      await expectRightEnd(cluster, false);
    });
  });

  it(
    'invariant 55: the arbiter fails, and no lock is granted, confirmed or released until it is back',
    LONG,
    async () => {
      const { lab } = world();
      const stops = await recordGuestStops(clusters.flatMap(({ nodes }) => nodes));
      await inEach((cluster) => cluster.enter());
      await watched(world(), STATES, async () => {
        await lab.arbiter.powerOff();
        await inEach((cluster) => cluster.goOn());
        await whenReported('arbiter_down', null, () => inEach((cluster) => cluster.expectPeerRefused()));
        await inEach(async (cluster) => {
          const { grantedAt, endedAt } = await cluster.lock();
          expect([grantedAt === null, endedAt]).toEqual([cluster.state === 'draining', null]);
          if (cluster.state === 'granted') await expect(cluster.ask()).rejects.toMatchObject({ status: 409 });
        });
        await lab.arbiter.powerOn();
        await inEach((cluster) => expectRightEnd(cluster, false));
      });
      expect([await stops(), (await reported()).map(({ diagnosis }) => diagnosis.cause)]).toEqual([
        [],
        ['arbiter_down'],
      ]);
    },
  );

  it('invariant 55: the node does not return, and its lock becomes an incident, but no permission', LONG, async () => {
    await inEach(async (cluster) => {
      const { node, peer } = cluster;
      await cluster.enter();
      const sampler = world().lab.sampler([cluster.state]);
      await sampler.start();
      await node.powerOff();
      await cluster.goOn();
      await expect.poll(() => guestsOn(peer), PATIENCE).toEqual(expect.arrayContaining(['vm:100', 'vm:101']));
      // No lock can be taken for less than five minutes.
      const database = new Sqlite(sqliteFileIn(world().service.dataDirectory));
      database
        .prepare('UPDATE reboot_locks SET due_at = created_at, version = version + 1 WHERE id = ?')
        .run(cluster.lockId);
      database.close();
      const { what, action } = await whenReported('lock_overdue', cluster.customerId, () =>
        cluster.expectPeerRefused(),
      );
      for (const name of [node.name, 'night-shift']) expect(what).toContain(name);
      expect(action?.command).toMatch(/^umpire locks /);
      await cluster.expectPeerRefused();
      await node.powerOn();
      await expectRightEnd(cluster, true);
      expectSurvived(await sampler.stop(), peer);
    });
  });

  it('invariant 55: the tool dies, and its next run finishes', LONG, () =>
    patchDespite(() =>
      inEach(async (cluster) => {
        await cluster.killTool();
        await cluster.expectPeerRefused();
        cluster.startTool('--again');
      }),
    ),
  );

  it('invariant 55: Umpire is killed, and the tool finishes after its restart', LONG, () =>
    patchDespite(() => world().service.restart()),
  );

  it('a restricted plain cluster is patched without an access window', LONG, async () => {
    const { client, inventory, lab } = world();
    const { nodes } = lab.cluster('plain');
    using operator = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    const umpire = async (...words: string[]): Promise<void> => {
      const { exitCode, out, err } = await operator.run('--yes', ...words);
      expect(exitCode, out + err).toBe(0);
    };
    const other = await inventory.another('strict');
    expect((await other.onboard(await other.registerWithOwnKey('plain'))).state).toBe('done');
    await umpire('restrict', 'plain', '--key', new Signer(operator.home, 'operator').keyFile);
    await umpire('window', '--customer', 'strict', '--close');
    const bootIds = await Promise.all(nodes.map(bootIdOf));
    await umpire('patch', 'plain', '--', 'sh', '-c', `${reboots.ssh} $UMPIRE_NODE_ADDRESS systemctl reboot`);
    await expectRebooted(nodes, bootIds);
    for (const node of nodes)
      expect((await node.run('journalctl -t umpire-gate -o cat')).stdout).toMatch(/^ran mark-lock\.sh/m);
  });
});

/**
 * @module-tag sshd
 */
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { PermitsStore } from '../../../src/inventory/permits/permits.store.ts';
import type { Restriction } from '../../../src/inventory/permits/rules/restriction.ts';
import { TunnelAccess } from '../../../src/inventory/tunnels/tunnel-access.ts';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { User } from '../../cli/user.ts';
import { Signer } from '../../unit/corosync/gate/signer.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { created, FINGERPRINT } from '../changes/jobs-app.ts';
import { fingerprintOf } from '../changes/restrictable.ts';
import { RealClock } from '../cli/real-clock.ts';
import { onEachDatabase } from '../each-database.ts';
import { accepts, CallingFleet, publicKeysOf, SLOWLY, trustedBy } from './calling-fleet.ts';

const DONE = { phase: null, tunnels: [], invitations: [] };

/** @returns a function that records the restriction of the cluster, one of whose nodes calls in */
const registerCluster = async (fleet: CallingFleet) => {
  const { app, customerId } = fleet;
  const { id: via, address, credentialId, fingerprint } = await fleet.tunnelOf(await fleet.enrol('pve-1'));
  const login = await created(app.admin, '/v1/ssh-credentials', { name: 'msp', user: 'root', generate: true });
  const arbiter = { name: 'north', address: '192.0.2.9', credentialId: login, hostKeyFingerprint: FINGERPRINT };
  const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
  const nodes = [
    { address, via, credentialId, hostKeyFingerprint: fingerprint },
    { address: '192.0.2.12', credentialId, hostKeyFingerprint: `SHA256:${'B'.repeat(43)}` },
  ];
  const cluster = { customerId, arbiterId, name: 'pve', kind: 'corosync', nodes };
  const clusterId = await created(app.admin, '/v1/clusters', cluster);
  return (restriction: Restriction | null): Promise<void> =>
    app.database.write((tx) =>
      app.umpire.app.get(PermitsStore).storeRestriction(tx, clusterId, restriction, app.clock.now()),
    );
};

onEachDatabase('replacing the keys of the tunnel server', (start) => {
  it('leaves neither the server nor a node with an old key, and breaks no tunnel', async () => {
    await using fleet = await CallingFleet.start(start);
    const node = await fleet.enrol('pve-1');
    const [old, pid] = [await fleet.keys(), node.read('pid')];
    for (const key of old) expect(await accepts(node, key)).toBe(true);
    const progress = await fleet.request('replacement');
    const keys = await fleet.keys();
    expect(progress).toEqual({ ...DONE, fingerprint: keys[0]!.fingerprint, replacedAt: expect.any(String) });
    expect(new Set(publicKeysOf([...old, ...keys])).size).toBe(4);
    expect(trustedBy(node)).toEqual(publicKeysOf(keys));
    for (const key of old) expect(await accepts(node, key)).toBe(false);
    expect([node.read('pid'), node.read('journal'), (await fleet.tunnelOf(node)).state]).toEqual([
      pid,
      '',
      'connected',
    ]);
    const { items } = (await fleet.app.admin.get('/v1/audit/events').expect(200)).body as { items: { kind: string }[] };
    const onNode = ['tunnel.key-change-begun', 'tunnel.keys-changed'];
    expect(items.flatMap(({ kind }) => (/^tunnel.key/.test(kind) ? kind : [])).toReversed()).toEqual([
      'tunnel-keys.replacement-begun',
      ...onNode,
      'tunnel-keys.switched',
      ...onNode,
    ]);
    await fleet.reconnect(node);

    expect(trustedBy(await fleet.enrol('pve-2'))).toEqual(publicKeysOf(keys));
    fleet.intercept = () => expect.fail('a node that has enrolled since needs no change');
    expect(await fleet.settle()).toMatchObject(DONE);

    await fleet.app.stop();
    await fleet.resume({ tunnels: { ...fleet.app.config.tunnels!, key: 'second' } });
    await fleet.reconnect(node);
    expect(await fleet.settle()).toMatchObject({ fingerprint: keys[1]!.fingerprint });
  });

  it('waits for nodes that are away, in both phases, and ends by itself', async () => {
    await using fleet = await CallingFleet.start(start);
    const [early, late] = [await fleet.enrol('early'), await fleet.enrol('late')];
    const old = await fleet.keys();
    await fleet.disconnect(late);
    const waiting = await fleet.request('replacement');
    const absent = { state: 'absent', customerName: 'Acme', command: null };
    const installing = { phase: 'installing', fingerprint: old[0]!.fingerprint, replacedAt: null };
    expect(waiting).toMatchObject({ ...installing, tunnels: [{ hostname: 'late', ...absent }] });
    const all = publicKeysOf(await fleet.keys());
    expect(await fleet.request('replacement')).toEqual(waiting);
    expect([trustedBy(early), publicKeysOf(await fleet.keys())]).toEqual([all, all]);

    await fleet.disconnect(early);
    await fleet.reconnect(late);
    expect(await fleet.settle()).toMatchObject({ phase: 'removing', tunnels: [{ hostname: 'early', ...absent }] });
    await fleet.reconnect(early);
    expect(await fleet.settle()).toMatchObject(DONE);
    expect([trustedBy(early), trustedBy(late)]).toEqual([all.slice(2), all.slice(2)]);
  });

  it('does not lock out a node that has missed the end of the last replacement', async () => {
    await using fleet = await CallingFleet.start(start);
    const [missing, other] = [await fleet.enrol('missing'), await fleet.enrol('other')];
    await fleet.disconnect(other);
    await fleet.request('replacement');
    await fleet.disconnect(missing);
    await fleet.reconnect(other);
    const { fingerprint } = await fleet.settle();
    const tunnels = [{ hostname: 'missing', state: 'absent' }];
    expect(await fleet.request('replacement')).toMatchObject({ phase: 'installing', fingerprint, tunnels });
    await fleet.reconnect(missing);
    expect(await fleet.settle()).toMatchObject(DONE);
    expect(trustedBy(missing)).toEqual(publicKeysOf(await fleet.keys()));
  });

  it('waits for an open invitation, whose lines keep working', async () => {
    await using fleet = await CallingFleet.start(start);
    const { id, lines } = await fleet.invite(2);
    const waiting = { phase: 'installing', tunnels: [], invitations: [{ id, customerName: 'Acme' }] };
    expect(await fleet.request('replacement')).toMatchObject(waiting);
    const node = await fleet.enrol('pve-1', lines[0]);
    expect(trustedBy(node)).toEqual(publicKeysOf(await fleet.keys()));
    expect(await fleet.settle()).toMatchObject(waiting);
    fleet.app.clock.advance(HOUR_MS);
    expect(await fleet.settle()).toMatchObject(DONE);
    await fleet.reconnect(node);
  });

  it('switches without a node or an invitation only if it is named, and says how the node gets back', async () => {
    await using fleet = await CallingFleet.start(start);
    const [node, other] = [await fleet.enrol('pve-1'), await fleet.enrol('pve-2')];
    const [invitation, tunnel] = [await fleet.invite(), await fleet.tunnelOf(node)];
    await fleet.disconnect(node);
    const waiting = await fleet.request('replacement');
    for (const without of [[], [tunnel.id], [invitation.id]]) {
      const refused = await fleet.app.admin.post('/v1/tunnel-keys/switch').send({ without }).expect(409);
      expect(refused.body.code).toBe('tunnel_keys_still_needed');
    }
    expect(await fleet.settle()).toEqual(waiting);

    const forced = await fleet.request('switch', { without: [tunnel.id, invitation.id] });
    expect(forced).toMatchObject({ phase: 'removing', tunnels: [{ id: tunnel.id, state: 'locked-out' }] });
    expect(await fleet.request('switch', { without: [] })).toEqual(forced);
    expect((await fleet.app.admin.get(`/v1/invitations/${invitation.id}`)).body.state).toBe('revoked');
    await node.run('systemctl restart');
    await vi.waitFor(() => expect(node.read('journal')).toContain('Host key verification failed'), SLOWLY);

    const keys = publicKeysOf(await fleet.keys());
    const runOn = (host: typeof node) => host.run(forced.tunnels[0]!.command!.replaceAll('/etc/', host.path('etc/')));
    expect(await runOn(other)).toMatchObject({ exitCode: 1, output: expect.stringContaining('Nothing was changed') });
    expect(await runOn(node)).toEqual({ exitCode: 0, output: '' });
    await fleet.reconnect(node);
    expect(await fleet.settle()).toMatchObject(DONE);
    expect([trustedBy(node), trustedBy(other)]).toEqual([keys, keys]);
  });

  it('does not count a node as done whose script began before a forced switch', async () => {
    await using fleet = await CallingFleet.start(start);
    const node = await fleet.enrol('pve-1');
    const without = [(await fleet.tunnelOf(node)).id];
    fleet.intercept = async (run) => {
      fleet.intercept = () => Promise.reject(new SshFailure('ssh_connection_lost', node.sshd.target.address));
      await fleet.app.admin.post('/v1/tunnel-keys/switch').send({ without }).expect(202);
      return run();
    };
    expect(await fleet.request('replacement')).toMatchObject({ phase: 'removing', tunnels: [{ state: 'failed' }] });
    await fleet.disconnect(node);
    const again = await fleet.request('replacement');
    expect(again).toMatchObject({ phase: 'installing', tunnels: [{ state: 'locked-out' }] });
  });

  it('leaves a node its old keys while the server does not offer a new one, and tries again', async () => {
    await using fleet = await CallingFleet.start(start);
    const node = await fleet.enrol('pve-1');
    const stuck = vi.spyOn(fleet.app.umpire.app.get(TunnelAccess), 'offerCurrentKey').mockResolvedValue();
    const failed = await fleet.request('replacement');
    const finding = { code: 'tunnel_keys_not_proven', message: expect.stringContaining('verification failed') };
    expect(failed).toMatchObject({ phase: 'removing', tunnels: [{ state: 'failed', finding }] });
    await fleet.reconnect(node);
    stuck.mockRestore();
    expect(await fleet.settle()).toEqual(failed);
    fleet.app.clock.advance(5 * MINUTE_MS);
    expect(await fleet.settle()).toMatchObject(DONE);
    await fleet.reconnect(node);
  });

  it('makes its test calls through the proxy of a node', async () => {
    await using fleet = await CallingFleet.start(start);
    let calls = 0;
    const proxy = createServer().on('connect', (_request, socket) => {
      calls += 1;
      socket.on('error', () => undefined).write('HTTP/1.1 200 OK\r\n\r\n');
      socket.pipe(connect(fleet.app.config.tunnels!.address).on('error', () => socket.destroy())).pipe(socket);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void proxy.close());
    const { lines } = await fleet.invite(1, `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
    const node = await fleet.enrol('pve-1', lines[0]);
    calls = 0;
    expect(await fleet.request('replacement')).toMatchObject(DONE);
    expect(calls).toBe(2);
    await fleet.reconnect(node);
  });

  it('waits for a window if the node is restricted, without logging in', async () => {
    await using fleet = await CallingFleet.start(start);
    const restrict = await registerCluster(fleet);
    await restrict({ customer: 'Acme', signers: [], gate: '' });
    const logins = vi.spyOn(fleet.app.ssh, 'connect');
    const tunnels = [{ state: 'failed', finding: { code: 'window_needed' } }];
    expect(await fleet.request('replacement')).toMatchObject({ phase: 'installing', tunnels });
    expect(logins).not.toHaveBeenCalled();
    await restrict(null);
    expect(await fleet.request('retry')).toMatchObject(DONE);
  });

  it('changes nothing while the service is frozen', async () => {
    await using fleet = await CallingFleet.start(start);
    const node = await fleet.enrol('pve-1');
    const [old, without] = [trustedBy(node), [(await fleet.tunnelOf(node)).id]];
    await fleet.disconnect(node);
    await fleet.request('replacement');
    await fleet.app.admin.post('/v1/freeze').send({ reason: 'test' }).expect(200);
    await fleet.reconnect(node);
    for (const [path, body] of Object.entries({ replacement: undefined, retry: undefined, switch: { without } }))
      expect((await fleet.app.admin.post(`/v1/tunnel-keys/${path}`).send(body)).body.code).toBe('service_frozen');
    expect(await fleet.settle()).toMatchObject({ phase: 'installing', tunnels: [{ state: 'pending' }] });
    expect(trustedBy(node)).toEqual(old);
  });

  it('is one command, which can be repeated and names the nodes that are missing', async () => {
    await using fleet = await CallingFleet.start(start);
    const [node] = [await fleet.enrol('pve-1'), await fleet.enrol('pve-2')];
    await fleet.disconnect(node);
    using user = new User({ UMPIRE_URL: fleet.app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const run = (...flags: string[]) => user.run('tunnels', 'replace-keys', ...flags);
    const ends = (exitCode: number, out: RegExp) => ({ exitCode, out: expect.stringMatching(out) });
    expect(await run()).toMatchObject({ exitCode: 2, err: expect.stringContaining('--yes') });
    expect(await run('--status')).toMatchObject(ends(0, /never been replaced/));
    const waiting = ends(4, /still uses the old keys.*\n {2}pve-1 \(Acme\) is not connected.*\n.*--force/);
    expect(await run('--yes')).toMatchObject({ ...waiting, err: 'Installing the new keys: 1 node to go.\n' });
    expect(await run('--yes')).toMatchObject(waiting);
    expect(await run('--force')).toMatchObject({ exitCode: 2, err: expect.stringContaining('pve-1 (Acme)') });
    const lockedOut = ends(4, /uses the new keys.*\n {2}pve-1 \(Acme\) cannot connect.*\n.*known_hosts.*\n.*backup/);
    expect(await run('--force', '--yes')).toMatchObject(lockedOut);
    expect(await run('--yes')).toMatchObject(lockedOut);
    expect(await run('--again', '--yes')).toMatchObject(ends(4, /still uses the old keys/));
    await fleet.app.admin
      .delete(`/v1/tunnels/${(await fleet.tunnelOf(node)).id}`)
      .set('If-Match', '*')
      .expect(204);
    expect(await run('--yes')).toMatchObject(ends(0, /Every node trusts only the current ones/));
  });
});

it('umpire tunnels replace-keys asks for the window that a restricted node needs', { tags: 'script' }, async () => {
  await using fleet = await CallingFleet.start((options) => startApp({ ...options, clock: new RealClock() }));
  using user = new User({ UMPIRE_URL: fleet.app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  mkdirSync(join(user.home, '.ssh'));
  const anna = new Signer(join(user.home, '.ssh'), 'anna');
  expect(await user.run('restrict', '--sign', '--yes')).toMatchObject({ exitCode: 0 });
  const restrict = await registerCluster(fleet);
  await restrict({ customer: `${fleet.customerId} Acme`, signers: [fingerprintOf(anna)], gate: '' });
  const replacing = user.type('tunnels', 'replace-keys');
  await replacing.answer(/Replace them on the tunnel server/, 'y');
  await replacing.answer(/ Acme\n[^]*Sign this access window\? \[y\/N/, 'y');
  expect(await replacing.ended()).toMatchObject({ exitCode: 0, out: expect.stringContaining('only the current ones') });
});

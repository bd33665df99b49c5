/**
 * @module-tag sshd
 * @module-tag thorough
 */
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { writeBackup } from '../../../../src/backups/make-backup.ts';
import { restoreBackup } from '../../../../src/backups/restore-backup.ts';
import { ENTITIES } from '../../../../src/entities.ts';
import { HostsStore } from '../../../../src/inventory/hosts/hosts.store.ts';
import { ReachHosts } from '../../../../src/inventory/hosts/reach-hosts.ts';
import { Routes } from '../../../../src/inventory/hosts/routes.ts';
import type { HostKeyFingerprint } from '../../../../src/kernel/names.ts';
import { EVERYTHING } from '../../../../src/kernel/scope.ts';
import { DAY_MS, HOUR_MS } from '../../../../src/kernel/time.ts';
import type { Endpoint, TunnelConfig } from '../../../../src/platform/config/tunnel-config.ts';
import { command } from '../../../../src/platform/ssh/command.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { RouteOutages } from '../../../../src/platform/ssh/route-outages.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import type { IssuedInvitation, Tunnel } from '../../../../client/umpire.ts';
import { User } from '../../../cli/user.ts';
import { ADMIN_TOKEN, type TestApp } from '../../app.ts';
import { created, FINGERPRINT } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { keepSuspended } from '../../records/calling-fleet.ts';
import { CallingNode, logInToCallingNode, tokenIn } from './calling-node.ts';
import { freePort } from '../../../machine/free-port.ts';

const SLOWLY = { timeout: 60_000, interval: 50 };

onEachDatabase('nodes that call in', (start) => {
  let app: TestApp;
  let tunnels: TunnelConfig;
  let forProcesses: Endpoint;
  beforeAll(async () => {
    const address = { host: '127.0.0.1', port: await freePort() };
    forProcesses = { host: '127.0.0.1', port: await freePort() };
    tunnels = { address, key: 'first', server: { runs: 'here', ...address, forProcesses } };
    app = await start({ login: logInToCallingNode, config: { tunnels } });
  });
  afterAll(() => app.close());

  const invite = async (customerId: string, more: object = {}): Promise<IssuedInvitation> =>
    (
      await app.admin
        .post('/v1/invitations')
        .send({ customerId, ...more })
        .expect(201)
    ).body;
  const tunnelsOf = async (customerId: string): Promise<Tunnel[]> =>
    (await app.admin.get(`/v1/tunnels?customerId=${customerId}`).expect(200)).body.items;
  const enrol = async (node: CallingNode, customer: string, more: object = {}) => {
    const customerId = await app.customer(customer);
    const { id, lines } = await invite(customerId, more);
    expect(await node.paste(lines[0]!)).toEqual({ exitCode: 0, output: expect.stringContaining('has connected') });
    return { customerId, invitationId: id, lines, tunnel: (await tunnelsOf(customerId))[0]! };
  };

  /** Logs in with the key that the enrolment has authorised, at an address that means nothing here. */
  const logIn = async (node: CallingNode, tunnel: Tunnel, isPatient = false): Promise<string> => {
    const nest = app.umpire.app;
    const route = await nest.get(Routes).to({ address: tunnel.address, via: tunnel.id }, tunnel.customerId, 'customer');
    const credential = await nest.get(HostsStore).findCredential(app.database.read, EVERYTHING, tunnel.credentialId);
    const target = {
      ...node.sshd.target,
      port: 1,
      route,
      privateKey: nest.get(ReachHosts).privateKey(credential!),
      hostKey: tunnel.fingerprint as HostKeyFingerprint,
    };
    const attempt = () => new Ssh2Connector(app.clock).connect(target, { deadlineMs: 60_000 });
    await using connection = await new RouteOutages().logIn(target, { isPatient }, attempt);
    return (await connection.run(command('echo', 'here'), { timeoutMs: 60_000 })).stdout;
  };
  const until = (customerId: string, state: string) =>
    vi.waitFor(async () => expect(await tunnelsOf(customerId)).toMatchObject([{ state }]), SLOWLY);

  it('one line sets up a tunnel, through which only its customer reaches the node', async () => {
    await using node = await CallingNode.start('pve-1');
    writeFileSync(node.path('authorized_keys'), '# without a line break');
    const { invitationId, lines, tunnel } = await enrol(node, 'Aurora');
    const { fingerprint, sshd } = node;
    const reported = { hostname: 'pve-1', address: '192.168.1.11', sshPort: sshd.target.port, fingerprint };
    expect(tunnel).toMatchObject({ ...reported, invitationId, state: 'connected' });
    const { canDelete, ...inInvitation } = tunnel;
    expect(canDelete).toBe(true);
    expect((await app.admin.get(`/v1/invitations/${invitationId}`)).body).toMatchObject({
      nodes: 2,
      tunnels: [inInvitation],
    });
    expect(node.read('authorized_keys')).toMatch(
      /^# without a line break\nrestrict,from="127.0.0.1" ssh-ed25519 .*\n$/,
    );
    expect(await logIn(node, tunnel)).toBe('here\n');
    const host = { address: tunnel.address, via: tunnel.id };
    await expect(app.umpire.app.get(Routes).to(host, await app.customer('Other'), 'provider')).rejects.toThrow(
      /route_missing/,
    );
    const token = tokenIn(lines[0]!);
    expect(app.logged() + app.stored().toString('latin1') + node.read('etc/umpire-tunnel/ssh_config')).not.toContain(
      token,
    );
  });

  it('a tunnel that a line is about to restart does not count as connected, but still leads to its node', async () => {
    await using node = await CallingNode.start('pve-1');
    const { customerId, tunnel } = await enrol(node, 'Again');
    const { id, lines } = await invite(customerId);
    const arrived = async (): Promise<Tunnel[]> => (await app.admin.get(`/v1/invitations/${id}`)).body.tunnels;
    const outcome = await node.pasteWith(lines[0]!, 'systemctl', async () => {
      expect(await arrived()).toMatchObject([{ id: tunnel.id, state: 'absent' }]);
      expect(await logIn(node, tunnel)).toBe('here\n');
    });
    expect(outcome.exitCode).toBe(0);
    expect(await arrived()).toMatchObject([{ id: tunnel.id, state: 'connected' }]);
  });

  it('a line works for one node, again on that node, and for an hour', async () => {
    await using first = await CallingNode.start('pve-1');
    await using second = await CallingNode.start('pve-2');
    const { customerId, lines, tunnel } = await enrol(first, 'Borealis', { nodes: 3 });
    expect(await second.paste(lines[0]!)).toEqual({ exitCode: 1, output: expect.stringContaining('has been used') });
    for (const line of lines.slice(0, 2)) expect(await first.paste(line)).toMatchObject({ exitCode: 0 });
    expect(first.read('authorized_keys').trim().split('\n')).toHaveLength(1);
    expect(await second.paste(lines[1]!)).toMatchObject({ exitCode: 0 });
    app.clock.advance(HOUR_MS);
    expect(await first.paste(lines[2]!)).toEqual({ exitCode: 1, output: expect.stringContaining('has expired') });
    const later = (await invite(customerId)).lines[0]!;
    const output = expect.stringMatching(/for the customer "Borealis"\.\n.*this command is still unused/);
    expect(await first.paste(later)).toEqual({ exitCode: 0, output });
    expect(await tunnelsOf(customerId)).toMatchObject([{ hostname: 'pve-2' }, { id: tunnel.id }]);
    await using third = await CallingNode.start('pve-3');
    expect(await third.paste(later)).toMatchObject({ exitCode: 0 });
  });

  it('refuses a clone, an unknown token, another server, and a node where root cannot log in', async () => {
    await using original = await CallingNode.start('pve-1');
    await using clone = await CallingNode.start('pve-1', original);
    const { customerId, lines } = await enrol(original, 'Corona');
    const line = lines[1]!;
    const refusal = (text: string) => ({ exitCode: expect.toSatisfy(Boolean), output: expect.stringContaining(text) });
    expect(await clone.paste(line)).toEqual(refusal('same SSH host key has connected before: pve-1.'));
    const foreign = await invite(await app.customer('Foreign'));
    expect(await original.paste(foreign.lines[0]!)).toEqual(refusal('has connected for another customer'));
    expect(await clone.paste(line.replace(tokenIn(line), '0'.repeat(32)))).toEqual(refusal('Permission denied'));
    const otherKey = original.read('etc/ssh/ssh_host_ed25519_key.pub').split(' ')[1]!;
    expect(await clone.paste(line.replace(/AAAAC3[^"]+/, otherKey))).toEqual(refusal('verification failed'));
    appendFileSync(clone.path('sshd_config'), 'PermitRootLogin no\n');
    expect(await clone.paste(line)).toEqual(refusal('PermitRootLogin prohibit-password'));
    expect(clone.read('authorized_keys')).toBe('');
    expect(await tunnelsOf(customerId)).toHaveLength(1);
  });

  it('calls through an HTTP proxy, and shows its refusal', async () => {
    const asked: (string | undefined)[] = [];
    await using proxy = createServer().on('connect', ({ url, headers }, socket) => {
      socket.on('error', () => undefined);
      if (headers['proxy-authorization'] !== `Basic ${btoa('anna:p@ss')}`)
        return socket.end('HTTP/1.1 407 Who\r\n\r\n');
      asked.push(url);
      socket.write('HTTP/1.1 200 OK\r\nVia: test\r\n\r\n');
      const onwards = connect(tunnels.address).on('error', () => socket.destroy());
      return socket.pipe(onwards).pipe(socket);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const at = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    await using node = await CallingNode.start('pve-1');
    const { customerId, tunnel } = await enrol(node, 'Draco', { proxy: `http://anna:p%40ss@${at}` });
    expect(await logIn(node, tunnel)).toBe('here\n');
    // The download, the check, the enrolment, the tunnel, and the wait for it.
    expect(asked).toEqual(Array.from({ length: 5 }, () => `127.0.0.1:${tunnels.address.port}`));
    const { lines } = await invite(customerId, { proxy: `http://${at}` });
    expect((await node.paste(lines[0]!)).output).toContain('The proxy answered: 407 Who');
    await app.admin.post('/v1/invitations').send({ customerId, proxy: "http://a'b:1" }).expect(400);
  });

  it('a reading fails at once without the tunnel, and a job waits for the node to call again', async () => {
    await using node = await CallingNode.start('pve-1');
    const { customerId, tunnel } = await enrol(node, 'Eridanus');
    await node.run('systemctl stop');
    await until(customerId, 'absent');
    const ofJob = logIn(node, tunnel, true);
    await expect(logIn(node, tunnel)).rejects.toMatchObject({ code: 'tunnel_absent' });
    await node.run('systemctl restart');
    expect(await ofJob).toBe('here\n');
  });

  it('deletes and closes a tunnel with its node, or when none has used it for a week', async () => {
    await using used = await CallingNode.start('pve-1');
    await using unused = await CallingNode.start('pve-2');
    const { customerId, invitationId, lines, tunnel } = await enrol(used, 'Fornax');
    await unused.paste(lines[1]!);
    const { address, credentialId } = tunnel;
    const login = await created(app.admin, '/v1/ssh-credentials', { name: 'msp', user: 'root', generate: true });
    const arbiter = { name: 'north', address: '192.0.2.9', credentialId: login, hostKeyFingerprint: FINGERPRINT };
    const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
    const nodes = [
      { address, via: tunnel.id, credentialId, hostKeyFingerprint: tunnel.fingerprint },
      { address: '192.0.2.12', credentialId, hostKeyFingerprint: `SHA256:${'B'.repeat(43)}` },
    ];
    const cluster = { customerId, arbiterId, name: 'pve', kind: 'corosync', nodes };
    const clusterId = await created(app.admin, '/v1/clusters', cluster);
    const refused = await app.admin.delete(`/v1/tunnels/${tunnel.id}`).set('If-Match', '*').expect(409);
    expect(refused.body.code).toBe('tunnel_in_use');
    const sweep = async (): Promise<string[]> => {
      await app.tick('sweep-tunnels');
      return (await tunnelsOf(customerId)).map(({ hostname }) => hostname);
    };
    expect(await sweep()).toEqual(['pve-2', 'pve-1']);
    // A node that answers would have its tunnel removed, and stop calling.
    app.ssh.answer = (target) => Promise.reject(new SshFailure('ssh_unreachable', target.address));
    await app.admin.post(`/v1/clusters/${clusterId}/removal`).expect(200);
    expect(await sweep()).toEqual(['pve-2']);
    app.ssh.answer = logInToCallingNode;
    await vi.waitFor(() => expect(used.read('journal')).toMatch(/closed by remote host|reset|Broken pipe/), SLOWLY);
    await used.run('systemctl restart');
    await vi.waitFor(() => expect(used.read('journal')).toContain('Permission denied'), SLOWLY);
    app.clock.advance(8 * DAY_MS);
    expect(await sweep()).toEqual([]);
    await app.admin.get(`/v1/invitations/${invitationId}`).expect(404);
  });

  it('the umpire command lists tunnels and deletes one, and a customer’s go with it', async () => {
    await using first = await CallingNode.start('hydra-1');
    await using second = await CallingNode.start('hydra-2');
    const { customerId, lines } = await enrol(first, 'Hydra');
    await second.paste(lines[1]!);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('tunnels', 'Hydra')).out).toMatch(/^hydra-1 +Hydra +192\.168\.1\.11 +connected /m);
    expect(await user.run('tunnels', 'delete', 'hydra-1', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await tunnelsOf(customerId)).toMatchObject([{ hostname: 'hydra-2' }]);
    await app.admin.delete(`/v1/customers/${customerId}`).set('If-Match', '*').expect(204);
    expect(await tunnelsOf(customerId)).toEqual([]);
  });

  it('another process reaches nodes through the one that runs the server', async () => {
    await using node = await CallingNode.start('pve-1');
    const { customerId, tunnel } = await enrol(node, 'Indus');
    const { databaseUrl, kekFile } = app.config;
    const other = mkdtempSync(join(tmpdir(), 'umpire-test-'));
    // Only PostgreSQL can be shared. A copy serves as well, because nothing about a connection is stored.
    if (databaseUrl === null) await writeBackup(app.config, join(other, 'umpire.sqlite'));
    const server = { runs: 'elsewhere' as const, ...forProcesses };
    const config = { databaseUrl, kekFile, tunnels: { ...tunnels, server } };
    const first = app;
    app = await start({ login: logInToCallingNode, dataDirectory: other, clock: app.clock, config });
    try {
      expect(await tunnelsOf(customerId)).toMatchObject([{ state: 'connected' }]);
      expect(await logIn(node, tunnel)).toBe('here\n');
    } finally {
      await app.close();
      app = first;
    }
  });

  it('a node calls in again after a restore, once the server is on, also with its second key', async () => {
    await using node = await CallingNode.start('pve-1');
    const { customerId, tunnel } = await enrol(node, 'Gemini');
    const { clock, config } = app;
    const file = node.path('backup.sqlite');
    await writeBackup(config, file);
    await app.stop();
    // PostgreSQL is only restarted: a restore needs an empty database.
    if (config.databaseUrl === null) await restoreBackup({ ...config, file, entities: ENTITIES }, clock.now());
    const restart = (changed: TunnelConfig | null): Promise<TestApp> =>
      start({
        login: logInToCallingNode,
        dataDirectory: config.dataDirectory,
        clock,
        config: { ...config, tunnels: changed },
      });
    app = await restart(null);
    if (config.databaseUrl === null) await keepSuspended(app);
    expect((await app.admin.post('/v1/invitations').send({ customerId }).expect(409)).body.code).toBe('tunnels_off');
    await expect(logIn(node, tunnel)).rejects.toMatchObject({ code: 'tunnel_server_unreachable' });
    await app.stop();
    app = await restart({ ...tunnels, key: 'second' });
    await until(customerId, 'absent');
    await node.run('systemctl restart');
    expect(await logIn(node, tunnel, true)).toBe('here\n');
    expect((await invite(customerId)).lines).toHaveLength(2);
  });
});

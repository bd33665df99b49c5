import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { probeQnetd } from '../../../src/corosync/probe/qnetd-probe.ts';
import { JumpRoute } from '../../../src/inventory/jump-hosts/jump-route.ts';
import { instant } from '../../../src/kernel/time.ts';
import { HostConnections } from '../../../src/platform/ssh/host-connections.ts';
import { RouteOutages } from '../../../src/platform/ssh/route-outages.ts';
import { Ssh2Connector } from '../../../src/platform/ssh/ssh2-connector.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { LOOPBACK, Sshd } from '../platform/ssh/sshd.ts';
import { freePort } from '../../machine/free-port.ts';

const DEADLINE = { deadlineMs: 30_000 };

describe('the route through a real sshd', { tags: 'sshd' }, () => {
  const ssh = new Ssh2Connector({ now: () => instant(0) });
  const line = new Set<Socket>();
  /** Stands between the service and the jump host, so that a test can cut the line. */
  const relay = createServer((near) => {
    const far = connect(jumpHost.target.port, LOOPBACK);
    for (const socket of [near, far]) line.add(socket.on('error', () => undefined));
    near.pipe(far).pipe(near);
  });

  const routeAt = (port: number): JumpRoute =>
    new JumpRoute(
      { id: 'jump', name: 'bastion', address: LOOPBACK },
      () => new HostConnections(() => ssh.connect({ ...jumpHost.target, port }, DEADLINE)),
    );

  const jumpHost = forAllTests(() => Sshd.start());
  beforeAll(async () => {
    await once(relay.listen(0, LOOPBACK), 'listening');
  });
  const route = forAllTests(() => routeAt((relay.address() as AddressInfo).port));
  afterAll(() => relay.close());

  it('grants no trust: the host behind it must show its own key', async () => {
    await using node = await Sshd.start();
    const login = ssh.connect({ ...node.target, hostKey: jumpHost.target.hostKey, route }, DEADLINE);
    await expect(login).rejects.toMatchObject({ code: 'host_key_mismatch' });
  });

  it('ends the logins inside it when its line is cut, and logs in again', async () => {
    await using node = await Sshd.start();
    const before = await ssh.connect({ ...node.target, route }, DEADLINE);
    for (const socket of line) socket.destroy();
    await expect.poll(() => before.isOpen).toBe(false);
    await using after = await ssh.connect({ ...node.target, route }, DEADLINE);
    expect(after.isOpen).toBe(true);
  });

  it('is waited for by a job while its port is closed', async () => {
    await using node = await Sshd.start();
    const port = await freePort();
    const target = { ...node.target, route: routeAt(port) };
    const attempt = () => ssh.connect(target, DEADLINE);
    const outages = new RouteOutages();
    const ofJob = outages.logIn(target, { isPatient: true }, attempt);
    await expect(outages.logIn(target, { isPatient: false }, attempt)).rejects.toThrow('jump_host_failed');
    const reopened = createServer((near) => relay.emit('connection', near)).listen(port, LOOPBACK);
    expect((await ofJob).isOpen).toBe(true);
    await target.route.close();
    reopened.close();
  });

  it('is what a probe blames if the jump host is away', async () => {
    const { findings } = await probeQnetd({ host: LOOPBACK, port: 5403, route: routeAt(await freePort()) }, DEADLINE);
    expect(findings).toMatchObject([{ code: 'jump_host_failed', params: { reason: 'ssh_connection_refused' } }]);
  });
});

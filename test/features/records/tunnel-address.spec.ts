/**
 * @module-tag sshd
 */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import type { FleetSummary, TunnelAddress } from '../../../client/umpire.ts';
import { onEachDatabase } from '../each-database.ts';
import type { CallingNode } from '../inventory/tunnels/calling-node.ts';
import { CallingFleet } from './calling-fleet.ts';
import { freePort } from '../../machine/free-port.ts';

const CONFIG = 'etc/umpire-tunnel/ssh_config';

/** Starts the service with another name and port. @returns the old and the new address */
const changeAddress = async (fleet: CallingFleet, ...nodes: CallingNode[]): Promise<[string, string]> => {
  const old = `127.0.0.1:${fleet.app.config.tunnels?.address.port}`;
  const port = await freePort();
  await fleet.app.stop();
  const server = { runs: 'here', host: '127.0.0.1', port } as const;
  await fleet.resume({ tunnels: { address: { host: 'localhost', port }, key: 'first', server } });
  for (const node of nodes) await fleet.reconnect(node);
  return [old, `localhost:${port}`];
};

const settle = async ({ app }: CallingFleet): Promise<TunnelAddress['tunnels']> => {
  await app.tick('replace-tunnel-keys');
  return (await app.admin.get('/v1/tunnel-address').expect(200)).body.tunnels;
};

const move = async (fleet: CallingFleet, body: object = {}): Promise<TunnelAddress['tunnels']> => {
  await fleet.app.admin.post('/v1/tunnel-address/move').send(body).expect(202);
  return settle(fleet);
};

const warningOf = async ({ app }: CallingFleet): Promise<FleetSummary['oldTunnelAddress']> =>
  (await app.admin.get('/v1/fleet/summary').expect(200)).body.oldTunnelAddress;

const asBeforeTheUpgrade = ({ app }: CallingFleet): Promise<unknown> =>
  app.database.write((tx) => tx.manager.query('UPDATE tunnels SET called_address = NULL'));

onEachDatabase('changing the address of the tunnel server', (start) => {
  it('moves no node unasked, and an absent one when it calls in at the old port', async () => {
    await using fleet = await CallingFleet.start(start);
    const [present, absent] = [await fleet.enrol('pve-1'), await fleet.enrol('pve-2')];
    expect([await settle(fleet), await warningOf(fleet)]).toEqual([[], null]);
    const [old] = await changeAddress(fleet, present);
    const waiting = { calls: old, state: 'not-requested' };
    expect(await move(fleet, { customerId: await fleet.app.customer('Other') })).toMatchObject([waiting, waiting]);
    expect((await warningOf(fleet))?.params).toEqual({
      addresses: [old],
      names: ['Acme/pve-1', 'Acme/pve-2'],
      more: 0,
    });
    const pid = present.read('pid');
    expect(await move(fleet)).toMatchObject([{ hostname: 'pve-2', state: 'absent' }]);
    expect(present.read('pid')).toBe(pid);
    await fleet.reconnect(absent);
    expect([await settle(fleet), await warningOf(fleet)]).toEqual([[], null]);
    for (const node of [present, absent]) expect(node.read(CONFIG)).toContain('HostName localhost\n');
  });

  it('keeps the old address while the proxy of a node refuses the new one', async () => {
    await using fleet = await CallingFleet.start(start);
    const targets: string[] = [];
    let isAllowed = false;
    const proxy = createServer().on('connect', ({ url = '', headers }, socket) => {
      targets.push(`${url} ${headers.host}`);
      socket.on('error', () => undefined);
      if (url.startsWith('localhost') && !isAllowed) return void socket.end('HTTP/1.1 403 No\r\n\r\n');
      const onward = connect(Number(url.split(':')[1]), '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
      onward.on('error', () => undefined);
      socket.pipe(onward).pipe(socket);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void proxy.close());
    const { lines } = await fleet.invite(1, `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
    const node = await fleet.enrol('pve-1', lines[0]);
    const [old, next] = await changeAddress(fleet, node);
    expect(await move(fleet)).toMatchObject([{ state: 'failed', finding: { code: 'tunnel_address_not_proven' } }]);
    await fleet.reconnect(node);
    expect(targets.at(-1)).toBe(`${old} ${old}`);
    isAllowed = true;
    expect(await move(fleet)).toEqual([]);
    await fleet.reconnect(node);
    expect(targets.at(-1)).toBe(`${next} ${next}`);
  });

  it('asks the nodes of earlier versions, but opens no port on their word', async () => {
    await using fleet = await CallingFleet.start(start);
    const [honest, edited] = [await fleet.enrol('pve-1'), await fleet.enrol('pve-2')];
    const claimed = await freePort();
    writeFileSync(edited.path(CONFIG), edited.read(CONFIG).replace(/Port \d+/, `Port ${claimed}`));
    await asBeforeTheUpgrade(fleet);
    expect(await warningOf(fleet)).toBeNull();
    expect(await settle(fleet)).toMatchObject([{ hostname: 'pve-2', calls: `127.0.0.1:${claimed}` }]);
    await changeAddress(fleet, honest);
    await expect(once(connect(claimed, '127.0.0.1'), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});

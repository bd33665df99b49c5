/**
 * @module-tag sshd
 * @module-tag thorough
 */
import { appendFileSync, symlinkSync } from 'node:fs';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { HostKey } from '../../../../src/inventory/hosts/host-key.entity.ts';
import { InvitationsStore } from '../../../../src/inventory/tunnels/invitations.store.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { makeKey } from '../../../unit/platform/ssh/sshd.ts';
import { startApp } from '../../app.ts';
import { created, FINGERPRINT } from '../../changes/jobs-app.ts';
import { CallingNode, logInToCallingNode } from './calling-node.ts';
import { freePort } from '../../../machine/free-port.ts';

let acme: string;
let other: string;
let arbiterId: string;
let hosts = 0;

const loginOf = (customerId?: string): Promise<string> =>
  created(app.admin, '/v1/ssh-credentials', { customerId, name: `login-${++hosts}`, user: 'root', generate: true });
const hostWith = async (hostKeyFingerprint: string, customerId?: string) => ({
  credentialId: await loginOf(customerId),
  address: `192.0.2.${++hosts}`,
  hostKeyFingerprint,
});
const addArbiter = async (key: string): Promise<string> =>
  created(app.admin, '/v1/arbiters', { name: `secret-${++hosts}`, ...(await hostWith(key)) });
const addJumpHost = async (key: string, customerId?: string): Promise<string> =>
  created(app.admin, '/v1/jump-hosts', { customerId, name: `secret-${++hosts}`, ...(await hostWith(key, customerId)) });
const addNode = async (key: string, customerId: string): Promise<string> => {
  const nodes = [
    await hostWith(key, customerId),
    await hostWith(`SHA256:${String(hosts).padEnd(43, 'B')}`, customerId),
  ];
  return created(app.admin, '/v1/clusters', { customerId, arbiterId, name: `secret-${hosts}`, kind: 'pve', nodes });
};

const app = forAllTests(async () => {
  const address = { host: '127.0.0.1', port: await freePort() };
  return startApp({
    login: logInToCallingNode,
    config: { tunnels: { address, key: 'first', server: { runs: 'here', ...address } } },
  });
});
beforeAll(async () => {
  acme = await app.customer('ACME');
  other = await app.customer('Secret');
  arbiterId = await addArbiter(FINGERPRINT);
});
afterEach(() => vi.restoreAllMocks());

const invite = async (): Promise<{ id: string; lines: [string] }> =>
  (await app.admin.post('/v1/invitations').send({ customerId: acme, nodes: 1 }).expect(201)).body;

/** @returns the line, which is still unused */
const expectRefusal = async (node: CallingNode, text: string): Promise<string> => {
  const { id, lines } = await invite();
  const { exitCode, output } = await node.paste(lines[0]);
  expect({ exitCode, output }).toEqual({ exitCode: 1, output: expect.stringContaining(text) });
  expect(output).not.toMatch(/secret|192\.0\.2/i);
  expect(node.installed()).toEqual([]);
  expect((await app.admin.get(`/v1/invitations/${id}`)).body).toMatchObject({ unusedLines: 1, tunnels: [] });
  return lines[0];
};

it.each([
  ['an arbiter', addArbiter, 'belongs to an arbiter'],
  ['the jump host of an arbiter', addJumpHost, 'belongs to an arbiter'],
  ['another customer’s node', (key: string) => addNode(key, other), 'another customer'],
  ['another customer’s jump host', (key: string) => addJumpHost(key, other), 'another customer'],
])('a line is refused on %s, before it asks for any change there', async (_, register, text) => {
  await using node = await CallingNode.start('host');
  await register(node.fingerprint);
  appendFileSync(node.path('sshd_config'), 'PermitRootLogin no\n');
  await expectRefusal(node, text);
});

it('a line is refused on a host that is known by a key of another type', async () => {
  await using node = await CallingNode.start('host');
  const { fingerprint } = makeKey(node.path(''), 'second-key', 'ecdsa');
  appendFileSync(node.path('sshd_config'), `HostKey ${node.path('second-key')}\n`);
  await addNode(fingerprint, other);
  await expectRefusal(node, 'another customer');
});

it('a line is refused on an arbiter whose new key nobody has confirmed yet', async () => {
  await using node = await CallingNode.start('host');
  await app.database.write((tx) =>
    tx.manager.update(HostKey, { fingerprint: FINGERPRINT }, { changedTo: node.fingerprint }),
  );
  await expectRefusal(node, 'belongs to an arbiter');
});

it('a line is refused on a host that sees the process of the service, which need not be an arbiter', async () => {
  await using server = await CallingNode.start('umpire');
  symlinkSync('/proc', server.path('proc'));
  await expectRefusal(server, "This is Umpire's own server.");
});

it('a line works on its customer’s own hosts, unless another customer uses them too', async () => {
  await using node = await CallingNode.start('pve-1');
  await addNode(node.fingerprint, acme);
  await addJumpHost(node.fingerprint, acme);
  const shared = await addJumpHost(node.fingerprint, other);
  const line = await expectRefusal(node, 'another customer');
  await app.admin.delete(`/v1/jump-hosts/${shared}`).set('If-Match', '*').expect(204);
  expect(await node.paste(line)).toEqual({ exitCode: 0, output: expect.stringContaining('has connected') });
});

it.each([
  ['SQLITE_FULL', "The disk of Umpire's server is full."],
  ['SQLITE_IOERR', 'its log says why'],
])('a line says why it has failed after %s, and works afterwards', async (code, text) => {
  await using node = await CallingNode.start('pve-1');
  const fault = Object.assign(new Error(`a secret fault with ${code}`), { code });
  vi.spyOn(InvitationsStore.prototype, 'spendLine').mockRejectedValueOnce(fault);
  const line = await expectRefusal(node, text);
  expect(app.logged()).toContain(fault.message);
  expect(await node.paste(line)).toMatchObject({ exitCode: 0 });
});

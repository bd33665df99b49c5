/** @module-tag sshd */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Invitation, IssuedInvitation, Tunnel } from '../../../../client/umpire.ts';
import { DAY_MS } from '../../../../src/kernel/time.ts';
import type { TestApp } from '../../app.ts';
import { created } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { CallingNode, logInToCallingNode, tokenIn } from './calling-node.ts';
import { freePort } from '../../../machine/free-port.ts';

const REFUSED = 77;
const UNSUITABLE = 78;

onEachDatabase('a reusable line', (start) => {
  let app: TestApp;
  let port: number;
  beforeAll(async () => {
    port = await freePort();
    const address = { host: '127.0.0.1', port };
    app = await start({
      login: logInToCallingNode,
      config: { tunnels: { address, key: 'first', server: { runs: 'here', ...address } } },
    });
  });
  afterAll(() => app.close());

  const invite = async (customer: string, reusable: object = {}, more: object = {}) => {
    const answer = await app.admin.post('/v1/invitations').send({ customer, reusable, ...more });
    const { lines, ...invitation } = answer.body as IssuedInvitation;
    expect([answer.status, lines.length]).toEqual([201, 1]);
    return { ...invitation, line: lines[0]! };
  };
  const current = async ({ id }: { id: string }): Promise<Invitation> =>
    (await app.admin.get(`/v1/invitations/${id}`).expect(200)).body;
  const ends = (exitCode: number, text: string) => ({ exitCode, output: expect.stringContaining(text) });

  it('works on several hosts up to its limit, changes nothing the second time, and names no customer', async () => {
    await using first = await CallingNode.start('pve-1');
    await using second = await CallingNode.start('pve-1');
    await using third = await CallingNode.start('pve-3');
    const { line, ...invitation } = await invite('Dental Smile', { hosts: 2 });
    expect(Date.parse(invitation.expiresAt) - app.clock.now()).toBe(7 * DAY_MS);
    const outcomes = await Promise.all([first.paste(line), second.paste(line)]);
    expect(outcomes).toEqual([ends(0, 'pve-1 has connected.'), ends(0, 'until your provider approves')]);

    const before = [first.read('pid'), first.read('authorized_keys')];
    outcomes.push(await first.paste(line), await third.paste(line));
    expect(outcomes.slice(2)).toEqual([ends(0, 'Nothing was changed.'), ends(REFUSED, 'As many hosts as')]);
    expect([first.read('pid'), first.read('authorized_keys')]).toEqual(before);
    expect(third.installed()).toEqual([]);

    const tunnel: Partial<Tunnel> = { state: 'connected', waits: true, outsideAddress: '127.0.0.1' };
    expect(await current(invitation)).toMatchObject({ state: 'used', nodes: 2, tunnels: [tunnel, tunnel] });
    const left = ['run/umpire-setup.sh', 'authorized_keys', 'etc/umpire-tunnel/remove'].map((name) => first.read(name));
    expect(JSON.stringify([line, outcomes, left])).not.toMatch(new RegExp(`dental|${invitation.customerId}`, 'i'));
    expect(left.join() + app.logged()).not.toContain(tokenIn(line));
  });

  it('mends what an interrupted run has left, and a key that was removed from a host that waits', async () => {
    await using node = await CallingNode.start('pve-1');
    const { line } = await invite('Interrupted');
    mkdirSync(node.path('etc/umpire-tunnel'));
    for (const name of ['id', 'ssh_config', 'connect.new']) writeFileSync(node.path(`etc/umpire-tunnel/${name}`), '');
    writeFileSync(node.path('authorized_keys'), 'restrict,from="127.0.0.1" ssh-ed25519 AAAAC3');
    expect(await node.paste(line)).toEqual(ends(0, 'pve-1 has connected.'));

    rmSync(node.path('authorized_keys'));
    expect(await node.paste(line)).toEqual(ends(0, 'can now log in'));
    expect(node.read('authorized_keys')).toContain(' umpire-');
  });

  it('fails if the tunnel is open, but Umpire cannot log in', async () => {
    await using node = await CallingNode.start('pve-1');
    const { line } = await invite('Locked');
    const outcome = await node.pasteWith(line, 'systemctl', () => rm(node.path('authorized_keys')));
    expect(outcome).toEqual(ends(75, 'Umpire cannot log in (ssh_authentication_failed)'));
  });

  it('can be read before it runs, and is the same for all customers up to its code', async () => {
    await using node = await CallingNode.start('pve-1');
    const [{ line, ...invitation }, other] = [await invite('Reader'), await invite('Other')];
    const download = line.slice(0, line.lastIndexOf(' && '));
    expect(other.line.startsWith(download)).toBe(true);
    expect(await node.paste(download)).toEqual({ exitCode: 0, output: '' });
    const script = node.read('run/umpire-setup.sh');
    expect(script).toMatch(/^# Lets Umpire, which your provider runs, log in to this host as root/);
    expect(line + script).not.toMatch(/\beval\b/);
    expect([node.installed(), (await current(invitation)).tunnels]).toEqual([[], []]);

    const [, name] = / (\w+)@127/.exec(line)!;
    const asScript = line.replace(tokenIn(line), name!.repeat(2));
    expect(await node.paste(asScript)).toEqual(ends(255, 'Permission denied'));
    expect(await node.paste(line.replace(/\w \| sh /, ' | sh '))).toEqual(ends(REFUSED, 'is incomplete'));
    expect(node.installed()).toEqual([]);
  });

  it('stops working when it is replaced, revoked or has expired, but a host that waits can go on with a new one', async () => {
    await using early = await CallingNode.start('pve-1');
    await using late = await CallingNode.start('pve-2');
    const first = await invite('Bakery', { validSeconds: 3_600 });
    const ofOther = await invite('Butcher');
    expect(await early.paste(first.line)).toMatchObject({ exitCode: 0 });
    const second = await invite('bakery', {}, { revokeEarlier: true });
    expect([second.customerId, (await current(ofOther)).state]).toEqual([first.customerId, 'open']);
    expect(await late.paste(first.line)).toEqual(ends(REFUSED, 'revoked'));

    expect(await early.paste(second.line)).toEqual(ends(0, 'Nothing was changed.'));
    const waiting = await app.admin.get(`/v1/waiting-clusters?customerId=${first.customerId}`);
    expect(waiting.body.items).toMatchObject([{ expiresAt: second.expiresAt }]);
    await app.admin.delete(`/v1/invitations/${second.id}`).set('If-Match', '*').expect(204);
    expect(await late.paste(second.line)).toEqual(ends(REFUSED, 'revoked'));

    const third = await invite('Bakery', { validSeconds: 60 });
    app.clock.advance(60_000);
    expect(await late.paste(third.line)).toEqual(ends(REFUSED, 'expired'));
    expect(late.installed()).toEqual([]);
  });

  it('leaves alone a host that is in no cluster, a clone, and a node that Umpire reaches directly', async () => {
    await using original = await CallingNode.start('pve-1');
    await using clone = await CallingNode.start('pve-1', original);
    await using direct = await CallingNode.start('pve-2');
    await using backups = await CallingNode.start('pbs');
    const { line, customerId, ...invitation } = await invite('Garage');
    rmSync(backups.path('etc/corosync/corosync.conf'));
    expect(await backups.paste(line)).toEqual(ends(UNSUITABLE, 'not a node of a cluster'));
    expect(await original.paste(line)).toMatchObject({ exitCode: 0 });
    expect(await clone.paste(line)).toEqual(ends(REFUSED, 'If this host is a clone'));

    const credentialId = await created(app.admin, '/v1/ssh-credentials', {
      name: 'garage',
      user: 'root',
      generate: true,
      customerId,
    });
    const host = { name: 'gate', address: 'gate.example', hostKeyFingerprint: direct.fingerprint };
    await created(app.admin, '/v1/jump-hosts', { ...host, customerId, credentialId });
    expect(await direct.paste(line)).toEqual(ends(0, 'already has a host with this SSH host key'));
    expect(await direct.paste((await invite('Neighbour')).line)).toEqual(ends(REFUSED, 'another customer'));
    expect([backups, clone, direct].flatMap((node) => node.installed())).toEqual([]);
    expect((await current(invitation)).unusedLines).toBe(19);
  });

  it('does not tell whose host has a key that the caller only names', async () => {
    await using stranger = await CallingNode.start('pve-9');
    const customerId = await app.customer('Secret');
    const credentialId = await created(app.admin, '/v1/ssh-credentials', {
      name: 'secret',
      user: 'root',
      generate: true,
      customerId,
    });
    const key = `SHA256:${'S'.repeat(42)}A`;
    const host = { name: 'gate', address: 'secret.example', hostKeyFingerprint: key };
    await created(app.admin, '/v1/jump-hosts', { ...host, customerId, credentialId });
    const { line } = await invite('Leaky');
    const options = `-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -i ${stranger.path('etc/ssh/ssh_host_ed25519_key')}`;
    const ask = `ssh -nF none ${options} -p ${port} ${tokenIn(line)}@127.0.0.1 enrol pve-9 192.168.1.9 22 none ${key}`;
    expect(await stranger.run(ask)).toEqual(ends(0, 'pve-9 has connected.'));
  });

  it('adds one customer for two first invitations at once', async () => {
    const [one, other] = await Promise.all([invite('Twins'), invite('twins')]);
    expect(one.customerId).toBe(other.customerId);
  });
});

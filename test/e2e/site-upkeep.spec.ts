import { readFile } from 'node:fs/promises';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Diagnosis, WhatIf } from '../../client/umpire.ts';
import { asPrepared } from '../../src/conformance/rules/check.ts';
import { placeOf } from '../../src/corosync/qnetd/instance-place.ts';
import { actionFor } from '../../src/kernel/findings/catalogue.ts';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { User } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { untilVoted } from './arbiter-life.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';
import { describeWorld, watched } from './world.ts';

const THOROUGH = { tags: ['thorough'], timeout: 900_000 };
const PORT = 5410;
const KEYS = '/etc/pve/priv/authorized_keys';
const ROOT_KEYS = '/root/.ssh/authorized_keys';
const HOLD = '/etc/corosync/qdevice/umpire-hold';

/** Each command that an output tells root to run on a host. */
const hostCommandsIn = (text: string): string[] =>
  [...text.matchAll(/(?:Run as root on [^:]+|do what it says): (.+)$/gm)].map(([, line = '']) => line);

/* One cluster of Proxmox VE that calls in. Each test continues where the one before has ended. */
describeWorld('A site that is patched and repaired', { env: TUNNELS_ON, isolation: 'per-customer' }, (world) => {
  let user: User, acme: LivingCluster, clusterId: string, browser: Browser, admin: Visitor;

  const umpire = async (exitCode: number, ...words: string[]): Promise<string> => {
    const ran = await user.run(...words);
    expect(ran.exitCode, ran.out + ran.err).toBe(exitCode);
    return ran.err + ran.out;
  };
  const status = async (): Promise<string> => (await user.run('status')).out;
  const untilOk = () => umpire(0, 'wait', 'office', '--timeout', '2m');
  const diagnosis = async () =>
    (await world().client.get<{ diagnosis: Diagnosis | null }>(`/v1/clusters/${clusterId}/vote`)).diagnosis;
  const pidOf = async (host: LabHost, unit: string): Promise<string> =>
    (await host.run(`systemctl show -p MainPID --value ${unit}`)).stdout;
  const qnetdPid = () => pidOf(world().lab.arbiter, `umpire-qnetd@${PORT}`);

  /** Runs a command that prints lines, and pastes one into each host. */
  const invite = async (hosts: readonly LabHost[], ...words: string[]): Promise<string> => {
    const running = user.start(...words, '--yes');
    await running.says(/Waiting for \d nodes? to connect/);
    const lines = running.out.match(/^.*umpire-setup\.sh.*$/gm) ?? [];
    for (const [index, host] of hosts.entries()) await host.run(['bash', '-c', lines[index] ?? 'false']);
    const { exitCode, out, err } = await running.ended();
    expect(exitCode, out + err).toBe(0);
    return err + out;
  };

  /** Follows the diagnosis of a cluster that has a new node. @returns all that Umpire has printed about that job */
  const followInvitation = async (host: LabHost): Promise<string> => {
    const offered = 'umpire invite --cluster ACME/office';
    await expect.poll(diagnosis, PATIENTLY).toMatchObject({ action: { command: offered } });
    const refusal = await umpire(1, 'reconcile', 'office', '--plan');
    expect(refusal).toContain(offered);
    expect(refusal).not.toContain('--address');
    const printed = await invite([host], ...offered.split(' ').slice(1));
    await untilVoted(acme.hosts);
    await untilOk();
    return printed;
  };

  const expectHarmless = async (commands: readonly string[]): Promise<void> => {
    const traces = () => Promise.all(acme.hosts.flatMap((host) => [host.treeHash(), host.readFile(KEYS)]));
    const before = await traces();
    for (const host of acme.hosts) for (const line of commands) await host.run(line, { allowFailure: true });
    expect(await traces()).toEqual(before);
    await umpire(0, 'verify', 'office');
  };

  beforeAll(async () => {
    const { lab, client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    acme = new LivingCluster(lab, 'acme');
    await acme.begin(2);
    await invite(acme.hosts, 'invite', '--customer', 'ACME');
    clusterId = (await client.get<{ items: { id: string }[] }>('/v1/clusters')).items[0]?.id ?? '';
    browser = await launchBrowser();
    admin = await Visitor.of(browser, client.url);
    await admin.signIn(TOKEN, '/clusters');
    await untilOk();
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await browser.close();
  });

  it('warns of a router that is a guest, in the plan, in conformance and in what-if (invariant 38)', async () => {
    const { lab, client } = world();
    const address = lab.network.inside('acme-gw', ['ip', '-brief', 'link', 'show', 'lan0']);
    const mac = /\S\S(?::\S\S){5}/.exec((await command(address)).stdout)?.[0].toUpperCase();
    const card = `net1: virtio=${mac},bridge=vmbr0\n`;
    const config = (node: string) => `/etc/pve/nodes/${node}/qemu-server/100.conf`;
    const checks = async (): Promise<string[]> => {
      const result = await client.checked<{ checks: { code: string; result: string }[] }>('clusters', clusterId);
      return result.checks.filter(({ code }) => code === 'router_apart').map((check) => check.result);
    };
    const without = (nodeId: number) => () => client.get<WhatIf>(`/v1/clusters/${clusterId}/what-if?down=${nodeId}`);

    await acme.first.writeFile(config('acme-1'), `net0: virtio=BC:24:11:00:00:01\n\n[snapshot]\n${card}`);
    expect(await umpire(0, 'rotate', 'office', '--plan')).not.toContain('router_is_a_guest');
    expect(await checks()).toEqual(['met', 'met']);

    await acme.first.writeFile(config('acme-1'), card);
    expect(await umpire(0, 'rotate', 'office', '--plan')).toMatch(/VM 100 on acme-1.*\[router_is_a_guest\]/);
    expect(await checks()).toEqual(['failed', 'failed']);
    // A verification reads the nodes at once.
    await umpire(0, 'verify', 'office');
    await expect.poll(without(1), PATIENTLY).toMatchObject({ verdict: 'loses-quorum' });
    expect(await umpire(1, 'what-if', 'office', '--down', 'acme-1')).toMatch(/loses quorum[^]*VM 100 on acme-1/);
    expect(await umpire(0, 'what-if', 'office', '--down', 'acme-2')).toMatch(/keeps quorum[^]*VM 100 on acme-1/);
    await admin.open(`/clusters/${clusterId}`);
    await admin.click(/^acme-1/);
    await admin.sees('The cluster would stop.');
    await admin.sees('The way to the arbiter leads through VM 100 on acme-1');

    await acme.first.run(`mkdir -p "$(dirname ${config('acme-2')})" && mv ${config('acme-1')} ${config('acme-2')}`);
    await umpire(0, 'verify', 'office');
    await expect.poll(without(2), PATIENTLY).toMatchObject({ verdict: 'loses-quorum' });
    await expect.poll(without(1), PATIENTLY).toMatchObject({ verdict: 'keeps-quorum' });
    expect(await client.get('/v1/alerts')).toMatchObject({ items: [] });
    await acme.first.run(`rm ${config('acme-2')}`);
  });

  it('names the qnetds that run the old program after an upgrade, and alerts nobody', async () => {
    const { lab, client } = world();
    const before = await qnetdPid();
    expect(await status()).not.toContain('old program');
    await lab.arbiter.run('cd /tmp && apt-get download corosync-qnetd && dpkg -i corosync-qnetd_*.deb');
    await expect
      .poll(status, { interval: 1_000 })
      .toMatch(/old program.*\[qnetd_outdated\][^]*rotate arbiter --outdated/);
    await umpire(0, 'status');
    await admin.open(`/arbiters/${world().inventory.arbiterId}`);
    await admin.sees('still run the old program');
    await admin.sees('umpire rotate arbiter --outdated');
    await admin.page.close();
    expect(await qnetdPid()).toBe(before);
    expect(await client.get('/v1/alerts')).toMatchObject({ items: [] });
  });

  it('prints no restart that takes the vote from the last node (invariant 40)', async () => {
    const { lab } = world();
    await acme.powerOff(acme.last);
    await expect.poll(diagnosis, PATIENTLY).toMatchObject({ cause: 'node_down' });
    const place = { clusterId, arbiterId: null, jobId: null, subject: 'acme-1', isAboutNode: true };
    const pids = () => Promise.all([qnetdPid(), pidOf(acme.first, 'corosync-qdevice')]);
    const before = await pids();
    expect(await umpire(1, 'rotate', 'arbiter', '--outdated', '--yes')).toContain('Restarted 0 of 1.');
    await lab.arbiter.run(asPrepared('arbiter', placeOf({ customerId: 'acme', port: PORT })), { allowFailure: true });
    await acme.first.run(actionFor('qdevice_hung', place)?.command ?? '', { allowFailure: true });
    expect(await pids()).toEqual(before);
    expect(await status()).toContain('old program');
  });

  it('starts the stopped device of the last node, but not a held one or one that would ask another qnetd', async () => {
    const node = acme.first;
    const setPort = (port: number) => node.run(`corosync-cmapctl -s quorum.device.net.port str ${port}`);
    const expectRefusal = async (why: RegExp): Promise<void> => {
      expect(await umpire(1, 'start-device', 'office', '--yes')).toMatch(why);
      expect(await pidOf(node, 'corosync-qdevice')).toBe('0\n');
    };
    await node.run(`systemctl disable --now corosync-qdevice 2>&1 && touch ${HOLD}`);
    await expectRefusal(/hand-over has not finished.*\[device_start_refused\]/);
    await node.run(`rm ${HOLD}`);
    await setPort(PORT + 1);
    await expectRefusal(/would use the qnetd at \S+:5411 instead of \S+:5410/);
    await setPort(PORT);
    expect(await umpire(0, 'start-device', 'office', '--yes')).toMatch(/acme-2.*\[node_not_checked\]/i);
    await node.run('systemctl -q is-enabled corosync-qdevice && corosync-quorumtool -s | grep "^Quorate: *Yes"');
  });

  it('leads to the invitation of a node that was replaced under its old name, and prints nothing that harms it (invariant 40)', async () => {
    const [, machine = acme.spare] = acme.machines;
    await expect
      .poll(() => user.run('reconcile', 'office', '--dead', 'acme-2', '--yes'), PATIENTLY)
      .toMatchObject({ exitCode: 0 });
    await acme.remove(machine);
    await acme.reinstall(machine);
    await acme.add(machine);
    const printed = await followInvitation(machine.host);
    await expectHarmless(hostCommandsIn(printed));
    expect(printed).not.toMatch(/no longer a node|authorized_keys|umpire-tunnel\/remove/);
  });

  it('prints commands for a node that has left which work there, and change nothing on a member (invariant 40)', async () => {
    const { spare, last: former } = acme;
    await acme.stop(former);
    await acme.remove(former);
    await acme.add(spare);
    const commands = hostCommandsIn(await followInvitation(spare.host));
    expect(commands).toHaveLength(3);
    await expectHarmless(commands);

    const keysOn = async ({ host }: typeof former) => (await host.run(`cat ${ROOT_KEYS}`)).stdout.trim().split('\n');
    const others = (await keysOn(former)).filter((line) => !line.includes(' umpire-'));
    expect(await keysOn(former)).not.toEqual(others);
    for (const line of commands) await former.host.run(line);
    await former.host.run('[ ! -e /etc/corosync/qdevice ] && [ ! -e /etc/umpire-tunnel ]');
    await former.host.powerOff();
    await former.host.powerOn();
    await former.host.run(`systemctl is-system-running --wait; [ -e ${KEYS} ]`);
    expect(await keysOn(former)).toEqual(others);
    await expectHarmless([]);
  });

  it('prints a command for a deleted tunnel that removes no other (invariant 40)', async () => {
    const { host } = acme.spare;
    await expect.poll(() => umpire(0, 'tunnels'), PATIENTLY).not.toContain(host.name);
    const line = /^.*umpire-setup\.sh.*$/m.exec(await umpire(0, 'invite', '--cluster', 'office', '--no-wait'))?.[0];
    await host.run(['bash', '-c', line ?? 'false']);
    const commands = hostCommandsIn(await umpire(0, 'tunnels', 'delete', host.name, '--yes'));
    await expectHarmless(commands);
    await host.run(`${commands[0]} && [ ! -e /etc/umpire-tunnel ]`);
  });

  it('restarts the qnetds that run the old program with the printed command', async () => {
    const printed = /Run: umpire (.*--outdated)/.exec(await status())?.[1] ?? '';
    const before = await qnetdPid();
    const nodes = acme.hosts.map(({ name }) => name);
    await watched(world(), ['acme'], () => umpire(0, ...printed.split(' '), '--yes'), { nodes });
    expect(await qnetdPid()).not.toBe(before);
    await expect.poll(status, PATIENTLY).not.toContain('old program');
    await untilOk();
  });

  it('offers to lift the restriction before it invites the successor of a dead node', THOROUGH, async () => {
    const { keyFile } = new Signer(user.home, 'operator');
    const restrict = (...words: string[]) => umpire(0, 'restrict', 'office', '--key', keyFile, '--yes', ...words);
    const dead = acme.last;
    // Umpire has the lab's key for the arbiter, so that must not open the nodes.
    const labKey = (await readFile(`${world().lab.privateKey}.pub`, 'utf8')).split(' ')[1];
    await acme.first.run(`others=$(grep -vF '${labKey}' ${KEYS}) && echo "$others" >${KEYS}`);
    await restrict();
    await umpire(0, 'window', '--customer', 'ACME', '--key', keyFile, '--yes');
    await acme.powerOff(dead);
    await expect
      .poll(() => user.run('reconcile', 'office', '--dead', dead.host.name, '--yes'), PATIENTLY)
      .toMatchObject({ exitCode: 0 });
    await acme.remove(dead);
    await acme.reinstall(dead);
    await acme.add(dead);

    await expect.poll(diagnosis, PATIENTLY).toMatchObject({ cause: 'node_not_invited' });
    expect((await diagnosis())?.action?.command).toBe('umpire restrict ACME/office --lift');
    await umpire(0, 'restrict', 'ACME/office', '--lift', '--yes');
    await followInvitation(dead.host);
    await restrict();
    await untilOk();
  });
});

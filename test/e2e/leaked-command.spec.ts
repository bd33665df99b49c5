import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { WaitingCluster } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { hasVote, untilVoted } from './arbiter-life.ts';
import { umpire as onServer } from './restoring.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';
import { describeWorld, watched } from './world.ts';

const HOST_KEY = '/etc/ssh/ssh_host_ed25519_key';
const KEYSCAN = '/usr/local/bin/ssh-keyscan';
const CLUSTER_FILES = 'find /etc/corosync -type f | sort | xargs sha256sum';

/* Both sites have the cluster "office", with the same private addresses. Each test continues where the one before has ended. */
describeWorld('A reusable command that has leaked', { env: TUNNELS_ON, isolation: 'per-customer' }, (world) => {
  let user: User,
    command: string,
    backup: string,
    own: readonly LabHost[],
    thief: readonly LabHost[],
    thiefFiles: string[];
  const toldToThief: string[] = [];

  const umpire = async (exitCode: number, ...words: string[]): Promise<string> => {
    const ran = await user.run(...words);
    expect(ran.exitCode, ran.out + ran.err).toBe(exitCode);
    return ran.err + ran.out;
  };
  const invite = async (...flags: string[]) => {
    const { out, err } = await user.run('invite', '--customer', 'Dental Smile', '--reusable', '-q', ...flags);
    expect([out.split('\n').length, err]).toEqual([2, '']);
    return out;
  };
  const run = async (host: LabHost, line = command) => {
    const ran = await host.run(['sh'], { input: line, allowFailure: true });
    if (thief.includes(host)) toldToThief.push(ran.stdout, ran.stderr);
    return ran;
  };
  const waiting = async (): Promise<WaitingCluster[]> =>
    (await world().client.post<{ items: WaitingCluster[] }>('/v1/waiting-clusters/check', {})).items;
  const summary = async (): Promise<string[]> =>
    (await waiting()).map(({ nodes, state, findings }) =>
      [
        ...nodes.flatMap(({ name, tunnelId }) => (tunnelId ? name : [])),
        state,
        ...findings.map(({ code, params }) => [code, params?.['reason']].join(' ').trim()),
      ].join(' '),
    );
  const filesOf = (hosts: readonly LabHost[]) =>
    Promise.all(hosts.map(async (host) => (await host.run(CLUSTER_FILES)).stdout));
  /** Makes the host report that this one is its peer. */
  const claimPeer = async (host: LabHost, victim: LabHost): Promise<void> => {
    const [type, key] = (await victim.readFile(`${HOST_KEY}.pub`)).split(' ');
    await host.run(`cat >${KEYSCAN}; chmod 755 ${KEYSCAN}`, { input: `#!/bin/sh\necho peer ${type} ${key}\n` });
  };
  const restore = async (whileStopped?: () => Promise<void>): Promise<void> => {
    const { service } = world();
    await service.kill();
    await whileStopped?.();
    await onServer(service, 'restore', backup);
    await service.restart();
  };

  beforeAll(async () => {
    const { lab, client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    [own, thief] = [lab.cluster('dental').nodes, lab.cluster('thief').nodes];
    thiefFiles = await filesOf(thief);
    command = await invite();
  });
  afterAll(() => user[Symbol.dispose]());

  it('shows its secret in no list of processes, and status names the node that is missing', async () => {
    const [first, second] = own as [LabHost, LabHost];
    await second.run('systemctl stop ssh');
    await first.writeFile('/run/secrets', `${/echo (\w+)\.(\w+) /.exec(command)!.slice(1).join('\n')}\n`);
    const watch = `while [ ! -e /run/over ]; do cat /proc/[0-9]*/cmdline; done >/run/seen 2>/dev/null; true`;
    const watching = first.run(watch);
    expect(await run(first).finally(() => first.run('touch /run/over'))).toMatchObject({ exitCode: 0 });
    await watching;
    expect((await first.run('grep -ac umpire-setup.sh /run/seen')).stdout).not.toBe('0\n');
    expect((await first.run('grep -acFf /run/secrets /run/seen; rm /run/seen')).stdout).toBe('0\n');

    await expect.poll(summary, PATIENTLY).toEqual(['dental-1 incomplete waiting_node_not_seen no-host-key']);
    await second.run('systemctl start ssh');
    await expect.poll(summary, PATIENTLY).toEqual(['dental-1 incomplete']);
    const outside = await world().lab.site('dental').outsideAddress();
    expect((await user.run('status')).out).toMatch(
      new RegExp(`^Dental Smile +office +dental-1 +${outside} +waits for dental-2$`, 'm'),
    );
  });

  it('does not let its holder pose as the missing node, or hold up the real cluster', async () => {
    const before = await filesOf(own);
    await claimPeer(thief[1]!, own[0]!);
    expect(await run(thief[1]!)).toMatchObject({ exitCode: 0 });
    await expect.poll(summary, PATIENTLY).toEqual(['dental-1 incomplete', 'thief-2 incomplete']);
    expect(await umpire(0, 'onboard', '--waiting', '--yes')).toContain('waits for dental-2');

    expect(await run(own[1]!)).toMatchObject({ exitCode: 0 });
    await expect
      .poll(summary, PATIENTLY)
      .toEqual(['dental-1 dental-2 ready', 'thief-2 held waiting_cluster_held twice']);
    const asking = user.type('onboard', '--waiting');
    await asking.answer(/Onboard it\?/, 'n');
    const outside = await world().lab.site('dental').outsideAddress();
    expect((await asking.ended()).out).toMatch(new RegExp(`Dental Smile +office +dental-1, dental-2 +${outside}`));
    expect(await filesOf(own)).toEqual(before);

    const { result } = await watched(world(), ['dental'], () => umpire(1, 'onboard', '--waiting', '--yes'));
    expect(result).toContain('Onboarded: 1 of 2 waiting clusters.');
    await untilVoted(own);
  });

  it('never gets a cluster approved that claims a node or the name of a registered one', async () => {
    await expect.poll(summary, PATIENTLY).toEqual(['thief-2 held waiting_cluster_held member']);
    await thief[1]!.run(`rm ${KEYSCAN}`);
    expect(await run(thief[0]!)).toMatchObject({ exitCode: 0 });
    await expect.poll(summary, PATIENTLY).toEqual(['thief-1 thief-2 held waiting_cluster_held name']);
    expect(await umpire(1, 'onboard', '--waiting', '--yes')).toContain('It has the name of the registered cluster');
    const [{ id }] = (await waiting()) as [WaitingCluster];
    expect(await umpire(1, 'api', 'POST', 'onboardings', `waitingClusterId=${id}`)).toContain('waiting_cluster_held');

    // Neither repair takes the hosts that wait.
    expect(await umpire(0, 'reconcile', 'office', '--plan')).not.toContain('thief');
    const inviting = user.start('invite', '--cluster', 'office', '--yes');
    await inviting.says(/Waiting for 1 node/);
    expect((await inviting.stop('SIGINT')).err).not.toContain('Continuing with');
  });

  it('gets its holder no certificate, no way to a node, and nothing about the customer', async () => {
    const token = /echo (\w+)\./.exec(command)![1];
    const ssh = `ssh -n -F /etc/umpire-tunnel/ssh_config`;
    const attempts = [
      `${ssh} -W 127.0.0.1:22 umpire`,
      `${ssh} -l ${token} -W ${CONTROLLER_ADDRESS}:22 umpire`,
      `${ssh} -l ${token} -N -R 22:127.0.0.1:22 umpire`,
      `${ssh} -l ${token} umpire id`,
      `${ssh} umpire id`,
    ];
    for (const attempt of attempts) expect((await run(thief[0]!, attempt)).exitCode, attempt).not.toBe(0);

    expect(await filesOf(thief)).toEqual(thiefFiles);
    const { stdout: left } = await thief[0]!.run(
      'cat /etc/umpire-tunnel/* /run/umpire-setup.sh ~/.ssh/authorized_keys',
    );
    expect(left + toldToThief.join()).not.toMatch(/dental|smile|BEGIN/i);
    for (const node of own) expect(await hasVote(node)).toBe(true);
    await umpire(0, 'verify', 'office');
  });

  it('drops the hosts that nobody has approved when it expires, and leaves the approved ones alone', async () => {
    const tunnelPid = async () => (await own[0]!.run('systemctl show -p MainPID umpire-tunnel')).stdout;
    const before = await tunnelPid();
    const short = await invite('--valid-for', '40s');
    const outcomes = await Promise.all([...thief, own[0]!].map((host) => run(host, short)));
    expect(outcomes.map(({ exitCode }) => exitCode)).toEqual([0, 0, 0]);
    expect(await run(thief[0]!)).toMatchObject({ exitCode: 77, stderr: expect.stringContaining('revoked') });

    const names = async () => (await user.run('tunnels', '-q')).out.trim().split('\n').toSorted();
    await expect.poll(names, PATIENTLY).toEqual(['dental-1', 'dental-2']);
    for (const host of thief) await host.run('test ! -e /etc/umpire-tunnel');
    expect(await run(own[0]!, short)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('already set up') });
    expect(await tunnelPid()).toBe(before);
    await umpire(0, 'verify', 'office');
  });

  it('stays shut out after a restore, with the hosts that have used it, until a person keeps them (invariant 43)', async () => {
    const leaked = (await user.run('invite', '--customer', 'Garage', '--reusable', '-q')).out;
    for (const host of thief) expect(await run(host, leaked)).toMatchObject({ exitCode: 0 });
    await expect.poll(summary, PATIENTLY).toEqual(['thief-1 thief-2 ready']);
    [backup = ''] = await onServer(world().service, 'backup', user.home);
    await umpire(0, 'invitations', 'revoke', 'Garage');
    for (const { name } of thief) await umpire(0, 'tunnels', 'delete', name, '--yes');

    await restore();
    const said = await umpire(0, 'unfreeze', '--yes');
    for (const host of thief) {
      const login = await run(host, 'timeout 20 ssh -nN -F /etc/umpire-tunnel/ssh_config umpire');
      expect(login.stderr).toContain('Permission denied');
      expect(await run(host, leaked)).toMatchObject({ exitCode: 77 });
    }
    expect(await summary()).toEqual(['thief-1 thief-2 held waiting_cluster_held suspended']);
    expect(said).toMatch(/^Nothing differs[^]*Garage +invitation[^]*Garage +host thief-1[^]*stay suspended/m);
    await umpire(1, 'onboard', '--waiting', '--yes');
    expect(await filesOf(thief)).toEqual(thiefFiles);
    await umpire(0, 'verify', 'office');

    await umpire(0, 'invitations', 'keep', '--yes');
    await expect.poll(summary, PATIENTLY).toEqual(['thief-1 thief-2 ready']);
    expect(await run(thief[0]!, leaked)).toMatchObject({ exitCode: 0 });
  });

  it('leaves a removed administrator out after a restore, also without the previous database (invariant 43)', async () => {
    const { client, service } = world();
    const add = async (name: string): Promise<User> => {
      const { out } = await user.run('colleagues', 'add', name, '--may', 'admin', '-q');
      return new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: out.trim() });
    };
    using anna = await add('anna');
    using bob = await add('bob');
    [backup = ''] = await onServer(service, 'backup', user.home);
    await umpire(0, 'colleagues', 'remove', 'bob', '--yes');

    await restore();
    expect((await bob.run('unfreeze', '--yes')).err).toContain('was revoked');
    expect(await anna.run('unfreeze', '--yes')).toMatchObject({ exitCode: 0 });

    await restore(() => rm(join(service.dataDirectory, 'umpire.sqlite')));
    for (const one of [anna, bob]) expect((await one.run('unfreeze', '--yes')).err).toContain('umpire tokens keep');
    await umpire(0, 'tokens', 'drop', 'bob', '--yes');
    await umpire(0, 'tokens', 'keep', '--yes');
    expect((await bob.run('unfreeze', '--yes')).err).toContain('was revoked');
    expect(await anna.run('unfreeze', '--yes')).toMatchObject({ exitCode: 0 });
  });

  it('is asked about after a restore, which a node that is down does not hold up', { tags: 'thorough' }, async () => {
    await own[1]!.powerOff();
    await restore();
    const asking = user.type('unfreeze');
    await asking.answer(/Allow jobs again\?/, 'y');
    await asking.answer(/Keep them\?/, 'y');
    const { exitCode, out } = await asking.ended();
    expect(exitCode, out).toBe(0);
    expect(out).toMatch(/Nothing differs[^]*did not answer[^]*Dental Smile\/office[^]*Recommended answer: yes/);
    expect(out).not.toMatch(/error|umpire api|fencing/);
    await expect.poll(summary, PATIENTLY).toEqual(['thief-1 thief-2 ready']);
  });
});

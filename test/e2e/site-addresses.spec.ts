import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Conformance, Incident } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { hasVote, untilVoted } from './arbiter-life.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { Imposter } from './imposter.ts';
import { callIn, TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '10' };

describeWorld('The addresses of a site change', { env }, (world) => {
  let user: User, acmeId: string, duoId: string;

  const host = (name: string): LabHost => world().lab.host(name);
  const onBoth = (cluster: string, command: string) =>
    Promise.all([1, 2].map((number) => host(`${cluster}-${number}`).run(command)));
  const incidents = async (query = 'state=open'): Promise<Incident[]> =>
    (await world().client.get<{ items: Incident[] }>(`/v1/incidents?${query}`)).items;
  const open = async (): Promise<string[]> =>
    (await incidents()).map(({ severity, diagnosis }) => `${severity} ${diagnosis.cause}`);
  /** Also those that have ended. */
  const alarmsSince = async (since: string): Promise<unknown[]> => {
    const { items } = await world().client.get<{ items: { openedAt: string }[] }>('/v1/alerts?rule=imposter');
    return items.filter(({ openedAt }) => openedAt >= since);
  };
  const clientsKnown = async (): Promise<string | undefined> => {
    const { checks } = await world().client.checked<Conformance>('arbiters', world().inventory.arbiterId);
    return checks.find(({ code }) => code === 'clients_known')?.result;
  };
  const untilWell = async (clusterId: string): Promise<void> => {
    const since = new Date().toISOString();
    await vi.waitFor(async () => {
      const { state, findings, sources } = await world().client.vote(clusterId);
      expect(state, JSON.stringify(findings)).toBe('ok');
      expect(sources.filter(({ at }) => at < since)).toEqual([]);
      expect(await open()).toEqual([]);
    }, PATIENTLY);
  };
  const listed = async (): Promise<string> => (await world().lab.arbiter.run('corosync-qnetd-tool -l')).stdout;
  const leaveBy = (first: number, second: number): Promise<string[]> =>
    world()
      .lab.site('acme')
      .spreadOverUplinks({ [host('acme-1').address]: first, [host('acme-2').address]: second });

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    expect((await inventory.prepareArbiter()).state).toBe('done');
    await shortenDelays(client);
    duoId = await inventory.register('duo');
    expect((await inventory.onboard(duoId)).state).toBe('done');
    const { customerId } = await inventory.another('acme');
    const access = await callIn(client, customerId, lab.cluster('acme').nodes);
    const body = { customerId, arbiterId: inventory.arbiterId, ...access };
    acmeId = (await client.post<{ id: string }>('/v1/clusters', body)).id;
  }, 600_000);
  afterAll(() => user?.[Symbol.dispose]());

  it('a site with two outside addresses gets its vote, without an alarm', async () => {
    const since = new Date().toISOString();
    const addresses = await leaveBy(11, 12);
    const job = await world().client.run({ kind: 'onboard', clusterId: acmeId });
    expect(job.state, stepsOf(job)).toBe('done');
    for (const address of addresses) expect(await listed()).toContain(`${address}:`);
    await untilWell(acmeId);
    expect([await clientsKnown(), await alarmsSince(since)]).toEqual(['met', []]);
  });

  it.each([
    ['swap', 12, 11],
    ['become one', 11, 11],
    ['part', 11, 13],
  ])('nor is there one when they %s', async (_, first, second) => {
    const since = new Date().toISOString();
    const addresses = await leaveBy(first, second);
    for (const name of ['acme-1', 'acme-2']) await host(name).run('systemctl restart corosync-qdevice');
    await untilWell(acmeId);
    for (const address of addresses) expect(await listed()).toContain(`${address}:`);
    expect([await clientsKnown(), await alarmsSince(since)]).toEqual(['met', []]);
  });

  it('nor when both change while Umpire cannot ask the nodes', async () => {
    const { client, lab } = world();
    const since = new Date().toISOString();
    await lab.site('acme').cutManagement('reset');
    await lab.site('acme').resetManagement();
    await leaveBy(14, 15);
    await onBoth('acme', 'systemctl restart corosync-qdevice');
    // Longer than qnetd lists a lost connection.
    const until = new Date(Date.now() + 30_000).toISOString();
    await expect
      .poll(async () => (await client.vote(acmeId)).sources.every(({ at }) => at > until), PATIENTLY)
      .toBe(true);
    await lab.site('acme').restoreManagement();
    await untilWell(acmeId);
    expect(await alarmsSince(since)).toEqual([]);
  });

  it.each([
    ['acme', 'office'],
    ['duo', 'duo'],
  ])('a second holder of a certificate of %s is critical', async (cluster, name) => {
    const node = host(`${cluster}-2`);
    await node.run('systemctl stop corosync-qdevice');
    const imposter = await Imposter.withCertificateOf(node, name, 2, world().lab.arbiter);
    try {
      await node.run('systemctl start corosync-qdevice');
      await expect.poll(open, PATIENTLY).toContain('critical unknown_client');
      expect(await clientsKnown()).toBe('failed');
    } finally {
      await imposter.leave();
      await node.run('systemctl restart corosync-qdevice');
    }
    await untilWell(cluster === 'duo' ? duoId : acmeId);
  });

  it('a clone that has the place of its node is one incident, whose command ends that (invariant 40)', async () => {
    const [peer, node, clone] = [host('acme-1'), host('acme-2'), host('copy-2')];
    await host('copy-1').powerOff();
    const files = 'etc/corosync etc/ssh/ssh_host_* etc/umpire-tunnel etc/systemd/system usr/local/sbin root/.ssh';
    const { stdout: input } = await node.run(`cd / && tar -cz ${files} | base64`);
    await clone.run('systemctl stop corosync; base64 -d | tar -xzC / && sync', { input });
    await clone.powerOff();
    await clone.powerOn();
    await expect.poll(open, PATIENTLY).toEqual([expect.stringContaining('tunnel_contested')]);
    // As after the five minutes for which it waits for its peer.
    await clone.run(
      ': >/run/umpire-alone.booted; systemctl restart umpire-supervisor; rm -f /run/umpire-alone.booting',
    );
    await clone.run('systemctl start corosync-qdevice');
    const since = new Date().toISOString();

    await node.run('systemctl stop corosync-qdevice');
    const fromClone = `${await world().lab.site('copy').outsideAddress()}:`;
    await expect.poll(listed, PATIENTLY).toContain(fromClone);
    await node.run('systemctl start corosync-qdevice');
    await expect.poll(() => alarmsSince(since), PATIENTLY).not.toEqual([]);
    await expect.poll(open, PATIENTLY).toEqual(['critical tunnel_contested']);
    expect(await hasVote(node)).toBe(false);
    const command = (await incidents())[0]?.diagnosis.action?.command ?? 'false';

    for (const wrong of [node, peer, world().lab.arbiter]) {
      const before = await wrong.treeHash();
      const { stderr } = await wrong.run(command, { allowFailure: true });
      expect([stderr, await wrong.treeHash()], UNSAFE).toEqual([expect.stringMatching(/^Nothing was changed/), before]);
    }

    await clone.run(command);
    await untilVoted([peer, node]);
    await clone.powerOff();
    await clone.powerOn();
    // As pve-cluster does at each boot, and the supervisor after it.
    await clone.run('systemctl is-system-running --wait; systemctl start corosync', { allowFailure: true });
    const units = 'corosync corosync-qdevice umpire-supervisor umpire-tunnel';
    const { stdout: states } = await clone.run(`systemctl is-active ${units}`, { allowFailure: true });
    expect(states).toBe('inactive\n'.repeat(4));
    await expect.poll(open, { ...PATIENTLY, timeout: 300_000 }).toEqual([]);
    await untilWell(acmeId);
    expect(await listed()).not.toContain(fromClone);
  });

  const addresses = new Map<string, string>();
  /** As an administrator does it: corosync cannot change its addresses while it runs. @returns the new addresses */
  const renumber = async (...names: string[]): Promise<string[]> => {
    await onBoth('duo', 'systemctl stop corosync');
    for (const name of names) {
      const old = addresses.get(name) ?? host(name).address;
      const next = old.replace(/\d+$/, (number) => String(Number(number) + 50));
      addresses.set(name, next);
      await host(name).run(`ip addr del ${old}/16 dev eth0 && ip addr add ${next}/16 dev eth0`);
      await onBoth(
        'duo',
        `for file in /etc/corosync/corosync.conf /etc/hosts; do text=$(sed 's/\\b${old}\\b/${next}/' $file) && echo "$text" >$file; done`,
      );
    }
    // A whole site takes long enough to get an incident of its own first.
    if (names.length > 1) await expect.poll(open, PATIENTLY).not.toEqual([]);
    await onBoth('duo', 'systemctl start corosync corosync-qdevice');
    return names.map((name) => addresses.get(name) ?? '');
  };

  const followAdvice = async (severity: unknown, next: readonly string[]): Promise<void> => {
    const command = await vi.waitFor(async () => {
      const found = await incidents();
      const action = { command: expect.stringMatching(new RegExp(`/duo' --address '?${next.join(',')}'?$`)) };
      expect(found, JSON.stringify(found)).toMatchObject([{ severity, diagnosis: { reason: 'renumbered', action } }]);
      return found[0]?.diagnosis.action?.command ?? '';
    }, PATIENTLY);
    expect(codesOf((await world().client.vote(duoId)).findings)).toContain('client_at_new_address');
    expect(await clientsKnown()).toBe('met');
    const [, ...words] = (command.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));
    const { exitCode, out, err } = await user.run(...words, '--yes');
    expect(exitCode, out + err).toBe(0);
    await untilWell(duoId);
  };

  it('a renumbered node that its peer knows is one incident, which is not critical and has the command', async () => {
    const since = new Date().toISOString();
    await followAdvice(expect.stringMatching(/warning|error/), await renumber('duo-2'));
    expect(await alarmsSince(since)).toEqual([]);
  });

  it('a renumbered pair is one incident with the command', async () => {
    const since = new Date().toISOString();
    await followAdvice('critical', await renumber('duo-1', 'duo-2'));
    expect(await alarmsSince(since)).toHaveLength(1);
  });
});

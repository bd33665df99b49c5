import { expect, it } from 'vitest';
import type { Check, Conformance, Incident } from '../../client/umpire.ts';
import { campaignDone, hostOf, untilVoted, type Replacement, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { copyDatabase, release, restoreCopy, toDo } from './restoring.ts';
import { addJumpHost, type Access } from './site-access.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const SITE = '10.77.1.1';
const ELSEWHERE = '10.77.202.1';
const SECOND_ADDRESS = '10.77.200.2';
const NEXT_SITE = '10.77.1.2';
const PATIENTLY = { timeout: 300_000, interval: 1_000 };

/** Leaves the arbiter as 1.1.0 did: no timer, rules that stop with nftables.service, and another boot guard. */
const AS_RELEASED = `set -e
  systemctl disable --now umpire-rules.timer umpire-rules.service
  cd /etc/systemd/system
  rm -r /etc/umpire-rules umpire-rules.timer umpire-rules.service
  sed -i '/^After=nftables/a PartOf=nftables.service' umpire-firewall@.service umpire-redirect@.service
  echo '# older' >>/etc/umpire-guard/check
  systemctl daemon-reload`;

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

describeWorld('A customer whose nodes may only go out on port 443', { isolation: 'per-customer' }, (world) => {
  let clusterId: string;
  let access: Access;
  const nodes = () => world().lab.cluster('duo').nodes;
  const request = (options: object) => {
    const { arbiterId, customerId } = world().inventory;
    return { kind: 'redirect', arbiterId, options: { customerId, ...options } };
  };
  const planned = async (job: object): Promise<string[]> =>
    codesOf((await world().client.post<Replacement>('/v1/jobs', { ...job, dryRun: true })).findings);
  const redirect = async (options: object): Promise<void> => done(await world().client.run(request(options)));
  const reconcile = async (): Promise<void> => {
    const { client } = world();
    const job = { kind: 'reconcile', clusterId };
    // A qnetd that has just started blocks every change.
    const plan = () => client.post<Replacement>('/v1/jobs', { ...job, dryRun: true });
    await expect.poll(plan, { ...PATIENTLY, interval: 5_000 }).toMatchObject({ allowed: true });
    await watched(world(), ['duo'], async () => done(await client.run(job)));
  };
  const dialled = async (): Promise<string | undefined> =>
    /device \{[^]*?\bport: (\d+)/.exec((await nodes()[0]?.readFile('/etc/corosync/corosync.conf')) ?? '')?.[1];
  /** The source ports of the site's connections to its qnetd. */
  const connections = async (): Promise<string[]> => {
    const list = 'corosync-qnetd-tool -p /run/umpire-qnetd/5410/qnetd.sock -l';
    const { stdout } = await world().lab.arbiter.run(list, { allowFailure: true });
    return (stdout.match(new RegExp(`(?<=${SITE}:)\\d+`, 'g')) ?? []).toSorted();
  };
  /** A real bastion has a name that follows its address. */
  const changeAddress = async (address: string): Promise<void> => {
    const { client } = world();
    const site = world().lab.site('duo');
    const old = await site.outsideAddress();
    await site.changeAddress(address);
    const changed = await client.ask('PATCH', `/v1/jump-hosts/${access.via}`, { address }, { 'if-match': '*' });
    expect(changed.status, JSON.stringify(changed.body)).toBe(200);
    await site.resetManagement(old);
  };
  const unmet = async (): Promise<Check[]> => {
    const { checks } = await world().client.checked<Conformance>('arbiters', world().inventory.arbiterId);
    return checks.filter(({ result }) => result !== 'met');
  };
  const follow = async (action: Check['action'] | undefined): Promise<void> =>
    done(await world().client.run(action?.request?.body ?? {}));
  const listenOn = (address: string) =>
    world().lab.arbiter.run(`systemctl stop web 2>/dev/null
      systemd-run -q --collect --unit web python3 -c 'import socket, time; s = socket.create_server(("${address}", 443)); time.sleep(3600)'
      until ss -Hltn 'sport = :443' | grep -q .; do sleep 0.1; done`);

  it('is refused while another program has the port at the vote address, or another customer the site’s address', async () => {
    const { lab, client, inventory } = world();
    const { customerId, arbiterId } = inventory;
    for (const node of nodes())
      await node.run(
        `nft 'table ip only443 { chain out { type filter hook output priority 0; tcp dport 1024-9999 tcp flags syn reject; }; }'`,
      );
    done(await inventory.prepareArbiter());
    access = await addJumpHost(client, customerId, lab, 'duo');
    clusterId = (await client.post<{ id: string }>('/v1/clusters', { customerId, arbiterId, ...access })).id;
    expect(await planned({ kind: 'onboard', clusterId })).toContain('arbiter_port_closed');
    expect(await planned(request({}))).toEqual(['redirect_needs_sources']);

    await lab.arbiter.run(`ip addr add ${SECOND_ADDRESS}/16 dev eth0`);
    for (const address of ['0.0.0.0', lab.arbiter.address]) {
      await listenOn(address);
      expect(await planned(request({ sources: [SITE] }))).toEqual(['redirect_port_taken']);
    }
    await listenOn(SECOND_ADDRESS);
    const other = await inventory.another('Neighbour');
    done(await other.prepareArbiter());
    await redirect({ customerId: other.customerId, sources: ['10.77.1.0/24'] });
    expect(await planned(request({ sources: [SITE] }))).toEqual(['redirect_source_taken']);
    await redirect({ customerId: other.customerId, sources: [ELSEWHERE] });
  });

  it('gets its vote on port 443, and keeps it while the list changes (invariant 34)', async () => {
    const { client, service, inventory } = world();
    await copyDatabase(service, 'without-redirect');
    await redirect({ sources: [SITE] });
    done(await inventory.onboard(clusterId));
    expect(await dialled()).toBe('443');
    expect(await planned(request({ sources: ['10.77.203.1'] }))).toEqual(['redirect_misses_node']);
    const before = await connections();
    await redirect({ sources: [SITE, '2001:db8::/48'] });
    done(await client.run({ kind: 'rotate', clusterId }));
    expect(before).toHaveLength(2);
    expect(await connections()).toEqual(before);
    expect(await planned({ kind: 'reconcile', clusterId })).toContain('nothing_to_do');
  });

  it('fails the proof while the redirect is missing, although its nodes are still connected', async () => {
    const { lab, client } = world();
    const proof = { ...request({}), kind: 'prove-arbiter' };
    // Open connections stay translated as long as any table translates, such as the neighbour's.
    await lab.arbiter.run('systemctl stop umpire-redirect@5410');
    const { finding } = await client.run(proof);
    await lab.arbiter.run('systemctl start umpire-redirect@5410');
    expect(finding).toMatchObject({ code: 'vote_path_closed', params: { port: 443 } });
    done(await client.run(proof));
  });

  it('keeps its redirect after the restore of an older backup (invariant 25)', async () => {
    const { client, service, inventory } = world();
    const instances = async () =>
      (await client.get<{ instances: object[] }>(`/v1/arbiters/${inventory.arbiterId}`)).instances;
    const before = await instances();
    const left = toDo(await restoreCopy(service, 'without-redirect'));
    await release(client);
    expect(left).toEqual([]);
    expect(await instances()).toEqual(before);
    expect(await planned({ kind: 'reconcile', clusterId })).toContain('nothing_to_do');
  });

  it('has its vote again after a reboot of the arbiter, also with a firewall', async () => {
    const { lab, client } = world();
    done(await client.run({ ...request({ admit: [SITE] }), kind: 'firewall' }));
    await lab.arbiter.powerOff();
    await lab.arbiter.powerOn();
    await expect.poll(connections, PATIENTLY).toHaveLength(2);
    await untilVoted(nodes());
    expect((await lab.arbiter.run('nft list tables')).stdout).toContain('umpire_qnetd_5410');
  });

  it('gets its rules and its vote back after a flush, without Umpire (invariant 34)', async () => {
    const { lab, service } = world();
    const rules = async () => (await lab.arbiter.run('nft list ruleset | sort')).stdout;
    const before = await rules();
    await service.kill();
    for (const flush of [
      'nft flush ruleset',
      'nft flush table inet umpire_redirect_5410',
      'systemctl restart nftables',
      'systemctl stop nftables',
    ]) {
      await lab.arbiter.run(flush);
      // The package's own rules are not of interest.
      await lab.arbiter.run('nft delete table inet filter', { allowFailure: true });
      await expect.poll(rules, { timeout: 30_000, interval: 500, message: flush }).toBe(before);
    }
    await expect.poll(connections, PATIENTLY).toHaveLength(2);
    await untilVoted(nodes());
    await service.restart();
  });

  it('does not get the rules back whose unit was stopped', async () => {
    const { arbiter } = world().lab;
    await arbiter.run('systemctl stop umpire-firewall@5410; systemctl start umpire-rules.service');
    const { stdout } = await arbiter.run('nft list tables; systemctl start umpire-firewall@5410');
    expect(stdout).not.toContain('umpire_qnetd_5410');
  });

  it('is told which port the arbiter does not redirect, and how to load that rule', async () => {
    const { lab, client } = world();
    await lab.arbiter.run('systemctl stop umpire-redirect@5410; systemctl restart umpire-qnetd@5410');
    const lasting = async () =>
      (await client.get<{ items: Incident[] }>('/v1/incidents?state=open')).items.filter(
        ({ clearedAt, diagnosis }) => clearedAt === null && diagnosis.reason === 'redirect_missing',
      );
    await expect.poll(lasting, PATIENTLY).toHaveLength(1);
    expect(await unmet()).toMatchObject([{ code: 'redirect_loaded', mend: expect.stringContaining('port 443') }]);
    const [incident] = await lasting();
    expect(incident?.diagnosis.what).toContain('TCP port 443');
    await follow(incident?.diagnosis.action);
    await expect.poll(connections, PATIENTLY).toHaveLength(2);
    await untilVoted(nodes());
  });

  it('is told of a loaded redirect that differs from the record', async () => {
    const rule = 'tcp dport 443 ip saddr 198.51.100.7 redirect to :5410';
    await world().lab.arbiter.run(`nft add rule inet umpire_redirect_5410 prerouting ${rule}`);
    const failed = await unmet();
    expect(failed).toMatchObject([{ code: 'redirect_loaded', evidence: { hasOtherSources: true } }]);
    await follow(failed[0]?.action);
    expect(await unmet()).toEqual([]);
  });

  it('gets the current files on its arbiter from one command, without a break', async () => {
    const { arbiter } = world().lab;
    const before = await connections();
    await arbiter.run(AS_RELEASED);
    const failed = await unmet();
    expect(failed.map(({ code }) => code)).toEqual(['boot_guard_current', 'rules_come_back']);
    expect(failed[1]?.action).toEqual(failed[0]?.action);
    await follow(failed[0]?.action);
    expect(await unmet()).toEqual([]);
    expect((await arbiter.run('systemctl show -p PartOf --value umpire-redirect@5410')).stdout.trim()).toBe('');
    expect(await connections()).toEqual(before);
  });

  it('is told that the firewall drops a new address of its site (invariant 34)', async () => {
    const { client } = world();
    await redirect({ sources: [SITE, NEXT_SITE] });
    await changeAddress(NEXT_SITE);
    const drop = async () => (await client.vote(clusterId)).findings.find(({ code }) => code === 'firewall_drops_node');
    await expect.poll(drop, { ...PATIENTLY, timeout: 150_000 }).toMatchObject({ params: { addresses: [NEXT_SITE] } });
    await changeAddress(SITE);
    await untilVoted(nodes());
  });

  it('has its vote on port 443 again after a rebuild of the arbiter', async () => {
    const { lab, client, inventory } = world();
    await lab.reset('arbiter');
    const rebuild = (dryRun: boolean) =>
      client.post<Replacement>(`/v1/arbiters/${inventory.arbiterId}/rebuild`, { oldHostIsOff: true, dryRun });
    await expect.poll(() => rebuild(true), PATIENTLY).toMatchObject({ allowed: true });
    await campaignDone(client, (await rebuild(false)).campaignId);
    await expect.poll(connections, PATIENTLY).toHaveLength(2);
    await untilVoted(nodes());
  });

  it('gets the port on a standby that is promoted', async () => {
    const { lab, client, inventory } = world();
    const path = `/v1/arbiters/${inventory.arbiterId}`;
    const standby = { name: 'standby', standbyFor: inventory.arbiterId, credentialId: inventory.credentialId };
    await client.post('/v1/arbiters', { ...standby, ...hostOf(lab.spareArbiter) });
    await expect.poll(async () => (await client.get<TestsView>(`${path}/tests`)).standby?.ready, PATIENTLY).toBe(true);
    await lab.arbiter.powerOff();
    await campaignDone(client, (await client.post<Replacement>(`${path}/promote-standby`, {})).campaignId);
    await untilVoted(nodes());
    expect(await dialled()).toBe('443');
    expect(await nodes()[0]?.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${lab.spareArbiter.address}`);
  });

  it('keeps the rule until no node dials the port, and hands the cluster over (invariant 1)', async () => {
    const rules = async () => (await world().lab.spareArbiter.run('nft list tables')).stdout;
    for (const node of nodes()) await node.run('nft delete table ip only443');
    expect(await planned(request({ on: false }))).toEqual(['redirect_in_use']);
    await redirect({ on: false });
    expect(await rules()).toContain('umpire_redirect_5410');
    await world().lab.spareArbiter.run('systemctl stop umpire-redirect@5410');
    await follow((await unmet()).find(({ code }) => code === 'redirect_loaded')?.action);
    await expect.poll(rules).toContain('umpire_redirect_5410');
    await reconcile();
    expect(await dialled()).toBe('5410');
    await redirect({ on: false });
    expect(await rules()).not.toContain('umpire_redirect_5410');
    expect(await planned(request({ sources: [SITE] }))).toContain('clusters_use_old_port');
  });
});

import { expect, it, vi } from 'vitest';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { expectAdvice, runQuoted, untilAdvised } from './advice.ts';
import {
  campaignDone,
  hostOf,
  neverAtBoth,
  runningQnetds,
  untilVoted,
  type Replacement,
  type TestsView,
} from './arbiter-life.ts';
import type { Finding, JobView } from './client.ts';
import { announceAddresses, CLUSTERS, expectSplitDecided, moveAll, nodesOf, SOON } from './duo-and-pair.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { skipWaitForNodes } from './last-node.ts';
import { differences, treesOf } from './refusal.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { openAlerts } from './watched-alerts.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';
import { expectNoVoteAt, refusedBy } from './wrong-host.ts';

const THOROUGH = { tags: 'thorough' };
const SLOW_SYSTEMCTL = '/usr/local/bin/systemctl';

describeWorld('The life of an arbiter', PAUSABLE, (world) => {
  const ids: Record<string, string> = {};
  /** Selects the qnetd of pair's customer. duo uses the shared one. */
  let own = {};

  const nodes = (): LabHost[] => nodesOf(world().lab);
  const path = (rest = ''): string => `/v1/arbiters/${world().inventory.arbiterId}${rest}`;
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const run = (kind: string, options = {}): Promise<JobView> =>
    world().client.run({ kind, arbiterId: world().inventory.arbiterId, options });
  const tests = (): Promise<TestsView> => world().client.get<TestsView>(path('/tests'));
  const alerts = async (): Promise<string[]> => (await openAlerts(world().client)).map(({ rule }) => rule);
  const plan = (action: string, body = {}): Promise<Replacement> =>
    world().client.post<Replacement>(path(action), { ...body, dryRun: true });
  const register = (name: string, host: LabHost, rest = {}) =>
    world().client.post<{ id: string }>('/v1/arbiters', {
      name,
      credentialId: world().inventory.credentialId,
      ...hostOf(host),
      ...rest,
    });
  const failedChecks = async (): Promise<{ code: string; mend: string }[]> => {
    const { client, inventory } = world();
    const { checks } = await client.checked<{ checks: { code: string; result: string; mend: string }[] }>(
      'arbiters',
      inventory.arbiterId,
    );
    return checks.filter(({ result }) => result === 'failed');
  };
  const oldHostFixes = async (): Promise<string[]> =>
    (await failedChecks()).filter(({ code }) => code === 'old_hosts_harmless').map(({ mend }) => mend);
  /** Apart from the NSS database, which has learnt to refuse the old host. */
  const changedSince = async (before: Awaited<ReturnType<typeof treesOf>>): Promise<string[]> =>
    differences(before, await treesOf(nodes())).filter((line) => !/\/nssdb\.umpire-[^/]+\/(cert9|key4)\.db/.test(line));
  /** Every node has to stay quorate until all have their vote from that host. */
  const replace = async (action: string, body: object, host: LabHost): Promise<void> => {
    await expect.poll(() => plan(action, body), SOON).toMatchObject({ allowed: true });
    const { client } = world();
    await watched(world(), CLUSTERS, async () => {
      await campaignDone(client, (await client.post<Replacement>(path(action), body)).campaignId);
      await untilVoted(nodes());
    });
    await expectServedBy(host);
  };
  const expectServedBy = async (host: LabHost): Promise<void> => {
    for (const port of [SHARED, OWN]) await expect.poll(() => clientsOf(host, port), SOON).toHaveLength(2);
  };

  it('begins with a shared qnetd and a firewalled one of a customer, each with a cluster', async () => {
    const { inventory } = world();
    const other = await inventory.another('Other Ltd');
    own = { customerId: other.customerId };
    done(await inventory.prepareArbiter());
    done(await other.prepareArbiter('per-customer'));
    [ids['duo'], ids['pair']] = [await inventory.register('duo'), await other.register('pair')];
    for (const job of await Promise.all(Object.values(ids).map((id) => inventory.onboard(id)))) done(job);
    done(await run('firewall', own));
    const backlogs = await world().lab.arbiter.run(
      `ss -Hltn 'sport = ${SHARED} or sport = ${OWN}' | awk '{ print $3 }'`,
    );
    expect(backlogs.stdout).toBe('1024\n1024\n');
  });

  it('proves each qnetd with a stand-in cluster, which no real cluster notices', THOROUGH, async () => {
    const before = await treesOf(nodes());
    const { record } = await watched(world(), CLUSTERS, async () => {
      for (const options of [{}, own]) done(await run('prove-arbiter', options));
    });
    expect(record.withoutDeviceVote()).toEqual([]);
    expect(differences(before, await treesOf(nodes()))).toEqual([]);
    await expect
      .poll(async () => (await tests()).instances.map(({ proof }) => proof?.passed), SOON)
      .toEqual([true, true]);
  });

  it('names the command that starts the stopped qnetd of a customer', THOROUGH, async () => {
    const { lab, client } = world();
    await lab.arbiter.run(`systemctl disable --now umpire-qnetd@${OWN}`);
    const findings = async () => (await client.vote(ids['pair'] ?? '')).findings;
    await runQuoted(lab, await untilAdvised(findings, { qnetd_down: /Run "systemctl/ }));
    await expectServedBy(lab.arbiter);
    await lab.arbiter.run(`systemctl is-enabled umpire-qnetd@${OWN}`);
  });

  it('raises an alert when the proof fails although all clusters have their vote', THOROUGH, async () => {
    const { lab } = world();
    const rule = `add rule inet closed input tcp dport ${SHARED} tcp flags syn reject with tcp reset`;
    await lab.arbiter.run([
      'nft',
      `add table inet closed; add chain inet closed input { type filter hook input priority 0; }; ${rule}`,
    ]);
    const job = await run('prove-arbiter');
    expect(job.state, stepsOf(job)).toBe('undone');
    await expect.poll(alerts, SOON).toContain('arbiter_unproven');
    expect((await failedChecks()).map(({ code }) => code)).toContain('split_decided');
    await lab.arbiter.run('nft delete table inet closed');
    done(await run('prove-arbiter'));
    await expect.poll(alerts, SOON).not.toContain('arbiter_unproven');
  });

  it('reports a qnetd that is nearly full, and one that keeps crashing', THOROUGH, async () => {
    const { arbiter } = world().lab;
    const unit = `umpire-qnetd@${OWN}`;
    const limit = (files: number) =>
      arbiter.run(`pid=$(systemctl show -p MainPID --value ${unit}); user=$(ps -o uid= -p $pid | xargs)
        setpriv --reuid $user --regid $user --clear-groups prlimit --pid $pid --nofile=${files}:`);
    const ours = async () => (await failedChecks()).filter(({ code }) => ['room_left', 'runs_steadily'].includes(code));
    await limit(98);
    expect(await ours()).toMatchObject([{ code: 'room_left' }]);
    await limit(4096);
    for (let crash = 0; crash < 3; crash++) {
      await arbiter.run(`systemctl kill -s KILL ${unit}; sleep 1`);
      await expectServedBy(arbiter);
    }
    expect(await ours()).toMatchObject([
      { code: 'runs_steadily', mend: expect.stringContaining('reset-failed') as string },
    ]);
    await arbiter.run(`systemctl reset-failed ${unit}`);
    expect(await ours()).toEqual([]);
  });

  it(
    'is rebuilt at its address, after which every node refuses the old host (invariants 1, 32)',
    THOROUGH,
    async () => {
      const { lab } = world();
      const before = await treesOf(nodes());
      await lab.reset('arbiter');
      expectAdvice((await plan('/rebuild')).findings, { old_host_unconfirmed: /with the confirmation that it is off/ });
      await lab.refuse('duo-2', 22);
      await replace('/rebuild', { oldHostIsOff: true }, lab.arbiter);
      await expect.poll(() => Promise.all(nodes().map(refusedBy)), SOON).toEqual([1, 0, 1, 1]);
      await expect.poll(oldHostFixes, SOON).toEqual([expect.stringContaining('yet: duo.')]);
      await lab.heal();
      // The end of such a job saves the wait for the next attempt.
      done(await run('prepare-arbiter'));
      await expect.poll(oldHostFixes, SOON).toEqual([]);
      expect(await Promise.all(nodes().map(refusedBy))).toEqual([1, 1, 1, 1]);
      expect(await changedSince(before)).toEqual([]);
      expect((await lab.arbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
    },
  );

  it('gets a standby that is made ready without being asked, and runs no qnetd', async () => {
    const { lab, inventory, client } = world();
    const refusal = await client.ask<{ findings: Finding[] }>('POST', path('/promote-standby'), {});
    expectAdvice(refusal.body.findings, { no_standby: /--standby-for/ });
    await register('standby', lab.spareArbiter, { standbyFor: inventory.arbiterId });
    done(await run('sync-standby'));
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    expect((await lab.spareArbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
  });

  it('is not replaced by a standby that failed its test, until it is repaired (invariant 26)', THOROUGH, async () => {
    const { lab, client } = world();
    await lab.partition(['duo-2'], ['spare']);
    const { finding } = await run('sync-standby').finally(() => lab.heal());
    expectAdvice(finding ? [finding] : [], { standby_port_closed: /Open it for the nodes/ });
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: false } });
    const advice = { standby_test_failed: /"umpire test-standby \S+".*ignore the failed tests/ };
    expectAdvice((await plan('/promote-standby')).findings, advice);
    expectAdvice((await client.ask<Replacement>('POST', path('/promote-standby'), {})).body.findings, advice);
    expect([await runningQnetds(lab.arbiter), await runningQnetds(lab.spareArbiter)]).toEqual([2, 0]);
    expect(await plan('/promote-standby', { ignoreFailedTests: true })).toMatchObject({ allowed: true });
    done(await run('sync-standby'));
    await expect.poll(() => plan('/promote-standby'), SOON).toMatchObject({ allowed: true });
  });

  it('knows when the standby is dead', THOROUGH, async () => {
    const { lab } = world();
    await lab.spareArbiter.powerOff();
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: false } });
    await expect.poll(async () => (await failedChecks()).map(({ code }) => code), SOON).toContain('standby_ready');
    await lab.spareArbiter.powerOn();
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
  });

  it('is replaced by the standby after a power cut, even if it comes back halfway (invariants 1, 26)', async () => {
    const { lab, client } = world();
    for (const host of [...lab.cluster('duo').nodes, lab.arbiter]) await host.powerOff();
    await expect.poll(() => plan('/promote-standby', { oldHostIsOff: true }), SOON).toMatchObject({ allowed: true });
    const work = async (): Promise<void> => {
      const { campaignId } = await client.post<Replacement>(path('/promote-standby'), { oldHostIsOff: true });
      await until('the standby serves', async () => (await runningQnetds(lab.spareArbiter)) > 0, { withinMs: 120_000 });
      await lab.arbiter.powerOn();
      await campaignDone(client, campaignId);
      await untilVoted(lab.cluster('pair').nodes);
    };
    await watched(world(), ['pair'], () => neverAtBoth(lab.arbiter, lab.spareArbiter, work));
    expect(await clientsOf(lab.spareArbiter, OWN)).toHaveLength(2);
  });

  it('keeps the qnetd on its old host that a cluster without power still needs, and parks the other', async () => {
    const { lab, client, inventory } = world();
    const asked = { kind: 'sync-standby', arbiterId: inventory.arbiterId, dryRun: true };
    const advice = { standby_in_use: /"umpire reconcile duo"/ };
    expectAdvice((await client.post<{ findings: Finding[] }>('/v1/jobs', asked)).findings, advice);
    await expect.poll(async () => (await run('sync-standby', own)).state, SOON).toBe('done');
    const units = await lab.arbiter.run(`systemctl is-active corosync-qnetd umpire-qnetd@${OWN}`, {
      allowFailure: true,
    });
    expect(units.stdout).toBe('active\ninactive\n');
    const { standby } = await tests();
    expect(standby).toMatchObject({ ready: false, neededBy: [{ clusterName: 'duo' }] });
    const deletion = await client.ask<Replacement>('DELETE', `/v1/arbiters/${standby?.id}`, undefined, {
      'if-match': '*',
    });
    expectAdvice(deletion.body.findings, { instance_in_use: /Reconcile each .*"umpire reconcile \S/ });

    const lone = lab.host('duo-1');
    await lone.powerOn();
    await skipWaitForNodes(lone);
    await untilVoted([lone]);
    expect((await lone.run('corosync-quorumtool -s')).stdout).toMatch(/Quorate: +Yes/);
    const vote = () => client.vote(ids['duo'] ?? '');
    await untilAdvised(async () => (await vote()).findings, { uses_former_host: /still gets its vote.*reconcile duo/ });
    // A device connects before it casts its vote, and the node may have been read in between.
    await expect.poll(vote, SOON).toMatchObject({ state: 'at-risk', votes: { qdevice: 1 } });
    expect(codesOf((await vote()).findings)).not.toContain('cluster_absent_at_arbiter');
  });

  it('lets a node vote at only one of its two hosts, whichever corosync.conf names (invariant 32)', async () => {
    const { lab, client } = world();
    const node = lab.host('duo-2');
    await node.powerOn();
    await untilVoted(nodes());
    const request = { kind: 'reconcile', clusterId: ids['duo'] };
    const isAllowed = () =>
      expect.poll(() => client.post('/v1/jobs', { ...request, dryRun: true }), SOON).toMatchObject({ allowed: true });
    const before = await refusedBy(node);
    await isAllowed();
    const id = await beginWith(world(), request, 'prove-handshake', async (jobId) => {
      await expectNoVoteAt(node, lab.spareArbiter.address);
      await client.post(`/v1/jobs/${jobId}/cancel`);
    });
    expect((await client.jobEnd(id)).state).toBe('cancelled');
    expect(await refusedBy(node)).toBe(before);

    // Otherwise the old host would be parked as soon as the cluster has left.
    await lab.refuse('arbiter', 22);
    await isAllowed();
    done(await client.run(request));
    await expectServedBy(lab.spareArbiter);
    done(await client.run({ kind: 'rotate', clusterId: ids['duo'] }));
    await expectNoVoteAt(node, lab.arbiter.address);
    await lab.heal();
    done(await run('sync-standby'));
    expect(await tests()).toMatchObject({ standby: { neededBy: [] } });
  });

  it('decides a split alone, and its old host becomes the standby (invariant 26)', THOROUGH, async () => {
    await expectSplitDecided(world().lab);
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    expect(await runningQnetds(world().lab.arbiter)).toBe(0);
  });

  it('would not start on the old host if its name leads to another qnetd (invariant 26)', THOROUGH, async () => {
    const { arbiter, spareArbiter } = world().lab;
    const guardIfAt = async ({ address }: LabHost): Promise<number> => {
      await arbiter.run(
        `sed -i /qnetd.example/d /etc/hosts; echo '${address} qnetd.example' >>/etc/hosts; rm -f /run/umpire/unrivalled`,
      );
      return (await arbiter.run(`perl /etc/umpire-guard/check ${SHARED} qnetd.example`, { allowFailure: true }))
        .exitCode;
    };
    expect([await guardIfAt(spareArbiter), await guardIfAt(arbiter)]).toEqual([75, 0]);
  });

  it('finishes a planned promotion although the service is killed, while the old host serves (invariants 1, 8)', async () => {
    const { lab, client, service } = world();
    const old = lab.spareArbiter;
    await expect.poll(() => plan('/promote-standby'), SOON).toMatchObject({ allowed: true });
    // A request that stopped a qnetd would be killed before it could record that.
    await old.writeFile(
      SLOW_SYSTEMCTL,
      '#!/bin/sh\n/usr/bin/systemctl "$@" || exit\n[ "$1" != stop ] || sleep 20\n',
      0o755,
    );
    const isStopped = async (): Promise<boolean> => (await runningQnetds(old)) < 2;
    let isAnswered = false;
    const request = client.post(path('/promote-standby'), {}).then(
      () => (isAnswered = true),
      () => false,
    );
    await until('the request has had an effect', async () => isAnswered || isStopped(), { withinMs: 120_000 });
    await service.kill();
    await request;
    await old.run(`rm ${SLOW_SYSTEMCTL}`);
    expect(await isStopped(), 'the old host was stopped').toBe(false);
    await watched(world(), CLUSTERS, async () => {
      await service.restart();
      const { items } = await client.get<{ items: { id: string }[] }>('/v1/campaigns?state=running');
      await campaignDone(client, items[0]?.id ?? '');
    });
    await expectServedBy(lab.arbiter);
  });

  it('returns to a host that a cluster never left, without restarting its qnetd', THOROUGH, async () => {
    const { lab, client } = world();
    const promote = async (): Promise<void> =>
      campaignDone(client, (await client.post<Replacement>(path('/promote-standby'), {})).campaignId);
    const pid = async (): Promise<string> => (await lab.arbiter.run('systemctl show -p MainPID corosync-qnetd')).stdout;
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    const before = await pid();
    await lab.refuse('duo-2', 22);
    await promote();
    expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
    await promote();
    expect(await pid()).toBe(before);
    await expectServedBy(lab.arbiter);
    await lab.heal();
    done(await client.run({ kind: 'reconcile', clusterId: ids['duo'] }));
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
  });

  it('gives its address to the standby, and its old host is stopped and refused (invariants 26, 32)', async () => {
    const { lab, client } = world();
    const { arbiter: old, spareArbiter: spare } = lab;
    const oldHostAddress = old.address.replace(/\d+\.\d+$/, '250.250');
    const before = await treesOf(nodes());
    // Only the service finds the standby at that address so far, as if a name had been pointed there.
    await old.run(
      `echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries; ip addr add ${oldHostAddress}/16 dev eth0`,
    );
    await spare.run('echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore; echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce');
    await spare.run(`ip addr add ${old.address}/32 dev lo`);
    const route = (verb: string) =>
      command(lab.network.inController(['ip', 'route', verb, old.address, 'via', spare.address]));
    await route('add');
    await expect.poll(async () => (await run('sync-standby')).state, SOON).toBe('done');
    expectAdvice((await plan('/promote-standby')).findings, { old_host_unconfirmed: /give that address instead/ });
    const wrong = await plan('/promote-standby', { oldHostIsOff: true });
    expectAdvice(wrong.findings, { old_host_still_votes: /Switch it off/ });
    expectAdvice((await plan('/promote-standby', { oldHostAddress })).findings, { old_host_stopped: /move campaign/ });
    await watched(world(), CLUSTERS, async () => {
      const { campaignId } = await client.post<Replacement>(path('/promote-standby'), { oldHostAddress });
      await campaignDone(client, campaignId);
      expect((await old.run('ls /etc/systemd/system/multi-user.target.wants')).stdout).not.toContain('qnetd');
      expect(await runningQnetds(old)).toBe(0);
      await old.run(`ip addr del ${old.address}/16 dev eth0`);
      await spare.run(`ip addr del ${old.address}/32 dev lo; ip addr add ${old.address}/16 dev eth0`);
      await route('del');
      await announceAddresses(lab);
      await untilVoted(nodes());
    });
    await expectServedBy(spare);
    await expect.poll(oldHostFixes, SOON).toEqual([]);
    expect(await changedSince(before)).toEqual([]);
    await old.run('touch /run/umpire/unrivalled; systemctl enable --now corosync-qnetd');
    await expectNoVoteAt(lab.host('duo-2'), oldHostAddress);
  });

  it('does not vote when it boots after another host has taken its address (invariant 26)', THOROUGH, async () => {
    const { lab } = world();
    await lab.arbiter.powerOff();
    await lab.arbiter.powerOn();
    await lab.arbiter.run('systemctl is-system-running --wait', { allowFailure: true });
    expect(await runningQnetds(lab.arbiter)).toBe(0);
    await lab.arbiter.powerOff();
    await announceAddresses(lab);
    await untilVoted(nodes());
  });

  it('gets another address by a campaign, without a gap in any vote (invariants 1, 20)', THOROUGH, async () => {
    const { lab, client, inventory } = world();
    await client.ask('PATCH', path(), hostOf(lab.spareArbiter), { 'if-match': '*' });
    await moveAll(world(), Object.values(ids), { selector: { arbiterId: inventory.arbiterId } });
    for (const node of nodes())
      expect(await node.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${lab.spareArbiter.address}`);
    await lab.spareArbiter.run(`ip addr del ${lab.arbiter.address}/16 dev eth0`);
    await announceAddresses(lab);
  });

  it(
    'gives all its clusters to another arbiter, canary first and without a gap in any vote (invariants 1, 20)',
    THOROUGH,
    async () => {
      const { lab, inventory } = world();
      await lab.reset('arbiter');
      const { id: toArbiterId } = await register('next', lab.arbiter, { isolation: 'per-customer' });
      await moveAll(world(), Object.values(ids), { selector: { arbiterId: inventory.arbiterId }, toArbiterId });
      expect([...(await clientsOf(lab.arbiter, OWN)), ...(await clientsOf(lab.arbiter, OWN + 1))]).toHaveLength(4);
      expect((await lab.arbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
    },
  );

  it('is removed once it is empty', THOROUGH, async () => {
    const { client } = world();
    done(await run('retire-instance', own));
    // The last reading may still show its clients.
    await vi.waitFor(() => client.post(path('/forget')), SOON);
    expect(await client.ask('GET', path())).toMatchObject({ status: 404 });
    await untilVoted(nodes());
  });
});

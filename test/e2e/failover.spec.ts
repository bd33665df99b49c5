import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { expectAdvice, RECONCILE } from './advice.ts';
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
import { differences, treesOf } from './refusal.ts';
import { release } from './restoring.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { openAlerts } from './watched-alerts.ts';
import { describeWorld, stepsOf, watched } from './world.ts';
import { command } from '../lab/command.ts';

const CLUSTERS = ['duo', 'pair'];
const SOON = { timeout: 150_000, interval: 500 };
const THOROUGH = { tags: 'thorough' };

describeWorld('The life of an arbiter', {}, (world) => {
  const ids: Record<string, string> = {};
  /** Selects the qnetd of pair's customer. duo uses the shared one. */
  let own = {};

  const nodes = (): LabHost[] => CLUSTERS.flatMap((name) => world().lab.cluster(name).nodes);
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
  /** Every node has to stay quorate until all have their vote from that host. */
  const replace = async (
    action: string,
    body: object,
    host: LabHost,
    meanwhile?: () => Promise<void>,
  ): Promise<void> => {
    await expect.poll(() => plan(action, body), SOON).toMatchObject({ allowed: true });
    const { client, lab } = world();
    const work = async (): Promise<void> => {
      const { campaignId } = await client.post<Replacement>(path(action), body);
      await meanwhile?.();
      await campaignDone(client, campaignId);
      await untilVoted(nodes());
    };
    await watched(world(), CLUSTERS, () => neverAtBoth(lab.arbiter, lab.spareArbiter, work));
    await expectServedBy(host);
  };
  const expectServedBy = async (host: LabHost): Promise<void> => {
    for (const port of [SHARED, OWN]) await expect.poll(() => clientsOf(host, port), SOON).toHaveLength(2);
  };
  /** Does what a host's announcement does when it takes an address: its neighbours forget the old hardware address. */
  const announceAddresses = async (): Promise<void> => {
    const flush = ['ip', 'neigh', 'flush', 'all'];
    await command(world().lab.network.inController(flush));
    for (const node of nodes()) await node.run(flush);
  };
  /** Splits both clusters: one node of each has to end up quorate, and never both. */
  const expectSplitDecided = async (): Promise<void> => {
    const { lab } = world();
    const sampler = lab.sampler(CLUSTERS);
    await sampler.start();
    for (const name of CLUSTERS) await lab.partition([`${name}-1`], [`${name}-2`]);
    const isQuorateAlone = async (node: LabHost): Promise<boolean> =>
      /Nodes: +1\n[^]*Quorate: +Yes/.test((await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout);
    await expect.poll(() => Promise.all(nodes().map(isQuorateAlone)), SOON).toEqual([true, false, true, false]);
    await expect.poll(async () => (await sampler.record()).inquorate().length, SOON).toBeGreaterThanOrEqual(2);
    const record = await sampler.stop();
    await lab.heal();
    await untilVoted(nodes());
    // While it forms a membership, corosync already counts the other node as dead, but keeps the previous vote until the
    // device polls (`votequorum_sync_init`). A sample can fall into that moment. The verdict comes after it, and is final.
    for (const name of CLUSTERS) {
      const quorums = record.samples(`${name}-2`).map(({ quorum }) => quorum);
      const alone = quorums.filter((quorum) => quorum !== null && quorum.totalVotes - quorum.deviceVotes === 1);
      expect(alone.map((quorum) => (quorum?.quorate ? 'q' : '-')).join('')).toMatch(/^q{0,10}-+$/);
    }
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

  it('proves each qnetd with a stand-in cluster, which no real cluster notices', async () => {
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

  it('is rebuilt at its address by one call, which changes no node (invariant 1)', async () => {
    const { lab } = world();
    const before = await treesOf(nodes());
    await lab.reset('arbiter');
    expectAdvice((await plan('/rebuild')).findings, { old_host_unconfirmed: /"oldHostIsOff": true/ });
    await replace('/rebuild', { oldHostIsOff: true }, lab.arbiter);
    expect(differences(before, await treesOf(nodes()))).toEqual([]);
    expect((await lab.arbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
  });

  it('gets a standby that is made ready without being asked, and runs no qnetd', async () => {
    const { lab, inventory, client } = world();
    const refusal = await client.ask<{ findings: Finding[] }>('POST', path('/promote-standby'), {});
    expectAdvice(refusal.body.findings, { no_standby: /"standbyFor"/ });
    await register('standby', lab.spareArbiter, { standbyFor: inventory.arbiterId });
    done(await run('sync-standby'));
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    expect((await lab.spareArbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
  });

  it('knows when nodes could not reach the standby, and when it is dead', THOROUGH, async () => {
    const { lab } = world();
    await lab.partition(['duo-2'], ['spare']);
    const { finding } = await run('sync-standby');
    expectAdvice(finding ? [finding] : [], { standby_port_closed: /Open it for the nodes/ });
    await expect.poll(async () => (await failedChecks()).map(({ code }) => code), SOON).toContain('standby_ready');
    await lab.heal();
    done(await run('sync-standby'));
    await lab.spareArbiter.powerOff();
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: false } });
    await lab.spareArbiter.powerOn();
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
  });

  it('is not replaced while only the service is cut off from it, whatever a person says (invariant 26)', async () => {
    const { lab, client } = world();
    await lab.partition(['controller'], ['arbiter']);
    const asked = [false, true].map((oldHostIsOff) =>
      client.ask<{ findings: Finding[] }>('POST', path('/promote-standby'), { oldHostIsOff }),
    );
    const [unsure, wrong] = await Promise.all(asked);
    await lab.heal();
    expectAdvice(unsure?.body.findings ?? [], { old_host_unconfirmed: /Switch it off/ });
    expectAdvice(wrong?.body.findings ?? [], { old_host_still_votes: /Switch it off/ });
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
  });

  it('is replaced by the standby after a power cut, even if it comes back halfway (invariants 1, 26)', async () => {
    const { lab } = world();
    await lab.arbiter.powerOff();
    await replace('/promote-standby', { oldHostIsOff: true }, lab.spareArbiter, async () => {
      await until('the standby serves', async () => (await runningQnetds(lab.spareArbiter)) > 0, { withinMs: 120_000 });
      await lab.arbiter.powerOn();
    });
  });

  it('decides a split alone, and its old host becomes the standby (invariant 26)', THOROUGH, async () => {
    await expectSplitDecided();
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

  it('stops an old host that still answers before the standby starts (invariants 1, 26)', THOROUGH, async () => {
    const { lab } = world();
    expectAdvice((await plan('/promote-standby')).findings, { old_host_stopped: /move campaign/ });
    await replace('/promote-standby', {}, lab.arbiter, async () =>
      expect(await runningQnetds(lab.spareArbiter)).toBe(0),
    );
  });

  it('is not parked while a cluster that could not follow still needs its old host', THOROUGH, async () => {
    const { lab, client, inventory } = world();
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    await lab.arbiter.powerOff();
    await lab.refuse('duo-2', 22);
    await expect.poll(() => plan('/promote-standby', { oldHostIsOff: true }), SOON).toMatchObject({ allowed: true });
    await campaignDone(
      client,
      (await client.post<Replacement>(path('/promote-standby'), { oldHostIsOff: true })).campaignId,
    );
    // Otherwise the old host may be parked before the devices have found it again.
    await client.post('/v1/freeze', { reason: 'a test' });
    await lab.arbiter.powerOn();
    await lab.heal();
    await untilVoted(nodes());
    await release(client);
    const asked = { kind: 'sync-standby', arbiterId: inventory.arbiterId, dryRun: true };
    expectAdvice((await client.post<{ findings: Finding[] }>('/v1/jobs', asked)).findings, {
      standby_in_use: RECONCILE,
    });
    done(await client.run({ kind: 'reconcile', clusterId: ids['duo'] }));
    await expectServedBy(lab.spareArbiter);
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    await replace('/promote-standby', {}, lab.arbiter);
  });

  it('does not vote when it boots after another host has taken its address (invariant 26)', THOROUGH, async () => {
    const { lab } = world();
    await expect.poll(tests, SOON).toMatchObject({ standby: { ready: true } });
    const before = await treesOf(nodes());
    await lab.arbiter.powerOff();
    await lab.spareArbiter.run(`ip addr add ${lab.arbiter.address}/16 dev eth0`);
    expect(await run('sync-standby')).toMatchObject({ finding: { code: 'standby_has_address' } });
    await announceAddresses();
    await expect
      .poll(() => plan('/promote-standby', { oldHostIsOff: true }), SOON)
      .toMatchObject({
        findings: expect.arrayContaining([
          expect.objectContaining({ message: expect.stringContaining('no node is changed') as string }),
        ]) as unknown,
      });
    await replace('/promote-standby', { oldHostIsOff: true }, lab.spareArbiter);
    expect(differences(before, await treesOf(nodes()))).toEqual([]);
    await lab.arbiter.powerOn();
    await lab.arbiter.run('systemctl is-system-running --wait', { allowFailure: true });
    expect(await runningQnetds(lab.arbiter)).toBe(0);
    await lab.arbiter.powerOff();
    await announceAddresses();
    await untilVoted(nodes());
  });

  it(
    'is given another address by a campaign, in which no node loses its vote (invariants 1, 20)',
    THOROUGH,
    async () => {
      const { lab, client, inventory } = world();
      await client.ask('PATCH', path(), hostOf(lab.spareArbiter), { 'if-match': '*' });
      await moveAll({ selector: { arbiterId: inventory.arbiterId } });
      for (const node of nodes())
        expect(await node.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${lab.spareArbiter.address}`);
      await lab.spareArbiter.run(`ip addr del ${lab.arbiter.address}/16 dev eth0`);
      await announceAddresses();
    },
  );

  it(
    'gives all its clusters to another arbiter, canary first and without a gap in any vote (invariants 1, 20)',
    THOROUGH,
    async () => {
      const { lab, inventory } = world();
      await lab.reset('arbiter');
      const { id: toArbiterId } = await register('next', lab.arbiter, { isolation: 'per-customer' });
      await moveAll({ selector: { arbiterId: inventory.arbiterId }, toArbiterId });
      expect([...(await clientsOf(lab.arbiter, OWN)), ...(await clientsOf(lab.arbiter, OWN + 1))]).toHaveLength(4);
      expect((await lab.arbiter.run('nft list ruleset')).stdout).toContain(lab.host('pair-1').address);
    },
  );

  it('is removed once it is empty', THOROUGH, async () => {
    const { client } = world();
    done(await run('retire-instance', own));
    // The last reading may still show its clients.
    await expect.poll(async () => (await client.ask('POST', path('/forget'), {})).status, SOON).toBe(200);
    expect(await client.ask('GET', path())).toMatchObject({ status: 404 });
    await untilVoted(nodes());
  });

  const moveAll = async (body: object): Promise<void> => {
    const { client } = world();
    for (const id of Object.values(ids))
      await expect.poll(() => client.vote(id), SOON).toMatchObject({ votes: { qdevice: 1 } });
    const { record } = await watched(world(), CLUSTERS, async () => {
      const { id } = await client.post<{ id: string }>('/v1/campaigns', { kind: 'move', reason: 'a test', ...body });
      await campaignDone(client, id);
    });
    expect(record.withoutDeviceVote()).toEqual([]);
  };
});

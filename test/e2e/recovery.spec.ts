import { expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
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
import { comparison, copyDatabase, release, restoreCopy, runAdvised, toDo, type RestoreView } from './restoring.ts';
import { TOKEN } from './service.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const CLUSTERS = ['duo', 'pair'];
const SOON = { timeout: 150_000, interval: 500 };
const QNETDS = ['corosync-qnetd', `umpire-qnetd@${OWN}`];

interface CheckView {
  readonly code: string;
  readonly result: string;
  readonly mend: string;
}

interface PlanView {
  readonly findings: readonly (Finding & { readonly params: { readonly jobId?: string } })[];
  readonly steps: readonly unknown[];
}

describeWorld('Recovery', {}, (world) => {
  const ids = { duo: '', pair: '' };
  /** Selects the qnetd of pair's customer. duo uses the shared one. */
  let own = {};
  let promotion = { out: '' };

  const nodes = (): LabHost[] => CLUSTERS.flatMap((name) => world().lab.cluster(name).nodes);
  const path = (rest = ''): string => `/v1/arbiters/${world().inventory.arbiterId}${rest}`;
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const ofArbiter = (kind: string, options = {}) => ({ kind, arbiterId: world().inventory.arbiterId, options });
  const planned = (request: object) => world().client.post<PlanView>('/v1/jobs', { ...request, dryRun: true });
  const processesOf = async (host: LabHost, units: readonly string[]): Promise<string> =>
    (await host.run(['systemctl', 'show', '-p', 'MainPID', '--value', ...units])).stdout;
  const failedChecks = async (kind: 'arbiters' | 'clusters', id: string): Promise<CheckView[]> =>
    (await world().client.checked<{ checks: CheckView[] }>(kind, id)).checks.filter(
      ({ code, result }) => code === `${kind === 'arbiters' ? 'qnetd' : 'device'}_starts_at_boot` && result !== 'met',
    );

  const backUp = (name: string): Promise<void> => copyDatabase(world().service, name);
  const restore = (name: string): Promise<RestoreView> => restoreCopy(world().service, name);
  /** The service tests a standby as soon as no cluster needs that host any more. Meanwhile that qnetd cannot be prepared. */
  const plannedAfterStandbyTest = async (request: object): Promise<PlanView> => {
    const plan = await planned(request);
    const jobId = plan.findings.find(({ code }) => code === 'change_in_progress')?.params.jobId;
    if (jobId === undefined) return plan;
    expect(await world().client.jobEnd(jobId)).toMatchObject({ kind: 'sync-standby', state: 'done' });
    return planned(request);
  };
  /** The records match the hosts: no job finds anything to change. */
  const expectNothingToDo = async (): Promise<void> => {
    const preparations = [{}, own].map((options) => ofArbiter('prepare-arbiter', options));
    const reconciliations = Object.values(ids).map((clusterId) => ({ kind: 'reconcile', clusterId }));
    for (const request of [...preparations, ...reconciliations]) {
      const plan = await plannedAfterStandbyTest(request);
      expect(plan, JSON.stringify([request, plan.findings])).toMatchObject({ allowed: true, steps: [] });
    }
  };

  it('begins with a shared qnetd and one of a customer, each with a cluster', async () => {
    const { inventory } = world();
    const other = await inventory.another('Other Ltd');
    own = { customerId: other.customerId };
    done(await inventory.prepareArbiter());
    done(await other.prepareArbiter('per-customer'));
    [ids.duo, ids.pair] = [await inventory.register('duo'), await other.register('pair')];
    for (const job of await Promise.all(Object.values(ids).map((id) => inventory.onboard(id)))) done(job);
    await backUp('without-standby');
  });

  it('reports daemons that would not start after a reboot, and its advice enables them without a restart', async () => {
    const { lab, inventory, service } = world();
    const one = lab.host('duo-1');
    const other = lab.host('pair-1');
    const failed = async (): Promise<CheckView[]> => [
      ...(await failedChecks('arbiters', inventory.arbiterId)),
      ...(await failedChecks('clusters', ids.duo)),
      ...(await failedChecks('clusters', ids.pair)),
    ];
    const processes = async (): Promise<string[]> => [
      await processesOf(lab.arbiter, QNETDS),
      ...(await Promise.all([one, other].map((node) => processesOf(node, ['corosync-qdevice'])))),
    ];
    const before = await processes();
    await lab.arbiter.run(`systemctl mask ${QNETDS[0]}; rm /etc/systemd/system/*.wants/${QNETDS[1]}.service`);
    await one.run('rm /etc/systemd/system/*.wants/corosync-qdevice.service');
    await other.run('systemctl disable corosync-qdevice; systemctl mask corosync-qdevice');
    const found = await failed();
    const expected = ['qnetd_starts_at_boot', 'device_starts_at_boot'].flatMap((code) => [code, code]);
    expect(found.map(({ code }) => code)).toEqual(expected);
    for (const { mend } of found) await runAdvised(service, mend);
    expect(await failed()).toEqual([]);
    expect(await processes()).toEqual(before);

    const rebooted = [lab.arbiter, one, other];
    await Promise.all(rebooted.map((host) => host.powerOff()));
    await Promise.all(rebooted.map((host) => host.powerOn()));
    await untilVoted(nodes());
  });

  it('reports a condition that would keep a device from starting', async () => {
    const node = world().lab.host('duo-2');
    const dropIn = '/etc/systemd/system/corosync-qdevice.service.d/site.conf';
    await node.run(
      `mkdir -p $(dirname ${dropIn}); printf '[Unit]\\nConditionPathExists=/nowhere\\n' >${dropIn}; systemctl daemon-reload`,
    );
    const found = await failedChecks('clusters', ids.duo);
    await node.run(`rm ${dropIn}; systemctl daemon-reload`);
    expect(found).toMatchObject([{ evidence: { obstacles: ['condition-failed'] } }]);
  });

  it('has its standby promoted after a backup, and only the customer whose qnetd fails there waits (invariant 32)', async () => {
    const { lab, client, inventory } = world();
    const standby = { name: 'standby', credentialId: inventory.credentialId, standbyFor: inventory.arbiterId };
    await client.post('/v1/arbiters', { ...standby, ...hostOf(lab.spareArbiter) });
    await expect.poll(() => client.get<TestsView>(path('/tests')), SOON).toMatchObject({ standby: { ready: true } });
    await backUp('with-standby');
    const plan = () => client.post<Replacement>(path('/promote-standby'), { dryRun: true });
    await expect.poll(plan, SOON).toMatchObject({ allowed: true });
    const listen = `my $socket = IO::Socket::INET->new(LocalPort => ${OWN}, Listen => 1, ReuseAddr => 1) or die; sleep`;
    await lab.spareArbiter.run(['systemd-run', '--unit=squatter', 'perl', '-MIO::Socket::INET', '-e', listen]);
    await expect
      .poll(async () => (await lab.spareArbiter.run(`ss -Hltnp 'sport = ${OWN}'`)).stdout, SOON)
      .toContain('perl');
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    await neverAtBoth(lab.arbiter, lab.spareArbiter, async () => {
      ({ result: promotion } = await watched(world(), CLUSTERS, () => user.run('promote', 'arbiter', '--yes')));
    });
    expect(await clientsOf(lab.spareArbiter, SHARED)).toHaveLength(2);
    expect(await clientsOf(lab.arbiter, OWN)).toHaveLength(2);
    expect(promotion).toMatchObject({
      exitCode: 4,
      out: expect.stringMatching(
        /The qnetd on arbiter \(Other Ltd\) was not changed:[^]*pair \(Other Ltd\) still waits/,
      ) as string,
    });
  });

  it('starts that qnetd with the command that the promotion has printed, and its cluster cannot follow', async () => {
    const { lab, client, service } = world();
    const { items } = await client.get<{ items: { id: string }[] }>('/v1/campaigns');
    expect(items).toMatchObject([{ state: 'stopped', stoppedBecause: { code: 'failover_incomplete' } }]);
    await lab.spareArbiter.run('systemctl stop squatter');
    await lab.refuse('pair-2', 22);
    await runAdvised(service, /run "umpire campaign resume \S+"/.exec(promotion.out)?.[0] ?? '');
    await campaignDone(client, items[0]?.id ?? '');
    await lab.heal();
    expect(await runningQnetds(lab.spareArbiter)).toBe(2);
    expect([await clientsOf(lab.spareArbiter, SHARED), await clientsOf(lab.arbiter, OWN)].flat()).toHaveLength(4);
  });

  it('adopts the promotion after a restore, and keeps the old host for that cluster (invariant 25)', async () => {
    const { lab, client, service } = world();
    const serving = async (): Promise<string[]> => [
      await processesOf(lab.spareArbiter, QNETDS),
      await processesOf(lab.arbiter, QNETDS.slice(1)),
    ];
    const before = await serving();
    const [advice, ...more] = toDo(await restore('with-standby'));
    expect([advice?.subject, more]).toEqual(['pair', []]);
    expect(await client.get(path())).toMatchObject({ address: lab.spareArbiter.address });
    await release(client);
    expect(codesOf((await planned(ofArbiter('sync-standby', own))).findings)).toContain('standby_in_use');
    expect(await serving()).toEqual(before);
    await watched(world(), CLUSTERS, () => runAdvised(service, advice?.message ?? ''));
    expect(await clientsOf(lab.spareArbiter, OWN)).toHaveLength(2);
    await expectNothingToDo();
    expect((await serving())[0]).toEqual(before[0]);
  });

  it('adopts a host that the backup does not know, as after a rebuild, once its key is confirmed', async () => {
    const { lab, client, service } = world();
    const before = await processesOf(lab.spareArbiter, QNETDS);
    const [advice, ...more] = toDo(await restore('without-standby'));
    expect(more).toEqual([]);
    expect(advice?.message).toContain(lab.spareArbiter.fingerprint);
    await runAdvised(service, advice?.message ?? '');
    expect(toDo(await comparison(client))).toEqual([]);
    await release(client);
    await expectNothingToDo();
    expect(await processesOf(lab.spareArbiter, QNETDS)).toEqual(before);
    await backUp('rebuilt');
  });

  it('adopts a promotion in which the standby took the address of the arbiter', async () => {
    const { lab, client, inventory } = world();
    const old = lab.spareArbiter;
    const next = lab.arbiter;
    await lab.reset('arbiter');
    const standby = { name: 'standby', credentialId: inventory.credentialId, standbyFor: inventory.arbiterId };
    const { id } = await client.post<{ id: string }>('/v1/arbiters', { ...standby, ...hostOf(next) });
    await expect.poll(() => client.get<TestsView>(path('/tests')), SOON).toMatchObject({ standby: { ready: true } });
    await backUp('before-take-over');
    await old.powerOff();
    await next.run(`ip addr add ${old.address}/16 dev eth0`);
    await command(lab.network.inController(['ip', 'neigh', 'flush', 'all']));
    for (const node of nodes()) await node.run('ip neigh flush all');
    const promote = (dryRun: boolean) =>
      client.post<Replacement>(path('/promote-standby'), { oldHostIsOff: true, dryRun });
    await expect.poll(() => promote(true), SOON).toMatchObject({ allowed: true });
    await campaignDone(client, (await promote(false)).campaignId);
    await untilVoted(nodes());

    const before = await processesOf(next, QNETDS);
    expect(toDo(await restore('before-take-over'))).toEqual([]);
    expect(await client.ask('GET', `/v1/arbiters/${id}`)).toMatchObject({ status: 404 });
    await release(client);
    await expectNothingToDo();

    // A backup that lacks this standby sees what it would see after a rebuild at the same address.
    const [advice, ...more] = toDo(await restore('rebuilt'));
    expect(more).toEqual([]);
    await runAdvised(world().service, advice?.message ?? '');
    const second = await comparison(client);
    expect(toDo(second)).toEqual([]);
    expect(second.adopted.map(({ message }) => message)).toContain(
      `Another host has taken the address ${old.address}.`,
    );
    await release(client);
    await expectNothingToDo();
    expect(await processesOf(next, QNETDS)).toEqual(before);
  });
});

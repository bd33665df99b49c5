import { expect, it } from 'vitest';
import { command } from '../lab/command.ts';
import { campaignDone, hostOf, runningQnetds, untilVoted, type Replacement, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { comparison, copyDatabase, release, restoreCopy, runAdvised, toDo } from './restoring.ts';
import { StepPauses } from './step-pauses.ts';
import { clientsOf, SHARED } from './two-qnetds.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const FIRST = '10.77.200.1';
const SECOND = '10.77.200.2';
const THOROUGH = { tags: 'thorough' };
const PATIENTLY = { timeout: 300_000, interval: 1_000 };
const ANY_VERSION = { 'if-match': '*' };

const pauses = new StepPauses();
const PAUSABLE = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: pauses.listener };

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

describeWorld('An arbiter whose nodes dial another address than Umpire', PAUSABLE, (world) => {
  let clusterId: string;
  const path = (): string => `/v1/arbiters/${world().inventory.arbiterId}`;
  const change = (body: object) => world().client.ask('PATCH', path(), body, ANY_VERSION);
  const nodes = () => world().lab.cluster('duo').nodes;
  const dialled = (): Promise<string[]> =>
    Promise.all(
      nodes().map(async (node) => /host: (\S+)/.exec(await node.readFile('/etc/corosync/corosync.conf'))?.[1] ?? ''),
    );
  const prove = () => world().client.run({ kind: 'prove-arbiter', arbiterId: world().inventory.arbiterId });
  const warningsOf = ({ steps }: JobView): string[] => steps.flatMap(({ finding }) => finding?.code ?? []);
  /** The records match the hosts. */
  const releaseWithNothingToDo = async (): Promise<void> => {
    const { client, inventory } = world();
    expect(toDo(await comparison(client))).toEqual([]);
    await release(client);
    for (const job of [
      { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId },
      { kind: 'reconcile', clusterId },
    ])
      expect(await client.post('/v1/jobs', { ...job, dryRun: true })).toMatchObject({ allowed: true, steps: [] });
  };

  it('onboards, rotates and proves, although only the nodes reach the vote address', async () => {
    const { lab, client, inventory } = world();
    const inside = nodes().map(({ address }) => address);
    await lab.arbiter.run(`ip addr add ${FIRST}/16 dev eth0; ip addr add ${SECOND}/16 dev eth0
      nft 'table ip outside { chain in { type filter hook input priority 0; ip daddr ${FIRST} ip saddr != { ${inside.join(', ')} } reject; }; }'`);
    await change({ voteAddress: FIRST });
    done(await inventory.prepareArbiter());
    const withoutNodes = await prove();
    clusterId = await inventory.register('duo');
    done(await inventory.onboard(clusterId));
    expect(await dialled()).toEqual([FIRST, FIRST]);
    done(await client.run({ kind: 'rotate', clusterId }));
    const withNodes = await prove();
    for (const proof of [withoutNodes, withNodes]) done(proof);
    expect([withoutNodes, withNodes].map(warningsOf)).toEqual([['vote_path_unproven'], []]);
    const plan = await client.post<Replacement>('/v1/jobs', { kind: 'reconcile', clusterId, dryRun: true });
    expect(codesOf(plan.findings)).toContain('nothing_to_do');
  });

  it('fails its proof if no node could connect to the vote address again', async () => {
    const { arbiter } = world().lab;
    await arbiter.run(`nft add rule ip outside in ip daddr ${FIRST} tcp flags syn reject`);
    const { finding } = await prove();
    await arbiter.run('nft delete table ip outside');
    expect(finding?.code).toBe('vote_path_closed');
    done(await prove());
  });

  it('hands the cluster over to another vote address (invariant 1)', async () => {
    const { client, service } = world();
    await copyDatabase(service, 'first-address');
    expect((await change({ voteAddress: SECOND })).body).toMatchObject({
      findings: [{ code: 'clusters_use_old_address', params: { address: FIRST } }],
    });
    await watched(world(), ['duo'], async () => done(await client.run({ kind: 'reconcile', clusterId })));
    expect(await dialled()).toEqual([SECOND, SECOND]);
  });

  it('names the new vote address after the restore of an older backup', THOROUGH, async () => {
    const { lab, client, service } = world();
    const [advice, ...more] = toDo(await restoreCopy(service, 'first-address'));
    expect(more).toEqual([]);
    await runAdvised(service, advice?.message ?? '');
    await releaseWithNothingToDo();
    expect(await client.get(path())).toMatchObject({ address: lab.arbiter.address, voteAddress: SECOND });
  });

  it('gets a standby with a vote address of its own', async () => {
    const { lab, client, inventory } = world();
    const host = hostOf(lab.spareArbiter);
    expect((await change(host)).body).toMatchObject({ code: 'rebuild_needed' });
    const standby = { name: 'standby', standbyFor: inventory.arbiterId, credentialId: inventory.credentialId, ...host };
    const twin = await client.ask('POST', '/v1/arbiters', { ...standby, voteAddress: SECOND });
    expect(twin.body).toMatchObject({ code: 'vote_address_taken' });
    await client.post('/v1/arbiters', standby);
    await expect
      .poll(async () => (await client.get<TestsView>(`${path()}/tests`)).standby?.ready, PATIENTLY)
      .toBe(true);
  });

  it('serves no node from a standby under test that the vote address leads to (invariant 32)', async () => {
    const { lab, client, service, inventory } = world();
    const node = lab.host('duo-2');
    const isConnected = async (): Promise<boolean> =>
      /State:\s+Connected/.test((await node.run('corosync-qdevice-tool -s', { allowFailure: true })).stdout);
    const attempts = async (): Promise<number> =>
      Number(/packets (\d+)/.exec((await node.run('nft list table ip cloud')).stdout)?.[1]);
    pauses.set(service, 'prove-vote');
    const { id } = await client.post<JobView>('/v1/jobs', { kind: 'sync-standby', arbiterId: inventory.arbiterId });
    await expect.poll(() => pauses.isPaused, PATIENTLY).toBe(true);
    // As with a cloud's floating address, the standby cannot see it, and the other node keeps its connection to the arbiter.
    await node.run(`nft 'table ip cloud { chain out { type nat hook output priority -100;
        ip daddr ${SECOND} counter dnat to ${lab.spareArbiter.address}; }; }'
      systemctl restart corosync-qdevice`);
    await expect.poll(async () => (await isConnected()) || (await attempts()) > 2, PATIENTLY).toBe(true);
    const seen = { isConnected: await isConnected(), copies: await runningQnetds(lab.spareArbiter) };
    await node.run('nft delete table ip cloud');
    pauses.set(service, null);
    const job = await client.jobEnd(id);
    expect(seen).toEqual({ isConnected: false, copies: 1 });
    done(job);
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    await untilVoted(nodes());
  });

  it('ends the test of a copy when its qnetd is started, as by a promotion', async () => {
    const { lab, client, service, inventory } = world();
    pauses.set(service, 'prove-vote');
    const { id } = await client.post<JobView>('/v1/jobs', { kind: 'sync-standby', arbiterId: inventory.arbiterId });
    await expect.poll(() => pauses.isPaused, PATIENTLY).toBe(true);
    const { stdout } = await lab.spareArbiter.run(`systemctl restart corosync-qnetd; ss -Hltnp 'sport = :${SHARED}'`);
    const copies = await runningQnetds(lab.spareArbiter);
    pauses.set(service, null);
    done(await client.jobEnd(id));
    expect([stdout, copies]).toEqual([expect.stringContaining('"corosync-qnetd"'), 1]);
  });

  it('gives the vote address to the standby only when the old host is off (invariant 32)', async () => {
    const { lab, client, service } = world();
    await copyDatabase(service, 'with-standby');
    await lab.arbiter.powerOff();
    const promote = async (body: object) => (await client.ask('POST', `${path()}/promote-standby`, body)).body;
    expect(await promote({})).toMatchObject({ code: 'vote_address_unclear' });
    const unconfirmed = {
      allowed: false,
      findings: expect.arrayContaining([expect.objectContaining({ code: 'old_host_unconfirmed' })]),
    };
    expect(await promote({ takesVoteAddress: true, dryRun: true })).toMatchObject(unconfirmed);
    await lab.spareArbiter.run(`ip addr add ${SECOND}/16 dev eth0`);
    for (const node of nodes()) await node.run('ip neigh flush all');
    const confirmed = { takesVoteAddress: true, oldHostIsOff: true };
    await expect.poll(() => promote({ ...confirmed, dryRun: true }), PATIENTLY).toMatchObject({ allowed: true });
    await campaignDone(client, (await client.post<Replacement>(`${path()}/promote-standby`, confirmed)).campaignId);
    await untilVoted(nodes());
    expect(await clientsOf(lab.spareArbiter, SHARED)).toHaveLength(2);
    expect(await client.get(path())).toMatchObject({ address: lab.spareArbiter.address, voteAddress: SECOND });
    expect(await dialled()).toEqual([SECOND, SECOND]);
  });

  it('adopts that promotion after a restore, although SSH does not answer at the vote address', THOROUGH, async () => {
    const { lab, client, service } = world();
    await lab.spareArbiter.run(
      `nft 'table ip cloud { chain in { type filter hook input priority 0; ip daddr ${SECOND} tcp dport 22 reject; }; }'`,
    );
    await restoreCopy(service, 'with-standby');
    await releaseWithNothingToDo();
    expect(await client.get(path())).toMatchObject({ address: lab.spareArbiter.address, voteAddress: SECOND });
  });

  it('is rebuilt on a host with another SSH address, and keeps the vote address', THOROUGH, async () => {
    const { lab, client, service } = world();
    await copyDatabase(service, 'before-rebuild');
    await lab.spareArbiter.powerOff();
    await lab.reset('arbiter');
    await lab.arbiter.run(`ip addr add ${SECOND}/16 dev eth0`);
    await command(lab.network.inController(['ip', 'neigh', 'flush', 'all']));
    for (const node of nodes()) await node.run('ip neigh flush all');
    const request = { ...hostOf(lab.arbiter), oldHostIsOff: true };
    const rebuild = (dryRun: boolean) => client.post<Replacement>(`${path()}/rebuild`, { ...request, dryRun });
    await expect.poll(() => rebuild(true), PATIENTLY).toMatchObject({ allowed: true });
    await campaignDone(client, (await rebuild(false)).campaignId);
    await untilVoted(nodes());
    expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
    expect(await dialled()).toEqual([SECOND, SECOND]);
  });

  it('leads a person to that host after a restore', THOROUGH, async () => {
    const { lab, client, service } = world();
    const [whereIsIt, ...more] = toDo(await restoreCopy(service, 'before-rebuild'));
    expect(more).toEqual([]);
    await runAdvised(service, whereIsIt?.message.replace('NEW_ADDRESS', lab.arbiter.address) ?? '');
    const [confirmItsKey] = toDo(await comparison(client));
    expect(confirmItsKey?.message).toContain(lab.arbiter.fingerprint);
    await runAdvised(service, confirmItsKey?.message ?? '');
    const { adopted } = await comparison(client);
    expect(adopted.map(({ message }) => message)).toContain(`Another host has taken the address ${SECOND}.`);
    await releaseWithNothingToDo();
  });
});

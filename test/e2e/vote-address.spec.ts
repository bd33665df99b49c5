import { expect, it } from 'vitest';
import { campaignDone, hostOf, untilVoted, type Replacement, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { clientsOf, SHARED } from './two-qnetds.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const [FIRST, SECOND, TRANSLATED] = ['10.77.200.1', '10.77.200.2', '10.77.200.3'];
const PATIENTLY = { timeout: 300_000, interval: 500 };
const ANY_VERSION = { 'if-match': '*' };

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

describeWorld('An arbiter whose nodes dial another address than Umpire', {}, (world) => {
  let clusterId: string;
  const path = (): string => `/v1/arbiters/${world().inventory.arbiterId}`;
  const change = (body: object) => world().client.ask('PATCH', path(), body, ANY_VERSION);
  const nodes = () => world().lab.cluster('duo').nodes;
  const dialled = (): Promise<string[]> =>
    Promise.all(
      nodes().map(async (node) => /host: (\S+)/.exec(await node.readFile('/etc/corosync/corosync.conf'))?.[1] ?? ''),
    );

  it('onboards, rotates and proves, although only the nodes reach the vote address', async () => {
    const { lab, client, inventory } = world();
    const inside = nodes().map(({ address }) => address);
    await lab.arbiter.run(`ip addr add ${FIRST}/16 dev eth0; ip addr add ${SECOND}/16 dev eth0
      nft 'table ip outside { chain in { type filter hook input priority 0; ip daddr ${FIRST} ip saddr != { ${inside.join(', ')} } reject; }; }'`);
    await change({ voteAddress: FIRST });
    done(await inventory.prepareArbiter());
    clusterId = await inventory.register('duo');
    done(await inventory.onboard(clusterId));
    expect(await dialled()).toEqual([FIRST, FIRST]);
    done(await client.run({ kind: 'rotate', clusterId }));
    done(await client.run({ kind: 'prove-arbiter', arbiterId: inventory.arbiterId }));
    const plan = await client.post<Replacement>('/v1/jobs', { kind: 'reconcile', clusterId, dryRun: true });
    expect(codesOf(plan.findings)).toContain('nothing_to_do');
  });

  it('hands the cluster over to another vote address (invariant 1)', async () => {
    const { client } = world();
    expect((await change({ voteAddress: SECOND })).body).toMatchObject({
      findings: [{ code: 'clusters_use_old_address', params: { address: FIRST } }],
    });
    await watched(world(), ['duo'], async () => done(await client.run({ kind: 'reconcile', clusterId })));
    expect(await dialled()).toEqual([SECOND, SECOND]);
  });

  it('gives the vote address to the standby only when the old host is off (invariant 32)', async () => {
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

    // As a cloud machine's public address, it is on no interface.
    await lab.spareArbiter.run(`ip route add local ${TRANSLATED} dev lo`);
    await change({ voteAddress: TRANSLATED });
    const test = { kind: 'sync-standby', arbiterId: inventory.arbiterId, dryRun: true };
    expect(codesOf((await client.post<Replacement>('/v1/jobs', test)).findings)).toContain('standby_has_address');
    await change({ voteAddress: SECOND });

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
    expect(await client.get(path())).toMatchObject({ address: host.address, voteAddress: SECOND });
    expect(await dialled()).toEqual([SECOND, SECOND]);
  });
});

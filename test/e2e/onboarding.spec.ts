import { beforeAll, describe, expect, it } from 'vitest';
import { treeDiff } from '../lab/tree.ts';
import {
  doneSafely,
  DYING_MAIN,
  expectDone,
  offboardCleanly,
  remember,
  undoneAt,
  type ExpectAsBefore,
} from './as-before.ts';
import type { JobView } from './client.ts';
import { apartFromDeviceControl } from './device-control.ts';
import { firstOf } from './hand-edits.ts';
import { Intruder } from './intruder.ts';
import { Door, JUDGED } from './qnetd-verdicts.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { codesOf, configsAt, describeWorld, stepsOf, treesOf, watched } from './world.ts';

interface Transcript {
  readonly items: readonly {
    readonly command: string;
    readonly exitCode: number | null;
    readonly stdout: string;
    readonly stderr: string;
  }[];
}

const CLUSTERS = ['duo', 'trio', 'pve'];

describeWorld('Clusters of each kind, from onboarding to off-boarding', { main: DYING_MAIN }, (world) => {
  const ids: Record<string, string> = {};
  const expectAsAtFirst: Record<string, ExpectAsBefore> = {};
  const onboard = (name: string) => world().inventory.onboard(ids[name] ?? '', { acceptOddNodeRisk: name === 'trio' });
  const move = (name: string) => world().client.run({ kind: 'move', clusterId: ids[name], options: { to: 'own' } });

  beforeAll(async () => {
    for (const name of CLUSTERS) {
      ids[name] = await world().inventory.register(name);
      expectAsAtFirst[name] = await remember(world().lab, name);
    }
  });

  it('prepares a fresh arbiter: TLS required, unprivileged, a certificate from our CA', async () => {
    const { inventory, client, lab } = world();
    const plan = await client.post<{ allowed: boolean; steps: unknown[] }>('/v1/jobs', {
      kind: 'prepare-arbiter',
      arbiterId: inventory.arbiterId,
      dryRun: true,
    });
    expect(plan.allowed).toBe(true);
    const job = await inventory.prepareArbiter();
    expect(job.state, stepsOf(job)).toBe('done');
    const process = await lab.arbiter.run('ps -o user=,args= -C corosync-qnetd');
    expect(process.stdout).toMatch(/^coroqne\S*\s.*corosync-qnetd -f -s req -S listen_backlog=1024$/m);
    expect((await lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb')).stdout).toMatch(/QNet CA\s+T,,/);
    expect((await lab.arbiter.run('certutil -K -d sql:/etc/corosync/qnetd/nssdb')).stdout).not.toMatch(/QNet CA/);
    expect((await lab.arbiter.run('cat /root/.ssh/authorized_keys')).stdout.trim().split('\n')).toHaveLength(1);
  });

  it('does nothing for an arbiter that is already prepared', async () => {
    const { inventory, client } = world();
    const plan = await client.post<{ allowed: boolean; steps: unknown[]; findings: unknown }>('/v1/jobs', {
      kind: 'prepare-arbiter',
      arbiterId: inventory.arbiterId,
      dryRun: true,
    });
    expect(plan.steps).toEqual([]);
    expect(codesOf(plan.findings)).toContain('already_prepared');
  });

  it('plans without touching a file of any node', async () => {
    const { client } = world();
    const before = await treesOf(world(), 'duo');
    const { result: plan } = await watched(world(), ['duo'], () =>
      client.post<{
        allowed: boolean;
        steps: { name: string }[];
        quorum: { now: object; after: object; afterWithoutQdevice: object };
      }>('/v1/jobs', {
        kind: 'onboard',
        clusterId: ids['duo'],
        dryRun: true,
      }),
    );
    expect(plan.allowed).toBe(true);
    expect(plan.quorum.after).toEqual({
      expectedVotes: 3,
      quorum: 2,
      nodeVotes: 2,
      qdeviceVotes: 1,
      nodeLossesSurvived: 1,
    });
    expect(plan.quorum.afterWithoutQdevice).toMatchObject({ qdeviceVotes: 0, nodeLossesSurvived: 0 });
    expect(await treesOf(world(), 'duo')).toEqual(before);
  });

  // The fault matrix undoes all steps on two plain nodes. These failures leave something else: a half-way state, or another kind of cluster.
  it.each([
    ['duo', 'write-config'],
    ['duo', 'reload'],
    ['trio', 'confirm-vote'],
    ['pve', 'start-qdevice'],
  ])('leaves %s exactly as it was except for config_version, if %s fails (invariants 1, 9, 13)', async (name, step) => {
    await undoneAt(world(), name, step, () => onboard(name));
    await expectAsAtFirst[name]?.();
  });

  it('leaves nothing on the arbiter of a qnetd that could not be prepared (invariant 9)', async () => {
    const { lab, service, inventory } = world();
    const before = await lab.arbiter.tree();
    await service.restart({ FAIL_AT: 'install-certificate *' });
    const job = await inventory.prepareArbiter('per-customer');
    await service.restart();
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(treeDiff(before, await lab.arbiter.tree())).toEqual([]);
  });

  it('gives two nodes their vote, with no inquorate moment (invariants 1, 2, 7, 13)', async () => {
    const { lab, client } = world();
    const before = await lab.host('duo-1').readFile('/etc/corosync/corosync.conf');
    const { result: job, record } = await watched(world(), ['duo'], () => onboard('duo'));
    expect(job.state, stepsOf(job)).toBe('done');
    for (const node of lab.cluster('duo').nodes) {
      const { stdout } = await node.run('corosync-quorumtool -siH', { allowFailure: true });
      expect(stdout).toMatch(/^Flags: +Quorate Qdevice/m);
      expect(stdout).toMatch(/^0x00000000 +1 +Qdevice/m);
      const after = await node.readFile('/etc/corosync/corosync.conf');
      expect(after).toMatch(/tls: required/);
      expect(after).not.toMatch(/two_node/);
      expect(linesLost(before, after)).toEqual(['config_version', 'two_node']);
      expect((await node.run('systemctl is-enabled corosync-qdevice')).stdout.trim()).toBe('enabled');
    }
    expect(record.count()).toBeGreaterThan(20);
    const vote = await client.vote(ids['duo'] ?? '');
    expect(vote).toMatchObject({
      state: 'ok',
      arbiter: { vote: 'ack' },
      votes: { expected: 3, total: 3, quorum: 2, qdevice: 1 },
    });
  });

  it('keeps every command with its exit code, and no secret', async () => {
    const { client, service } = world();
    const jobs = await client.get<{ items: JobView[] }>(`/v1/jobs?clusterId=${ids['duo']}`);
    const transcript = await client.get<Transcript>(`/v1/jobs/${jobs.items[0]?.id}/transcript?limit=500`);
    expect(transcript.items.length).toBeGreaterThan(15);
    expect(transcript.items.every((entry) => entry.exitCode === 0)).toBe(true);
    const everything = JSON.stringify(transcript) + service.log;
    expect(everything).not.toMatch(/PRIVATE KEY/);
  });

  it('streams what happens as server-sent events, to the end of the job', async () => {
    const { client } = world();
    const jobs = await client.get<{ items: JobView[] }>(`/v1/jobs?clusterId=${ids['duo']}`);
    const response = await fetch(`${client.url}/v1/jobs/${jobs.items[0]?.id}/events`, {
      headers: { authorization: 'Bearer an-admin-token-for-tests-only-0123456789' },
    });
    const text = await response.text();
    expect(response.headers.get('content-type')).toContain('text/event-stream');
    expect(text).toMatch(/event: step\ndata: .*"name":"start-qdevice".*"state":"done"/);
    expect(text.trim().split('\n\n').at(-1)).toMatch(/event: job\ndata: .*"state":"done"/);
  });

  it('lists each node’s certificate as installed, and none with too long a lifetime', async () => {
    const { client } = world();
    const { items } = await client.get<{
      items: { state: string; purpose: string; subject: string; notAfter: string }[];
    }>(`/v1/clusters/${ids['duo']}/certificates`);
    // The others belong to the onboardings that were undone.
    const kept = items.filter(({ state }) => state !== 'discarded');
    expect(kept).toHaveLength(2);
    for (const item of kept) {
      expect(item).toMatchObject({ state: 'installed', purpose: 'client', subject: 'CN=duo' });
      expect(Date.parse(item.notAfter)).toBeLessThan(Date.now() + 366 * 86_400_000);
    }
  });

  it.each([
    ['trio', { expected: 5, total: 5, quorum: 3, qdevice: 2 }],
    ['pve', { expected: 3, total: 3, quorum: 2, qdevice: 1 }],
  ])('gives %s its vote, with no inquorate moment (invariant 1)', async (name, votes) => {
    await doneSafely(world(), name, () => onboard(name));
    expect(await world().client.vote(ids[name] ?? '')).toMatchObject({ state: 'ok', votes });
  });

  it('writes Proxmox VE’s master copy, and every node follows it', async () => {
    const { lab } = world();
    const [first, second] = lab.cluster('pve').nodes;
    const master = await first?.readFile('/etc/pve/corosync.conf');
    expect(master).toMatch(/device \{/);
    expect(await first?.readFile('/etc/corosync/corosync.conf')).toBe(master);
    expect(await second?.readFile('/etc/corosync/corosync.conf')).toBe(master);
  });

  it('prepares a qnetd for the customer alone', async () => {
    expectDone(await world().inventory.prepareArbiter('per-customer'));
  });

  it('leaves a cluster where it was if its move fails before corosync.conf has followed (invariants 1, 9, 13)', async () => {
    const expectAsBefore = await remember(world().lab, 'duo');
    await undoneAt(world(), 'duo', 'hand-over-devices', () => move('duo'));
    await expectAsBefore(apartFromDeviceControl);
    expect(await clientsOf(world().lab.arbiter, SHARED)).toHaveLength(7);
  });

  describe('once no step fails any more', () => {
    beforeAll(() => world().service.restart());

    it.each(['trio', 'pve'])(
      'moves %s with no inquorate moment, and two instances never vote for it (invariants 1, 13)',
      async (name) => {
        const { client, lab } = world();
        const { nodes } = lab.cluster(name);
        const addresses = nodes.map(({ address }) => address).toSorted();
        const node = firstOf(nodes);
        const intruder = await Intruder.on(node);
        const shared = new Door(lab.arbiter, SHARED);
        const own = new Door(lab.arbiter, OWN);
        const before = await intruder.steal(node);
        expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.accepted);
        const configs = await configsAt(lab, name);
        const { result: job, record } = await watched(world(), [name], () => move(name));
        expectDone(job);
        expect((await clientsOf(lab.arbiter, SHARED)).filter((address) => addresses.includes(address))).toEqual([]);
        expect((await clientsOf(lab.arbiter, OWN)).filter((address) => addresses.includes(address))).toEqual(addresses);
        expect(record.withoutDeviceVote()).toEqual([]);
        await expect.poll(async () => (await client.vote(ids[name] ?? '')).state).toBe('ok');
        expect((await configsAt(lab, name)).map((text) => text.replace(/\n *port: 5410/, ''))).toEqual(configs);
        // Neither qnetd accepts the old certificate any more.
        expect(await intruder.tryWith(before, shared, name)).toBe(JUDGED.distrusted);
        expect(await intruder.tryWith(before, own, name)).toBe(JUDGED.unknownCa);
        expect(await intruder.tryOwn(own, name)).toBe(JUDGED.accepted);
        await node.run('rm -r /root/intruder');
      },
    );

    it('does not move a cluster that is already there', async () => {
      expect(await move('pve')).toMatchObject({ state: 'done', steps: [] });
    });

    it.each(['trio', 'pve'])(
      'leaves %s as it was before its onboarding except for config_version, and its certificates refused (invariants 1, 2, 9, 13, 27)',
      async (name) => {
        await offboardCleanly(world(), name, ids[name] ?? '');
        await expectAsAtFirst[name]?.();
      },
    );
  });
});

/** The keys of the lines that are in one text but not in the other. */
const linesLost = (before: string, after: string): string[] => {
  const kept = new Set(after.split('\n').map((line) => line.trim()));
  return before
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !kept.has(line))
    .map((line) => line.split(':')[0] ?? '')
    .sort();
};

import { beforeAll, describe, expect, it, vi } from 'vitest';
import { ClusterWatch } from '../chaos/cluster-watch.ts';
import { LONGEST_WITHOUT_QUORUM_MS } from '../chaos/node-view.ts';
import type { LabHost } from '../lab/host.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { CONF } from './hand-edits.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { describeWorld, stepsOf } from './world.ts';

/** Reads what it needs from a node before the job. The command that it returns ends when the moment has come. */
type Moment = (node: LabHost) => Promise<string>;

const fileHasChanged: Moment = async (node) => {
  await node.run(`cp ${CONF} /run/before`);
  return `while cmp -s ${CONF} /run/before; do sleep 0.02; done`;
};

const deviceHasEnded: Moment = async (node) => {
  const { stdout } = await node.run('systemctl show --value -p MainPID corosync-qdevice');
  return `while [ -e /proc/${stdout.trim()} ]; do sleep 0.02; done`;
};

/** Longer than a device takes to connect and to poll. */
const QUIET_MS = 8_000;
const PATIENCE = { withinMs: 300_000, everyMs: 500 };

/* Only the API and what the hosts show are used, so the test does not depend on how a hand-over works. */
describeWorld('Proxmox VE whose link fails during a hand-over', { isolation: 'per-customer' }, (world) => {
  let spareId = '';

  const succeeds = async (running: Promise<JobView>): Promise<void> => {
    const job = await running;
    expect(job.state, stepsOf(job)).toBe('done');
  };

  /** What `umpire move --to ARBITER` requests. */
  const move = async (name: string) => {
    const clusterId = await world().inventory.register(name);
    await succeeds(world().inventory.onboard(clusterId));
    return { kind: 'reconcile', clusterId, options: { toArbiterId: spareId } };
  };

  const adoption = async (name: string) => {
    return { kind: 'reconcile', clusterId: await world().inventory.register(name), options: { keepStockQnetd: true } };
  };

  const expectOneQuorateHalf = async (jobId: string, watch: ClusterWatch, half: LabHost): Promise<void> => {
    const { client } = world();
    const hasStopped = async (): Promise<boolean> =>
      !watch.areOverlaps || (await client.job(jobId)).state !== 'running';
    await until('the job has stopped', hasStopped, PATIENCE).catch(async () =>
      expect.fail(`the job goes on:\n${stepsOf(await client.job(jobId))}`),
    );
    const views = await watch.untilSplit([half], QUIET_MS);
    const seen = [...watch.violations, stepsOf(await client.job(jobId))].join('\n');
    expect(
      views.filter(({ isQuorate }) => isQuorate),
      seen,
    ).toHaveLength(1);
    // The cut may hit the instant in which corosync announces its votes (test/lab/overlap.spec.ts).
    expect(watch.areOverlaps, seen).toBe(true);
    expect(watch.longestWithoutQuorumMs, seen).toBeLessThan(LONGEST_WITHOUT_QUORUM_MS);
  };

  /** A frozen job says to retry it. Whatever is wrong after that says to run a reconcile job. */
  const followAdvice = async (jobId: string, clusterId: string): Promise<void> => {
    const { client } = world();
    const stopped = await client.job(jobId);
    if (stopped.state === 'frozen') {
      expect(stopped.finding?.message).toMatch(/retry/);
      await client.post(`/v1/jobs/${jobId}/retry`);
    }
    const job = await client.jobEnd(jobId, { timeoutMs: PATIENCE.withinMs });
    expect(job.state, stepsOf(job)).toMatch(/^(done|undone)$/);
    if (job.state === 'undone')
      await succeeds(client.run({ kind: 'reconcile', clusterId, options: { keepStockQnetd: true } }));
  };

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    await Promise.all(lab.clusters.map(({ name }) => new LivingCluster(lab, name).begin(2)));
    await prepareStockArbiter(lab);
    for (const name of ['b', 'd']) await setUpByStockFlow(lab, name);
    const { address, fingerprint } = lab.spareArbiter;
    const { id } = await client.post<{ id: string }>('/v1/arbiters', {
      name: 'spare',
      address,
      credentialId: inventory.credentialId,
      hostKeyFingerprint: fingerprint,
      isolation: 'per-customer',
    });
    spareId = id;
    await succeeds(inventory.prepareArbiter());
    await succeeds(
      client.run({ kind: 'prepare-arbiter', arbiterId: id, options: { customerId: inventory.customerId } }),
    );
  });

  // Two clusters at a time: watching all four takes most of two cores, and logins then time out beside other suites.
  describe.each([
    ['the new corosync.conf has reached both nodes', fileHasChanged, 'a', 'b'],
    ['the devices have ended', deviceHasEnded, 'c', 'd'],
  ])('when %s', (_moment, moment, moved, adopted) => {
    it.concurrent.each([
      ['a move', moved, move],
      ['an adoption', adopted, adoption],
    ])(
      'has no split brain if %s is cut, and is healthy again afterwards (invariant 32)',
      async (_change, name, prepare) => {
        const { client, lab } = world();
        const [one, two] = lab.cluster(name).nodes as [LabHost, LabHost];
        const request = await prepare(name);
        const waits = await Promise.all([one, two].map(async (node) => ({ node, line: await moment(node) })));
        await using watch = new ClusterWatch([one, two]);
        const { id } = await client.post<JobView>('/v1/jobs', request);
        await Promise.all(waits.map(({ node, line }) => node.run(line)));
        await lab.partition([one.name], [two.name]);
        await expectOneQuorateHalf(id, watch, one);

        await lab.rejoin([one.name], [two.name]);
        await untilMet(one, two);
        await followAdvice(id, request.clusterId);
        const isOk = async (): Promise<void> =>
          expect(await client.vote(request.clusterId)).toMatchObject({ state: 'ok' });
        await vi.waitFor(isOk, { timeout: 90_000, interval: 500 });
        expect(await one.readFile(CONF)).toBe(await two.readFile(CONF));
      },
    );
  });
});

/** The nodes have met again: they are one cluster, or one of them has left it because it runs an older configuration. */
const untilMet = (one: LabHost, two: LabHost): Promise<void> => {
  const isOver = async (node: LabHost): Promise<boolean> => {
    const line = `! systemctl -q is-active corosync || [ "$(grep -c '"online": 1' /etc/pve/.members)" = 2 ]`;
    return (await node.run(line, { allowFailure: true })).exitCode === 0;
  };
  return until('the nodes have met', async () => (await isOver(one)) || isOver(two), PATIENCE);
};

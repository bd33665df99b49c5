import { beforeAll, beforeEach, expect, it } from 'vitest';
import type { Vote } from '../../client/umpire.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { eventually } from './eventually.ts';
import { holdDatabaseSwap, holdEndOfHold, type HeldCommand } from './held-command.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { describeWorld, stepsOf, type World } from './world.ts';

/** Begins a move and kills the service in the middle of it. @returns the job's id */
type Interruption = (world: World, move: object) => Promise<string>;

const killedBefore =
  (step: string): Interruption =>
  (world, move) =>
    beginWith(world, move, step, () => world.service.kill());

const killedDuring =
  (hold: (node: LabHost) => Promise<HeldCommand>): Interruption =>
  async ({ lab, client, service }, move) => {
    const node = lab.host('duo-1');
    const command = await hold(node);
    // No job starts within a minute after an earlier case has started qnetd.
    const { id } = await eventually(() => client.post<JobView>('/v1/jobs', move));
    await command.reached();
    await service.kill();
    await command.fail();
    expect((await node.run('pgrep -x corosync-qdevic', { allowFailure: true })).stdout).toBe('');
    return id;
  };

/* Each case but the last ends with the move undone, so the next one can try it again. */
describeWorld('A move that is interrupted on both sides at once', PAUSABLE, (world) => {
  const move = { kind: 'move', clusterId: '' };

  const expectEnd = async (id: string, state: JobView['state']): Promise<JobView> => {
    const job = await world().client.jobEnd(id, { timeoutMs: 300_000 });
    expect(job.state, stepsOf(job)).toBe(state);
    return job;
  };

  /** @returns the codes of the findings */
  const expectVoteOfSurvivor = async (): Promise<string[]> => {
    const vote = () => world().client.get<Vote>(`/v1/clusters/${move.clusterId}/vote`);
    const summary = () => world().client.get('/v1/fleet/summary');
    const patiently = { timeout: 120_000, interval: 500 };
    await expect.poll(vote, patiently).toMatchObject({ votes: { total: 2, expected: 3, qdevice: 1 } });
    await expect.poll(summary, patiently).toMatchObject({ worst: [{ presence: 'degraded' }] });
    const codes = (await vote()).findings.map(({ code }) => code);
    expect(codes).not.toContain('views_disagree');
    return codes;
  };

  beforeAll(async () => {
    const { inventory } = world();
    // Once the customer has its own qnetd, a new cluster would be registered there.
    move.clusterId = await inventory.register('duo');
    for (const isolation of ['shared', 'per-customer'] as const)
      await expectEnd((await inventory.prepareArbiter(isolation)).id, 'done');
    await expectEnd((await inventory.onboard(move.clusterId)).id, 'done');
  });

  beforeEach(async () => {
    const vote = () => world().client.vote(move.clusterId);
    await expect.poll(vote, { timeout: 120_000, interval: 500 }).toMatchObject({ state: 'ok' });
  });

  it.each([
    ['old', 'before the hand-over', killedBefore('hand-over-devices'), SHARED],
    ['old', 'in the gap, before the decision', killedDuring(holdEndOfHold), SHARED],
    ['new', 'in the gap, after the decision', killedDuring(holdDatabaseSwap), OWN],
    ['new', 'after the hand-over', killedBefore('guard-config'), OWN],
  ])(
    'gives one node the vote of the %s qnetd when the other loses power %s, and is undone when it returns',
    async (_qnetd, _moment, interrupt, port) => {
      const { lab, client, service } = world();
      const [first, second] = lab.cluster('duo').nodes as [LabHost, LabHost];
      const id = await interrupt(world(), move);
      await second.powerOff();
      await service.restart();
      // Corosync takes seconds to see that the other is gone, and stays quorate on both votes until then.
      const standsAlone = async (): Promise<boolean> => {
        const { stdout } = await first.run('corosync-quorumtool -s', { allowFailure: true });
        const clients = await clientsOf(lab.arbiter, port);
        return /^Nodes: +1$/m.test(stdout) && /^Quorate: +Yes/m.test(stdout) && String(clients) === first.address;
      };
      await until('the node that is left has the arbiter’s vote', standsAlone, { withinMs: 150_000, everyMs: 1_000 });
      await expectEnd(id, 'frozen');
      // Whichever qnetd is on record, the node is no stranger at the other, whose certificate should be revoked (invariant 40).
      await expect
        .poll(() => client.get('/v1/fleet/summary'), { timeout: 30_000 })
        .toMatchObject({ arbiters: { notOk: [] } });
      await expectVoteOfSurvivor();
      await second.powerOn();
      await untilFormed([first, second]);
      await client.post(`/v1/jobs/${id}/retry`);
      await expectEnd(id, 'undone');
      expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
    },
  );

  it('keeps the new qnetd if the old one is away when the job is undone: previous_qnetd_away', async () => {
    const { lab, client } = world();
    const id = await beginWith(world(), move, 'write-config', async (jobId) => {
      await lab.arbiter.run('systemctl stop corosync-qnetd');
      await client.post(`/v1/jobs/${jobId}/cancel`);
    });
    expect((await expectEnd(id, 'frozen')).finding).toMatchObject({ params: { cause: 'previous_qnetd_away' } });
    expect(await clientsOf(lab.arbiter, OWN)).toHaveLength(2);
    await lab.arbiter.run('systemctl start corosync-qnetd');
    await client.post(`/v1/jobs/${id}/retry`);
    await expectEnd(id, 'cancelled');
    expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
  });

  it('is given up, revokes the dead node at the qnetd that is used, and is finished by a reconciliation', async () => {
    const { lab, client, service } = world();
    const [first, second] = lab.cluster('duo').nodes as [LabHost, LabHost];
    const { clusterId } = move;
    const id = await killedDuring(holdEndOfHold)(world(), move);
    await second.powerOff();
    await service.restart();
    await expectEnd(id, 'frozen');
    await client.post(`/v1/jobs/${id}/abandon`);
    expect(await expectVoteOfSurvivor()).toContain('move_unfinished');

    const dead = { kind: 'reconcile', clusterId, options: { deadNodes: [second.address] } };
    await expectEnd((await eventually(() => client.run(dead))).id, 'done');
    const { stdout } = await lab.arbiter.run('certutil -L -d sql:/etc/corosync/qnetd/nssdb');
    expect(stdout.match(/ p,, *$/gm)?.length).toBeGreaterThanOrEqual(2);
    expect(await clientsOf(lab.arbiter, SHARED)).toEqual([first.address]);
    expect(await expectVoteOfSurvivor()).toContain('move_unfinished');
    expect(await client.get('/v1/alerts?rule=imposter')).toMatchObject({ items: [] });

    await second.powerOn();
    await untilFormed([first, second]);
    await expectEnd((await eventually(() => client.run({ kind: 'reconcile', clusterId }))).id, 'done');
    expect(await clientsOf(lab.arbiter, OWN)).toHaveLength(2);
  });
});

import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { holdDatabaseSwap, holdEndOfHold, type HeldCommand } from './held-command.ts';
import type { Service } from './service.ts';
import { clientsOf, movable, OWN, SHARED } from './two-qnetds.ts';
import { describeWorld, stepsOf } from './world.ts';
import { untilFormed } from '../lab/formation.ts';

/** Begins a move and ends the service in the middle of it. */
type Interruption = (service: Service, node: LabHost, move: () => Promise<JobView>) => Promise<JobView>;

const dyingAt =
  (moment: string): Interruption =>
  async (service, _, move) => {
    await service.restart({ DIE_AT: moment });
    const job = await move();
    await service.died();
    return job;
  };

const killedDuring =
  (hold: (node: LabHost) => Promise<HeldCommand>): Interruption =>
  async (service, node, move) => {
    const command = await hold(node);
    const job = await move();
    await command.reached();
    await service.kill();
    await command.fail();
    expect((await node.run('pgrep -x corosync-qdevic', { allowFailure: true })).stdout).toBe('');
    return job;
  };

describeWorld('A move that is interrupted on both sides at once', {}, (world) => {
  it.each([
    ['old', 'before the hand-over', dyingAt('intended hand-over-devices *'), SHARED],
    ['old', 'in the gap, before the decision', killedDuring(holdEndOfHold), SHARED],
    ['new', 'in the gap, after the decision', killedDuring(holdDatabaseSwap), OWN],
    ['new', 'after the hand-over', dyingAt('recorded hand-over-devices *'), OWN],
  ])(
    'gives one node the vote of the %s qnetd when the other loses power %s, and is undone when it returns',
    async (_qnetd, _moment, interrupt, port) => {
      const { lab } = world();
      const { service, id, onboard } = await movable(lab);
      try {
        await onboard();
        const [first, second] = lab.cluster('duo').nodes as [LabHost, LabHost];
        const move = (): Promise<JobView> => service.client.post('/v1/jobs', { kind: 'move', clusterId: id });
        const job = await interrupt(service, first, move);
        await second.powerOff();
        await service.restart({ DIE_AT: '' });
        // Corosync takes seconds to see that the other is gone, and stays quorate on both votes until then.
        const standsAlone = async (): Promise<boolean> => {
          const { stdout } = await first.run('corosync-quorumtool -s', { allowFailure: true });
          const clients = await clientsOf(lab.arbiter, port);
          return /^Nodes: +1$/m.test(stdout) && /^Quorate: +Yes/m.test(stdout) && String(clients) === first.address;
        };
        await until('the node that is left has the arbiter’s vote', standsAlone, { withinMs: 90_000, everyMs: 500 });
        expect((await service.client.jobEnd(job.id, { timeoutMs: 200_000 })).state).toBe('frozen');
        await second.powerOn();
        await untilFormed([first, second]);
        await service.client.post(`/v1/jobs/${job.id}/retry`, {});
        const undone = await service.client.jobEnd(job.id);
        expect(undone.state, stepsOf(undone)).toBe('undone');
        expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
      } finally {
        await service.stop();
      }
    },
    600_000,
  );

  it('keeps the new qnetd if the old one is away when the job is undone: previous_qnetd_away', async () => {
    const { lab } = world();
    const { service, id, onboard } = await movable(lab);
    try {
      await onboard();
      await service.restart({ DIE_AT: 'recorded hand-over-devices *' });
      const job = await service.client.post<JobView>('/v1/jobs', { kind: 'move', clusterId: id });
      await service.died();
      await lab.arbiter.run('systemctl stop corosync-qnetd');
      await service.restart({ FAIL_AT: 'write-config *' });
      const frozen = await service.client.jobEnd(job.id);
      expect(frozen.finding, stepsOf(frozen)).toMatchObject({ params: { cause: 'previous_qnetd_away' } });
      expect(await clientsOf(lab.arbiter, OWN)).toHaveLength(2);
      await lab.arbiter.run('systemctl start corosync-qnetd');
      await service.client.post(`/v1/jobs/${job.id}/retry`, {});
      expect((await service.client.jobEnd(job.id)).state).toBe('undone');
      expect(await clientsOf(lab.arbiter, SHARED)).toHaveLength(2);
    } finally {
      await service.stop();
    }
  });
});

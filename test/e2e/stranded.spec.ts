import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { clientsOf, movable, OWN, SHARED } from './two-qnetds.ts';
import { describeWorld, stepsOf } from './world.ts';
import { untilFormed } from '../lab/formation.ts';

describeWorld('A move that is interrupted on both sides at once', {}, (world) => {
  it.each([
    ['old', 'intended hand-over *', SHARED],
    ['new', 'recorded hand-over *', OWN],
  ])(
    'keeps one node’s vote from the %s qnetd when the other loses power midway (%s), and is undone when it returns',
    async (_, moment, port) => {
      const { lab } = world();
      const { service, id, onboard } = await movable(lab);
      try {
        await onboard();
        const [first, second] = lab.cluster('duo').nodes as [LabHost, LabHost];
        await service.restart({ DIE_AT: moment });
        const job = await service.client.post<JobView>('/v1/jobs', { kind: 'move', clusterId: id });
        await service.died();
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
});

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { addressOf, CLUSTER_NAME, told } from '../fake-cluster.ts';

describe('a reading that shows the nodes on two qnetds', () => {
  const useOtherQnetd = (id: number): void => {
    const { cluster, printed } = app.hosts;
    const { quorum, device } = cluster.viewOf(cluster.node(addressOf(id)));
    printed.set(addressOf(id), { quorum, device: told(device.stdout.replace(/^(QNetd host:.*):\d+$/m, '$1:5999')) });
    cluster.disconnected.add(id);
  };
  const vote = async () => (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body as object;
  const alerts = async () => {
    app.clock.advance(2_000);
    await app.tick('evaluate-alerts');
    return (await app.admin.get('/v1/alerts?rule=two_qnetds').expect(200)).body.items as object[];
  };

  const app = forEachTest(() =>
    startJobsApp({ app: { config: { cadence: { arbiterEveryMs: 300_000, nodesEveryMs: 3_600_000 } } } }),
  );
  beforeEach(async () => {
    await app.ended(await app.onboard());
    await app.tick('read-after-job');
    expect(await vote()).toMatchObject({ state: 'ok' });
  });

  it('is confirmed by a second one, and becomes a critical alert with a command that names the cluster', async () => {
    // A reading only counts as the second one if it begins later than the first one arrived.
    const now = app.clock.now.bind(app.clock);
    vi.spyOn(app.clock, 'now').mockImplementation(() => {
      app.clock.advance(1);
      return now();
    });
    useOtherQnetd(2);
    // Unlike real nodes, the fake ones print their clock in this reading too, which would make each one differ from the last.
    for (const address of [addressOf(1), addressOf(2)])
      app.hosts.printed.set(address, { ...app.hosts.printed.get(address), clock: told('') });
    await app.tick('look-at-arbiter', 'look-at-nodes');
    const repairCommand = `umpire reconcile 'The customer/${CLUSTER_NAME}'`;
    expect(await vote()).toMatchObject({ state: 'lost' });
    await expect.poll(alerts).toMatchObject([{ severity: 'critical', findings: [{ params: { repairCommand } }] }]);
  });
});

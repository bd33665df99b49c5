import { expect, it } from 'vitest';
import { REBUILD_PACE } from '../../../src/campaigns/rules/campaign.ts';
import { StartCampaign } from '../../../src/campaigns/start-campaign.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { theServiceAsCaller } from '../../../src/kernel/caller.ts';
import { error } from '../../../src/kernel/finding.ts';
import { refused, type Refusal } from '../../../src/kernel/refusal.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { startCampaignApp } from './campaign-app.ts';

onEachDatabase('the moves of a failover', (start) => {
  const app = forEachTest(() => startCampaignApp(start));

  const idOf = (index: number): string => app.clusterIds[index] ?? '';
  const timesAsked = (index: number): number => app.asked.filter((id) => id === idOf(index)).length;
  const endAll = async (...indexes: readonly number[]): Promise<void> => {
    for (const index of indexes) await app.end(index);
  };
  const begin = (): Promise<string> =>
    app.database.write(async (tx) => {
      const clusters = await tx.manager.find(Cluster, { order: { id: 'ASC' } });
      const targets = clusters.map(({ id: clusterId, customerId, arbiterId }) => ({
        clusterId,
        customerId,
        arbiterId,
      }));
      const work = { kind: 'rebuild', reason: 'a test', pace: REBUILD_PACE, options: {} } as const;
      const campaigns = app.umpire.app.get(StartCampaign, { strict: false });
      return (await campaigns.insert(tx, theServiceAsCaller(randomUUIDv7()), work, [['clusters', targets]])).id;
    });

  it('go on while the plan of one waits for its site, which is planned only once', async () => {
    const refusal = Promise.withResolvers<Refusal>();
    app.refuse.set(idOf(0), refusal.promise);
    const id = await begin();
    await endAll(1, 2, 3, 4, 5);
    await app.until(id, ({ progress }) => progress.members['done'] === 5);
    expect(app.asked).toHaveLength(6);
    refusal.resolve(refused([error('ssh_connect_timeout', 'a node')]));
    await app.until(id, ({ progress }) => progress.members['waiting'] === 1);
    app.clock.advance(2 * SECOND_MS);
    await app.end(0);
    await app.until(id, ({ state }) => state === 'done');
  });

  it('go on while one customer has no window', async () => {
    const params = { cause: 'no-window', customerId: app.customerIds[0], minutes: 30 };
    app.refuse.set(idOf(0), refused([error('window_needed', 'c0', params)]));
    const id = await begin();
    await endAll(1, 2, 3, 4, 5);
    const shown = await app.until(id, ({ progress }) => progress.members['done'] === 5);
    expect(shown).toMatchObject({ state: 'running', waitsFor: { code: 'window_needed' } });
    expect(timesAsked(0)).toBe(1);
  });

  it('are tried three times, but not after a job has frozen, and again when the campaign is resumed', async () => {
    const id = await begin();
    await endAll(2);
    await app.end(1, 'frozen');
    for (let tries = 1; tries <= 3; tries += 1) {
      await app.end(0, 'undone');
      await app.tick('drive-campaigns');
      app.clock.advance(10 * SECOND_MS);
    }
    await endAll(3, 4, 5);
    const { stoppedBecause } = await app.until(id, ({ state }) => state === 'stopped');
    expect(stoppedBecause).toMatchObject({ code: 'failover_incomplete', params: { qnetds: 0, clusters: 2 } });
    expect([timesAsked(0), timesAsked(1)]).toEqual([3, 1]);
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(200);
    await endAll(0, 1);
    await app.until(id, ({ state }) => state === 'done');
  });
});

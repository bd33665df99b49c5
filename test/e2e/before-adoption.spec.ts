import { beforeAll, expect, it, vi } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { prepareStockArbiter, setUpByStockFlow } from '../lab/stock-flow.ts';
import type { JobView } from './client.ts';
import { holdEndOfHold } from './held-command.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { hold, PATIENCE, startOtherQnetd, twoVoteAlerts, useOtherQnetd } from './two-vote-alerts.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const OPTIONS = { isolation: 'per-customer', env: { UMPIRE_NODES_EVERY_SECONDS: '10' } } as const;

describeWorld('A cluster with the stock device, which Umpire has not adopted yet (invariant 32)', OPTIONS, (world) => {
  const ids = new Map<string, string>();
  const idOf = (cluster: string): string => ids.get(cluster) ?? '';
  const { vote, opened, untilWell, type, repair, resolveAtOnce } = twoVoteAlerts(world, idOf);

  beforeAll(async () => {
    const { lab, inventory } = world();
    await Promise.all(lab.clusters.map(({ name }) => new LivingCluster(lab, name).begin(2)));
    await prepareStockArbiter(lab);
    await startOtherQnetd(lab.arbiter);
    for (const { name } of lab.clusters) {
      await setUpByStockFlow(lab, name);
      ids.set(name, await inventory.register(name));
    }
    expect((await inventory.prepareArbiter()).state).toBe('done');
    await resolveAtOnce();
  });

  it('raises the alerts about two votes, also after a restart of the service', async () => {
    const { lab, service } = world();
    await vi.waitFor(
      async () => expect(codesOf((await vote('pair')).findings)).toContain('unexpected_device'),
      PATIENCE,
    );
    await service.restart();
    await useOtherQnetd(lab.host('pair-2'));
    const { finding } = await opened('pair', 'two_qnetds');
    await lab.partition(['pair-1'], ['pair-2']);
    expect((await opened('pair', 'split_brain')).summary).toContain(`Stop ${lab.host('pair-2').address} now`);
    await lab.rejoin(['pair-1'], ['pair-2']);
    await untilFormed(lab.cluster('pair').nodes);
    await repair(finding);
    await untilWell('pair');
  });

  it('raises an alert if its adoption leaves the devices held, and is repaired after that job is given up', async () => {
    const { lab, client } = world();
    const { nodes } = lab.cluster('duo');
    const holds = await Promise.all(nodes.map(holdEndOfHold));
    const { id } = await client.post<JobView>('/v1/jobs', { kind: 'reconcile', clusterId: idOf('duo') });
    await Promise.all(holds.map(({ reached }) => reached()));
    await client.post('/v1/freeze', { reason: 'a test' });
    await Promise.all(holds.map(({ fail }) => fail()));
    const frozen = await client.jobEnd(id);
    expect(frozen.state, stepsOf(frozen)).toBe('frozen');
    await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': '*' });
    await Promise.all(nodes.map(hold));
    expect((await opened('duo', 'device_held')).finding.message).toContain('umpire retry');

    await type('umpire abandon duo -y');
    const givenUp = await client.job(id);
    expect(givenUp.state).toBe('cancelled');
    await repair(givenUp.finding);
    await untilWell('duo');
  });
});

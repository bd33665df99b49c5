import { expect, it } from 'vitest';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import type { NewMove } from '../../../src/campaigns/campaigns.schema.ts';
import { PlanMove } from '../../../src/campaigns/plan-move.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { created, startJobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';

const app = forAllTests(startJobsApp);

it('a move takes a firewall along only if every cluster on the new port had one (invariant 34)', async () => {
  const { umpire, database, admin, arbiterId, customerId, credentialId } = app;
  const own = await takeOwnForPrepared(app, arbiterId, customerId);
  const arbiters = umpire.app.get(ArbitersStore, { strict: false });
  await database.write((tx) => arbiters.updateInstance(tx, { ...own, firewalled: true }));
  const toArbiterId = await created(admin, '/v1/arbiters', {
    name: 'south',
    address: '192.0.2.200',
    credentialId,
    hostKeyFingerprint: `SHA256:${'1'.repeat(42)}A`,
    isolation: 'shared',
  });
  const clusters = umpire.app.get(ClustersStore, { strict: false });
  const open = (await clusters.find(database.read, EVERYTHING, app.clusterId)) ?? expect.fail();
  const closed = { ...open, instanceId: own.id };
  const firewallsFor = async (...moved: (typeof open)[]) => {
    const plan = umpire.app.get(PlanMove, { strict: false });
    return new Map(await plan.phases(database.read, { toArbiterId } as NewMove, moved)).get('firewalls');
  };
  expect(await firewallsFor(closed)).toHaveLength(1);
  expect(await firewallsFor(closed, open)).toEqual([]);

  const warningsFor = (...moved: (typeof open)[]) =>
    umpire.app.get(PlanMove, { strict: false }).warnings(database.read, { toArbiterId } as NewMove, moved);
  expect(await warningsFor(closed)).toEqual([]);
  expect(await warningsFor(closed, open)).toMatchObject([{ code: 'firewall_not_moved', subject: closed.name }]);
});

import { setTimeout as wait } from 'node:timers/promises';
import { seeded, type Chance } from '../../features/audit/seeded.ts';
import { EVENTS, type LifeEvent } from './events.ts';
import { expect } from 'vitest';
import type { Operator } from './operator.ts';

/** The service is killed at any moment of a hand-over, and comes back. */
const killing = (chance: Chance): LifeEvent => ({
  fits: () => true,
  happen: async (operator) => {
    const { service } = operator.world;
    await operator.cluster.edit((text) => text.replace('tls: required', 'tls: on'));
    const { gaps } = await operator.watch(async () => {
      const { id } = await operator.begin('reconcile');
      await wait(chance.below(3_000));
      await service.kill();
      await service.restart();
      return service.client.jobEnd(id);
    });
    // If the service dies while no device runs, each node is without the vote once, until its device is started.
    expect(gaps.map(({ node }) => node)).toEqual([...new Set(gaps.map(({ node }) => node))]);
    for (const { node, start, end } of gaps) console.log(`${node} had no vote for ${end - start} ms after kill -9`);
  },
});

/** Lets random events happen to a healthy cluster. After each, it has to be healthy again. */
export const walk = async (operator: Operator, seed: number, length: number): Promise<void> => {
  const { cluster } = operator;
  const { name } = cluster.labCluster;
  const chance = seeded(seed);
  const events = Object.entries<LifeEvent>({ ...EVENTS, 'kill -9': killing(chance) });
  for (let count = 1; count <= length; count += 1) {
    const [title, { happen }] = chance.of(events.filter(([, { fits }]) => fits(cluster)));
    const machine = chance.of(cluster.nodes);
    console.log(`${name}, event ${count}: ${title} (${machine.host.name} of ${cluster.nodes.length} nodes)`);
    await happen(operator, machine);
    await operator.expectHealthy();
  }
  console.log(`${name}: ${length} events, ${operator.totals.jobs} jobs, ${operator.totals.samples} samples`);
};

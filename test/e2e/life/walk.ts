import { setTimeout as wait } from 'node:timers/promises';
import { seeded, type Chance } from '../../features/audit/seeded.ts';
import { EVENTS, type LifeEvent } from './events.ts';
import { expect } from 'vitest';
import { Passage } from '../../faults/passage.ts';
import type { Operator } from './operator.ts';

/** If the service dies while no device runs, the vote is away until the standby of each node starts its device. */
const STANDBY_MS = 25_000;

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
    expect(gaps.filter(({ start, end }) => end - start > STANDBY_MS)).toEqual([]);
    for (const { node, start, end } of gaps) console.log(`${node} had no vote for ${end - start} ms after kill -9`);
  },
});

/** All clusters share the service, so it is killed only while the others rest. */
export const passage = new Passage();

/** Lets random events happen to a healthy cluster. After each, it has to be healthy again. */
export const walk = async (operator: Operator, seed: number, length: number): Promise<void> => {
  const { cluster } = operator;
  const { name } = cluster.labCluster;
  const chance = seeded(seed);
  const events = Object.entries<LifeEvent>({ ...EVENTS, 'kill -9': killing(chance) });
  for (let count = 1; count <= length; count += 1) {
    const [title, { happen }] = chance.of(events.filter(([, { fits }]) => fits(cluster)));
    const machine = chance.of(cluster.nodes);
    await passage[title === 'kill -9' ? 'alone' : 'together'](async () => {
      console.log(`${name}, event ${count}: ${title} (${machine.host.name} of ${cluster.nodes.length} nodes)`);
      await happen(operator, machine);
      await operator.expectHealthy();
    });
  }
  console.log(`${name}: ${length} events, ${operator.totals.jobs} jobs, ${operator.totals.samples} samples`);
};

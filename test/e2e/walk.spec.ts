import { setTimeout as wait } from 'node:timers/promises';
import { EVENTS, type LifeEvent } from './life/events.ts';
import { beforeAll, expect, it } from 'vitest';
import { Passage } from '../faults/passage.ts';
import { seeded, type Chance } from '../features/audit/seeded.ts';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { describeWorld } from './world.ts';

/*
 * A year in the life of a cluster: random events on real clusters, side by side.
 * UMPIRE_WALK_EVENTS is the number for each cluster, UMPIRE_WALK_SEED chooses another walk.
 */
const EVENTS_EACH = Number(process.env['UMPIRE_WALK_EVENTS'] ?? 2);
const SEED = Number(process.env['UMPIRE_WALK_SEED'] ?? 1);
const EVENT_MS = 240_000;
/** If the service dies while no device runs, the vote is away until the standby of each node starts its device. */
const STANDBY_MS = 25_000;

/** The service is killed at any moment of a hand-over, and comes back. */
const killing = (chance: Chance): LifeEvent => ({
  sizes: [2, 3, 4, 5],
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

describeWorld('A random walk', { isolation: 'per-customer' }, (world) => {
  /** All clusters share the service, so it is killed only while the others rest. */
  const passage = new Passage();

  beforeAll(async () => {
    await prepareStockArbiter(world().lab);
    expect((await world().inventory.prepareArbiter()).state).toBe('done');
  });

  it.concurrent.each([
    ['plain', 4],
    ['pve', 3],
    ['pcs', 2],
  ])(
    'never leads %s into a dead end, and no job costs it quorum (invariants 1, 8)',
    async (name, size) => {
      const chance = seeded(SEED * 10 + size);
      const events = Object.entries<LifeEvent>({ ...EVENTS, 'kill -9': killing(chance) });
      const cluster = new LivingCluster(world().lab, name);
      const operator = new Operator(world(), cluster);
      await passage.together(async () => {
        await cluster.begin(size);
        await operator.register();
        await operator.reconcile();
      });
      for (let count = 1; count <= EVENTS_EACH; count += 1) {
        const [title, { happen }] = chance.of(events.filter(([, { sizes }]) => sizes.includes(cluster.nodes.length)));
        const machine = chance.of(cluster.nodes);
        await passage[title === 'kill -9' ? 'alone' : 'together'](async () => {
          console.log(`${name}, event ${count}: ${title} (${machine.host.name} of ${cluster.nodes.length} nodes)`);
          await happen(operator, machine);
          await operator.expectHealthy();
        });
      }
      console.log(`${name}: ${EVENTS_EACH} events, ${operator.totals.jobs} jobs, ${operator.totals.samples} samples`);
    },
    (EVENTS_EACH + 1) * EVENT_MS,
  );
});

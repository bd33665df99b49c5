import { inSlice } from '../runner/slice.ts';
import { beforeAll, expect, it } from 'vitest';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { walk } from './life/walk.ts';
import { describeWorld } from './world.ts';

/*
 * A year in the life of a cluster: random events on real clusters, one cluster after another.
 * UMPIRE_WALK_EVENTS is the number for each cluster, UMPIRE_WALK_SEED chooses another walk.
 */
const EVENTS_EACH = Number(process.env['UMPIRE_WALK_EVENTS'] ?? 2);
/** The default renames four nodes and loses one, loses and adds a node of Proxmox VE, and readdresses and reinstalls one of pcs. */
const SEED = Number(process.env['UMPIRE_WALK_SEED'] ?? 212_796);
/** Only meant to end a walk that hangs. */
const EVENT_MS = 600_000;

describeWorld('A random walk', { isolation: 'per-customer' }, (world) => {
  beforeAll(async () => {
    expect((await world().inventory.prepareArbiter()).state).toBe('done');
    // Only now, because the preparation stops a stock qnetd that has no clients.
    await prepareStockArbiter(world().lab);
  });

  it.each(
    inSlice<[name: string, size: number]>([
      ['plain', 4],
      ['pve', 3],
      ['pcs', 2],
    ]),
  )(
    'never leads %s into a dead end, and no job costs it quorum (invariants 1, 8)',
    async (name, size) => {
      const cluster = new LivingCluster(world().lab, name);
      const operator = new Operator(world(), cluster);
      await cluster.begin(size);
      await operator.register();
      await operator.reconcile();
      await walk(operator, SEED * 10 + size, EVENTS_EACH);
    },
    (EVENTS_EACH + 1) * EVENT_MS,
  );
});

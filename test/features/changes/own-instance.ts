import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { EnsureInstance } from '../../../src/inventory/arbiters/ensure-instance.ts';
import type { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import type { TestApp } from '../app.ts';

/** Gives a customer its own instance, as a prepare-arbiter job would record it. */
export const takeOwnForPrepared = async (
  { umpire, database }: TestApp,
  arbiterId: string,
  customerId: string,
): Promise<QnetdInstance> => {
  const arbiters = umpire.app.get(ArbitersStore, { strict: false });
  const ensure = umpire.app.get(EnsureInstance, { strict: false });
  return database.write(async (tx) => {
    const arbiter = await arbiters.find(tx, EVERYTHING, arbiterId);
    if (!arbiter) throw new Error('there is no such arbiter');
    const instance = await ensure.run(tx, theJob(arbiterId), arbiter, customerId);
    const prepared = { ...instance, state: 'prepared' } as const;
    await arbiters.updateInstance(tx, prepared);
    return prepared;
  });
};

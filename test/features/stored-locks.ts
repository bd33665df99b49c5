import { Job } from '../../src/changes/engine/records/job.entity.ts';
import { Cluster, Node } from '../../src/inventory/clusters/cluster.entity.ts';
import { ChangeLock } from '../../src/inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../../src/inventory/reboot-locks/reboot-lock.entity.ts';
import type { LockChange } from '../../src/inventory/reboot-locks/rules/states.ts';
import { THE_SERVICE } from '../../src/kernel/actor.ts';
import { insertRows } from '../../src/platform/database/rows.ts';
import type { TestApp } from './app.ts';
import { jobRow, lockRow } from './stored-rows.ts';

/** A reboot lock whose states the test sets. It contacts no host. */
export interface StoredLock {
  readonly id: string;
  change(...changes: LockChange[]): Promise<void>;
  /** Stores one of its jobs, which occupies the cluster. @returns its id */
  job(kind: Job['kind'], state: Job['state']): Promise<string>;
}

/** It begins as `draining`. @param position of its node */
export const storeLock = async (
  { umpire, database, clock }: TestApp,
  clusterId: string,
  position: number,
  more: Partial<RebootLock> = {},
): Promise<StoredLock> => {
  const changeLock = umpire.app.get(ChangeLock, { strict: false });
  const { manager } = database.read;
  const { customerId, arbiterId, instanceId } = await manager.findOneByOrFail(Cluster, { id: clusterId });
  const { id: nodeId, name, address } = await manager.findOneByOrFail(Node, { clusterId, position });
  const about = { customerId, clusterId, nodeId, nodeName: name ?? address };
  let lock = lockRow(clock.now(), { ...about, state: 'draining', ...more });
  await database.write((tx) => changeLock.insert(tx, lock.askedBy.actor, lock));
  return {
    id: lock.id,
    change: async (...changes) => {
      for (const change of changes) lock = await database.write((tx) => changeLock.run(tx, THE_SERVICE, lock, change));
    },
    job: (kind, state) =>
      database.write(async (tx) => {
        const job = jobRow(clock.now(), { kind, state, customerId, clusterId, arbiterId, instanceId });
        await insertRows(tx, Job, job);
        await tx.manager.update(Cluster, { id: clusterId }, { jobId: job.id });
        return job.id;
      }),
  };
};

export const GRANT = { state: 'granted' } as const;
export const RELEASE = [{ state: 'returning' }, { state: 'released' }] as const;
export const BREAK = { state: 'released', isBroken: true } as const;

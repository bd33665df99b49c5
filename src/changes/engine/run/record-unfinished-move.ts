import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore, newDependency } from '../../../inventory/arbiters/dependencies.store.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Transaction } from '../../../platform/database/database.ts';
import type { Job } from '../records/job.entity.ts';

/** An open job locks both instances of a move. If it is given up, nodes may be at either, so both stay needed until a reconcile job. */
@Injectable()
export class RecordUnfinishedMove {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
  ) {}

  async run(tx: Transaction, { clusterId, instanceId, plan: { toInstanceId } }: Job): Promise<void> {
    if (clusterId === null || instanceId === null || toInstanceId === undefined) return;
    for (const id of [instanceId, toInstanceId]) {
      const instance = await this.arbiters.findInstance(tx, id);
      const arbiter = instance && (await this.arbiters.find(tx, EVERYTHING, instance.arbiterId));
      if (!instance || !arbiter) continue;
      const host = { ...(await this.dependencies.machineOf(tx, arbiter)), certificateId: null };
      await this.dependencies.change(tx, clusterId, (before) => [
        ...before,
        newDependency('unfinished-move', instance, host),
      ]);
    }
  }
}

import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';

interface Input {
  readonly clusterId: string;
  readonly fromInstanceId: string;
  readonly toInstanceId: string;
}

export const recordMove = (subject: string, input: Input) => planned('record-move', subject, null, input);

/** Records which qnetd instance serves a cluster now. */
@Injectable()
export class RecordMove implements Step<Input> {
  readonly name = 'record-move';

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async do(work: StepWork<Input>): Promise<void> {
    await this.turn(work, work.input.toInstanceId);
  }

  undo(work: StepWork<Input>): Promise<void> {
    return this.turn(work, work.input.fromInstanceId);
  }

  private async turn({ job, input: { clusterId } }: StepWork<Input>, instanceId: string): Promise<void> {
    await this.database.write(async (tx) => {
      const cluster = await this.clusters.find(tx, EVERYTHING, clusterId);
      if (!cluster || cluster.instanceId === instanceId) return;
      const { name, customerId, instanceId: fromInstanceId } = cluster;
      const { arbiterId } = (await this.arbiters.findInstance(tx, instanceId)) ?? cluster;
      await this.clusters.moveTo(tx, { id: clusterId, arbiterId, instanceId, updatedAt: this.clock.now() });
      await this.audit.record(tx, theJob(job.id), customerId, {
        kind: 'cluster.moved',
        data: { clusterId, name, fromInstanceId, toInstanceId: instanceId },
      });
    });
  }
}

import { AuditStore } from '../../../audit/audit.store.ts';
import { jobStep, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly clusterId: string;
  readonly fromInstanceId: string;
  readonly toInstanceId: string;
}

const USES = {
  database: Database,
  clusters: ClustersStore,
  arbiters: ArbitersStore,
  audit: AuditStore,
  clock: CLOCK,
} as const;
type Services = ServicesOf<typeof USES>;

/** Records which qnetd instance serves a cluster now. */
export const recordMove = jobStep({
  name: 'record-move',
  title: 'Record the move',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do(work: StepWork<Input>, services): Promise<void> {
    await storeInstance(services, work, work.input.toInstanceId);
  },

  undo(work: StepWork<Input>, services): Promise<void> {
    return storeInstance(services, work, work.input.fromInstanceId);
  },
});

const storeInstance = async (
  { database, clusters, arbiters, audit, clock }: Services,
  { job, input: { clusterId } }: StepWork<Input>,
  instanceId: string,
): Promise<void> => {
  await database.write(async (tx) => {
    const cluster = await clusters.find(tx, EVERYTHING, clusterId);
    if (!cluster || cluster.instanceId === instanceId) return;
    const { name, customerId, instanceId: fromInstanceId } = cluster;
    const { arbiterId } = (await arbiters.findInstance(tx, instanceId)) ?? cluster;
    await clusters.moveTo(tx, { id: clusterId, arbiterId, instanceId, updatedAt: clock.now() });
    await audit.record(tx, theJob(job.id), customerId, {
      kind: 'cluster.moved',
      data: { clusterId, name, fromInstanceId, toInstanceId: instanceId },
    });
  });
};

import { Injectable } from '@nestjs/common';
import { FollowCluster } from '../../../inventory/clusters/follow-cluster.ts';
import type { FoundCluster } from '../../../inventory/clusters/rules/found-cluster.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { SightingsStore } from '../../../certificates/sightings.store.ts';

export const recordNodes = (found: FoundCluster) => planned('record-nodes', found.name, null, found);

/** Records the name, the kind and the nodes that the cluster was found to have. */
@Injectable()
export class RecordNodes implements Step<FoundCluster> {
  readonly name = 'record-nodes';
  /** They are true whatever becomes of the job. */
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly follow: FollowCluster,
    private readonly sightings: SightingsStore,
  ) {}

  async do({ job, input }: StepWork<FoundCluster>): Promise<void> {
    // The requester confirmed the new host keys, so the audit log names them.
    const actor = job.askedBy ?? theJob(job.id);
    await this.database.write(async (tx) => {
      const left = await this.follow.run(tx, actor, job.clusterId ?? '', input);
      for (const { id } of left) await this.sightings.forgetHost(tx, id);
    });
  }
}

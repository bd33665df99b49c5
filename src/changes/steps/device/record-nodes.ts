import { Injectable } from '@nestjs/common';
import { SightingsStore } from '../../../certificates/sightings.store.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import type { NodeFacts } from '../../../corosync/facts/node-facts.ts';
import { FollowCluster } from '../../../inventory/clusters/follow-cluster.ts';
import type { FoundCluster, FoundNode } from '../../../inventory/clusters/rules/found-cluster.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';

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

export const recordOf = (
  { id, customerId, address, sshPort, via, credentialId, hostKeyId, confirmedKey }: HostRef,
  { quorum, machineId }: NodeFacts,
): FoundNode => {
  const own = quorum.kind === 'known' ? quorum.value.members.find((member) => member.local) : undefined;
  const { nodeId = null, name = null } = own ?? {};
  return { id, customerId, address, sshPort, via, credentialId, hostKeyId, confirmedKey, nodeId, name, machineId };
};

import { SightingsStore } from '../../../certificates/sightings.store.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { clusterIdOf } from '../../engine/job-kind.ts';
import type { NodeFacts } from '../../../corosync/facts/node-facts.ts';
import { FollowCluster } from '../../../inventory/clusters/follow-cluster.ts';
import type { FoundCluster, FoundNode } from '../../../inventory/clusters/rules/found-cluster.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';

/** Records the name, the kind and the nodes that the cluster was found to have. */
export const recordNodes = jobStep({
  name: 'record-nodes',
  title: 'Record the nodes as they were found',
  needsNoWindow: true,
  uses: { database: Database, follow: FollowCluster, sightings: SightingsStore },

  async do({ job, input }: StepWork<FoundCluster>, { database, follow, sightings }): Promise<void> {
    // The requester confirmed the new host keys, so the audit log names them.
    const actor = job.askedBy ?? theJob(job.id);
    await database.write(async (tx) => {
      const left = await follow.run(tx, actor, clusterIdOf(job), input);
      for (const { id } of left) await sightings.forgetHost(tx, id);
    });
  },

  /** They are true whatever becomes of the job. */
  undo: null,
});

export const recordOf = (
  { id, customerId, address, sshPort, via, credentialId, hostKeyId, confirmedKey, chosenBy }: HostRef,
  { quorum, machineId }: NodeFacts,
): FoundNode => {
  const own = quorum.kind === 'known' ? quorum.value.members.find((member) => member.local) : undefined;
  const { nodeId = null, name = null } = own ?? {};
  const access = { address, sshPort, via, credentialId, hostKeyId, confirmedKey, chosenBy };
  return { id, customerId, ...access, nodeId, name, machineId };
};

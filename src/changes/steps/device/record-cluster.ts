import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { NO_DEVICE, recordDevice } from './record-device.ts';
import { recordBrought } from '../install-packages.ts';
import type { SetAside } from '../../../corosync/conf/edit.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { ProcessReadings } from '../../../votes/evaluate/process-readings.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';
import { RECORDS, writeRecords } from '../record-step.ts';
import { SightingsStore } from '../../../certificates/sightings.store.ts';
import { clusterIdOf } from '../../engine/job-kind.ts';
import type { NodeFacts } from '../../../corosync/facts/node-facts.ts';
import { FollowCluster } from '../../../inventory/clusters/follow-cluster.ts';
import type { FoundCluster, FoundNode } from '../../../inventory/clusters/rules/found-cluster.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly clusterId: string;
  readonly device: Device;
  readonly setAside: SetAside;
  /** What was learned about the nodes. */
  readonly nodes: readonly Pick<Node, 'id' | 'nodeId' | 'name' | 'machineId'>[];
}

/** Records that the cluster has its device. From now on its votes are monitored. */
export const recordOnboarding = jobStep({
  name: 'record-onboarding',
  title: 'Record the onboarding',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: { ...RECORDS, readings: ProcessReadings },

  async do({ job, input, outputOf }: StepWork<Input>, { readings, ...services }): Promise<void> {
    const { clusterId, device, setAside } = input;
    await writeRecords(services, job, async ({ tx, clusters, certificates, audit, clock }) => {
      const now = clock.now();
      const changed = await recordDevice(tx, clusters, clusterId, { state: 'onboarded', device, setAside }, now);
      if (!changed) return;
      for (const node of input.nodes) await clusters.updateNode(tx, node);
      await recordBrought(tx, clusters, changed.nodes, outputOf);
      for (const certificate of await certificates.allOfJob(tx, EVERYTHING, job.id)) {
        await certificates.change(tx, certificate.id, { state: 'installed' });
        await audit(certificate.customerId, lifeEvent('installed', certificate));
      }
      await audit(job.customerId, {
        kind: 'cluster.onboarded',
        data: { clusterId: changed.id, name: changed.name, algorithm: input.device.algorithm },
      });
    });
    // The readings that confirmed the vote become its first state. Otherwise it would be unknown until the next ones.
    await readings.reevaluate([clusterId]);
  },

  async undo({ job, input }: StepWork<Input>, services): Promise<void> {
    await writeRecords(services, job, async ({ tx, clusters, audit, clock }) => {
      const changed = await recordDevice(tx, clusters, input.clusterId, NO_DEVICE, clock.now());
      if (!changed) return;
      await audit(job.customerId, {
        kind: 'cluster.device-removed',
        data: { clusterId: changed.id, name: changed.name },
      });
    });
  },
});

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

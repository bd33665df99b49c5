import { isLeftBehind, isNeeded } from '../../../inventory/arbiters/rules/dependency.ts';
import type { Destination, JobTarget } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import type { NssPlace } from '../certificates/host-certificate.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { Database } from '../../../platform/database/database.ts';
import { refuseFormerHosts, refuseNewHost } from './refuse-other-host.ts';

interface Input {
  readonly clusterId: string;
  /** Those that the plan knew. A promotion while the job runs adds another, which has to stay. */
  readonly dependencyIds: readonly string[];
}

/** Records that the devices and corosync.conf of a cluster need no qnetd but the one on its record. */
const recordArrival = jobStep({
  name: 'record-arrival',
  title: 'Record that the cluster needs no other qnetd',
  needsNoWindow: true,
  /** The other qnetds may be stopped afterwards, so the job cannot go back to them. */
  lasting: true,
  uses: { database: Database, dependencies: DependenciesStore },

  do({ input }: StepWork<Input>, { database, dependencies }): Promise<void> {
    return database.write((tx) => dependencies.remove(tx, input.clusterId, input.dependencyIds));
  },

  undo: null,
});

/**
 * Makes each database of a node accept only one host of the instance, where the CA cannot tell them apart. An instance that has always
 * had the same machine needs none of this, whatever its address.
 * @param nodes those that have a new database at `place.stage`
 */
export const refusalStages = (
  { target, to: { instance } }: { readonly target: JobTarget; readonly to: Destination },
  nodes: readonly SeenNode[],
  { stage, live }: NssPlace,
): Stage[] => {
  if (instance.formerHosts.length === 0) return [];
  const { id: instanceId, serverCertificateId: certificateId } = instance;
  const left = target.cluster?.dependencies.filter((dependency) => isLeftBehind(dependency, instanceId)) ?? [];
  const formerIds = left.map((dependency) => dependency.certificateId);
  const leaving = nodes.filter(({ facts }) => left.length > 0 && facts.database !== 'absent');
  return [
    nodes.map(({ address, id }) => refuseFormerHosts(address, id, { database: stage, instanceId })),
    leaving.map(({ address, id }) => refuseNewHost(address, id, { database: live, certificateId, formerIds })),
  ];
};

/** For the end of a job that leaves every device and corosync.conf pointing at the qnetd on record. */
export const arrivalStage = ({ cluster }: JobTarget): Stage => {
  const dependencyIds = cluster?.dependencies.filter(isNeeded).map(({ id }) => id) ?? [];
  return cluster && dependencyIds.length > 0
    ? [recordArrival(cluster.name, { clusterId: cluster.id, dependencyIds })]
    : [];
};

import { isLeftBehind, isNeeded } from '../../../inventory/arbiters/rules/dependency.ts';
import type { Destination, JobTarget } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import type { NssPlace } from '../certificates/host-certificate.ts';
import { recordArrival } from './record-arrival.ts';
import { refuseFormerHosts, refuseNewHost } from './refuse-other-host.ts';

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

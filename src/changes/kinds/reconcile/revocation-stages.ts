import { isDeepStrictEqual } from 'node:util';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { clusterOf, clusterIdOf, type JobTarget } from '../../engine/job-kind.ts';
import type { ArbiterFound } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import type { StepWork } from '../../engine/step.ts';
import { recordBrought } from '../../steps/install-packages.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { recordStep, type Records } from '../../steps/record-step.ts';

export interface Revocation {
  readonly certificates: readonly Certificate[];
  /** It has to refuse them too, like the recorded one. */
  readonly otherQnetd: ArbiterFound | null;
}

type DeviceRecord = Pick<Cluster, 'device' | 'setAside'>;

interface Input {
  readonly before: DeviceRecord;
  readonly after: DeviceRecord;
  /** The certificates that no node uses any more. Their keys may be anywhere, for example on a replaced disk. */
  readonly revokedIds: readonly string[];
  /** Those of them that a job which was given up has never recorded as installed. */
  readonly unrecordedIds?: readonly string[];
}

/** Records the device that an onboarded cluster has now, and the certificates that it has lost. */
const recordReconciliation = recordStep<Input>({
  name: 'record-reconciliation',
  title: 'Record the device',
  do: (work, records) => store(records, work, work.input.after, 'revoked'),
  undo: (work, records) => store(records, work, work.input.before, 'installed'),
});

const store = async (
  { tx, clusters, certificates, audit, clock }: Records,
  { job, input, outputOf }: StepWork<Input>,
  to: DeviceRecord,
  state: 'revoked' | 'installed',
): Promise<void> => {
  const now = clock.now();
  for (const id of input.revokedIds) {
    const certificate = await certificates.find(tx, EVERYTHING, id);
    if (!certificate || certificate.state === state) continue;
    const next = state === 'installed' && input.unrecordedIds?.includes(id) ? 'issued' : state;
    await certificates.change(tx, id, { state: next, revokedAt: next === 'revoked' ? now : null });
    if (next !== 'issued') await audit(job.customerId, lifeEvent(next, certificate));
  }
  const cluster = await clusters.find(tx, EVERYTHING, clusterIdOf(job));
  if (!cluster) return;
  await recordBrought(tx, clusters, cluster.nodes, outputOf);
  const { id: clusterId, name, device, setAside, version } = cluster;
  if (isDeepStrictEqual({ device, setAside }, to)) return;
  await clusters.update(tx, { ...cluster, ...to, version: version + 1, updatedAt: now }, version);
  const algorithm = to.device?.algorithm ?? '';
  await audit(job.customerId, { kind: 'cluster.reconciled', data: { clusterId, name, algorithm } });
};

/** Revokes certificates at each qnetd that may accept them, and records that. @param after the device that the cluster then has */
export const revocationStages = (
  target: JobTarget,
  { certificates, otherQnetd: other }: Revocation,
  after?: DeviceRecord,
): Stage[] => {
  const { name, device, setAside } = clusterOf(target);
  const before = { device, setAside };
  const distrusting = [
    other ? [distrustCertificates(other.name, other.id, certificates, other.place)] : [],
    [distrustCertificates(target.arbiter.name, target.arbiter.id, certificates)],
  ];
  const revokedIds = certificates.map(({ id }) => id);
  const unrecordedIds = certificates.filter(({ state }) => state === 'issued').map(({ id }) => id);
  const record = { before, after: after ?? before, revokedIds, ...(unrecordedIds.length > 0 && { unrecordedIds }) };
  return [...(certificates.length > 0 ? distrusting : []), [recordReconciliation(name, record)]];
};

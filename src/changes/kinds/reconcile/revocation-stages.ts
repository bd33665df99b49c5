import type { Certificate } from '../../../certificates/certificate.entity.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { clusterOf, type JobTarget } from '../../engine/job-kind.ts';
import type { ArbiterFound } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { recordReconciliation } from './record-reconciliation.ts';

export interface Revocation {
  readonly certificates: readonly Certificate[];
  /** It has to refuse them too, like the recorded one. */
  readonly otherQnetd: ArbiterFound | null;
}

/** Revokes certificates at each qnetd that may accept them, and records that. @param after the device that the cluster then has */
export const revocationStages = (
  target: JobTarget,
  { certificates, otherQnetd: other }: Revocation,
  after?: Pick<Cluster, 'device' | 'setAside'>,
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

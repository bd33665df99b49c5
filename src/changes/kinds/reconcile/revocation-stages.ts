import { isDeepStrictEqual } from 'node:util';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { clusterOf, clusterIdOf, type JobTarget } from '../../engine/job-kind.ts';
import type { ArbiterFound } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { AuditEvent } from '../../../audit/rules/event.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { recordBrought } from '../../steps/install-packages.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { Clock } from '../../../kernel/time.ts';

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

const USES = {
  database: Database,
  clusters: ClustersStore,
  certificates: CertificatesStore,
  audit: AuditStore,
  clock: Clock,
} as const;
type Services = ServicesOf<typeof USES>;

/** Records the device that an onboarded cluster has now, and the certificates that it has lost. */
const recordReconciliation = jobStep({
  name: 'record-reconciliation',
  title: 'Record the device',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do(work: StepWork<Input>, services): Promise<void> {
    await store(services, work, work.input.after, 'revoked');
  },

  async undo(work: StepWork<Input>, services): Promise<void> {
    await store(services, work, work.input.before, 'installed');
  },
});

const store = (
  { database, clusters, certificates, audit, clock }: Services,
  { job, input, outputOf }: StepWork<Input>,
  to: DeviceRecord,
  state: 'revoked' | 'installed',
): Promise<void> =>
  database.write(async (tx) => {
    const now = clock.now();
    const record = (event: AuditEvent): Promise<void> => audit.record(tx, theJob(job.id), job.customerId, event);
    for (const id of input.revokedIds) {
      const certificate = await certificates.find(tx, EVERYTHING, id);
      if (!certificate || certificate.state === state) continue;
      const next = state === 'installed' && input.unrecordedIds?.includes(id) ? 'issued' : state;
      await certificates.change(tx, id, { state: next, revokedAt: next === 'revoked' ? now : null });
      if (next !== 'issued') await record(lifeEvent(next, certificate));
    }
    const cluster = await clusters.find(tx, EVERYTHING, clusterIdOf(job));
    if (!cluster) return;
    await recordBrought(tx, clusters, cluster.nodes, outputOf);
    const { id: clusterId, name, device, setAside, version } = cluster;
    if (isDeepStrictEqual({ device, setAside }, to)) return;
    await clusters.update(tx, { ...cluster, ...to, version: version + 1, updatedAt: now }, version);
    await record({ kind: 'cluster.reconciled', data: { clusterId, name, algorithm: to.device?.algorithm ?? '' } });
  });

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

import { AuditStore } from '../../../audit/audit.store.ts';
import type { Certificate, CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';

interface Input {
  /** The certificates that were replaced. */
  readonly replacedIds: readonly string[];
  /** The instance whose server certificate was replaced; null for a cluster. */
  readonly instanceId: string | null;
}

const USES = { database: Database, certificates: CertificatesStore, arbiters: ArbitersStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records which certificates are in use now, and which no longer are. */
export const recordRotation = jobStep({
  name: 'record-rotation',
  title: 'Record the new certificates',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do({ job, input }: StepWork<Input>, services): Promise<void> {
    await services.database.write(async (tx) => {
      const made = await services.certificates.allOfJob(tx, EVERYTHING, job.id);
      for (const certificate of made) await changeState(services, tx, job.id, certificate, 'issued', 'installed');
      // A certificate that was revoked in the meantime stays revoked.
      for (const certificate of await findReplaced(services, tx, input))
        await changeState(services, tx, job.id, certificate, 'installed', 'superseded');
      await storeServerCertificate(services, tx, input, made[0]?.id);
    });
  },

  /** The new certificates become `issued` again, so that the undo of `issue-certificate` discards them. */
  async undo({ job, input }: StepWork<Input>, services): Promise<void> {
    const { database, certificates } = services;
    await database.write(async (tx) => {
      for (const certificate of await certificates.allOfJob(tx, EVERYTHING, job.id))
        if (certificate.state === 'installed') await certificates.change(tx, certificate.id, { state: 'issued' });
      for (const certificate of await findReplaced(services, tx, input))
        await changeState(services, tx, job.id, certificate, 'superseded', 'installed');
      await storeServerCertificate(services, tx, input, input.replacedIds[0]);
    });
  },
});

const findReplaced = async (
  { certificates }: Services,
  tx: Transaction,
  { replacedIds }: Input,
): Promise<Certificate[]> => {
  const found = await Promise.all(replacedIds.map((id) => certificates.find(tx, EVERYTHING, id)));
  return found.filter((certificate) => certificate !== null);
};

const changeState = async (
  { certificates, audit }: Services,
  tx: Transaction,
  jobId: string,
  certificate: Certificate,
  from: CertificateState,
  to: 'installed' | 'superseded',
): Promise<void> => {
  if (certificate.state !== from) return;
  await certificates.change(tx, certificate.id, { state: to });
  await audit.record(tx, theJob(jobId), certificate.customerId, lifeEvent(to, certificate));
};

const storeServerCertificate = async (
  { certificates, arbiters }: Services,
  tx: Transaction,
  { instanceId }: Input,
  serverCertificateId: string | undefined,
): Promise<void> => {
  const instance = instanceId === null ? null : await arbiters.findInstance(tx, instanceId);
  if (!instance || serverCertificateId === undefined) return;
  const certificate = await certificates.find(tx, EVERYTHING, serverCertificateId);
  await arbiters.updateInstance(tx, {
    ...instance,
    serverCertificateId,
    caId: certificate?.caId ?? instance.caId,
  });
};

import { AuditStore } from '../../../audit/audit.store.ts';
import type { CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

interface Revoked {
  readonly certificateId: string;
  /** The previous state, for the undo. */
  readonly before: CertificateState;
}

const USES = { database: Database, certificates: CertificatesStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records that the arbiter refuses the certificate. */
export const recordRevocation = jobStep({
  name: 'record-revocation',
  title: 'Record the revocation',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do({ job, input }: StepWork<Revoked>, services): Promise<void> {
    await storeState(services, input, 'revoked', job.id);
  },

  /** The undo of `publish-revocations` takes the certificate off the list. */
  async undo({ job, input }: StepWork<Revoked>, services): Promise<void> {
    await storeState(services, input, input.before, job.id);
  },
});

const storeState = async (
  { database, certificates, audit }: Services,
  { certificateId }: Revoked,
  state: CertificateState,
  jobId: string,
): Promise<void> => {
  await database.write(async (tx) => {
    const certificate = await certificates.find(tx, EVERYTHING, certificateId);
    if (!certificate || certificate.state === state) return;
    await certificates.change(tx, certificateId, { state });
    if (state !== 'revoked') return;
    await audit.record(tx, theJob(jobId), certificate.customerId, lifeEvent('revoked', certificate));
  });
};

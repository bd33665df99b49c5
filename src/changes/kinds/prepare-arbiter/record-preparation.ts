import { AuditStore } from '../../../audit/audit.store.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';

interface Input {
  readonly instanceId: string;
  /** The certificate that a promoted standby already had. */
  readonly keptCertificateId?: string | null;
  /** The certificate on the lost host, if the instance was prepared before. */
  readonly replacedId?: string | null;
}

const USES = { database: Database, arbiters: ArbitersStore, certificates: CertificatesStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records that the instance is ready. From now on clusters can be onboarded to it, and its view of the votes is monitored. */
export const recordPreparation = jobStep({
  name: 'record-preparation',
  title: 'Record the qnetd',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do({ job, input }: StepWork<Input>, services): Promise<void> {
    const { database, arbiters, certificates, audit } = services;
    await database.write(async (tx) => {
      const instance = await arbiters.findInstance(tx, input.instanceId);
      const certificate = await certificateOf(services, tx, job.id, input);
      if (!instance || !certificate || certificate.state === 'installed') return;
      const { arbiterId } = instance;
      await certificates.change(tx, certificate.id, { state: 'installed', arbiterId, nodeId: arbiterId });
      await setReplaced(services, tx, job.id, input, 'installed', 'superseded');
      await arbiters.updateInstance(tx, {
        ...instance,
        state: 'prepared',
        firewalled: instance.state === 'prepared' && instance.firewalled,
        caId: certificate.caId,
        serverCertificateId: certificate.id,
      });
      await audit.record(tx, theJob(job.id), null, lifeEvent('installed', certificate));
      await audit.record(tx, theJob(job.id), null, {
        kind: 'instance.prepared',
        data: {
          instanceId: instance.id,
          arbiterId: instance.arbiterId,
          port: instance.port,
          serverCertificateId: certificate.id,
        },
      });
    });
  },

  async undo({ job, input }: StepWork<Input>, services): Promise<void> {
    const { database, arbiters, certificates, audit } = services;
    await database.write(async (tx) => {
      const instance = await arbiters.findInstance(tx, input.instanceId);
      if (instance?.state !== 'prepared') return;
      if (input.replacedId) {
        if (input.keptCertificateId) await certificates.change(tx, input.keptCertificateId, { state: 'issued' });
        await setReplaced(services, tx, job.id, input, 'superseded', 'installed');
        return arbiters.updateInstance(tx, { ...instance, serverCertificateId: input.replacedId });
      }
      await arbiters.updateInstance(tx, { ...instance, state: 'unprepared', serverCertificateId: null });
      await audit.record(tx, theJob(job.id), null, {
        kind: 'instance.unprepared',
        data: { instanceId: instance.id, arbiterId: instance.arbiterId },
      });
    });
  },
});

const certificateOf = async (
  { certificates }: Services,
  tx: Transaction,
  jobId: string,
  { keptCertificateId }: Input,
) => {
  if (keptCertificateId) return certificates.find(tx, EVERYTHING, keptCertificateId);
  return (await certificates.allOfJob(tx, EVERYTHING, jobId))[0];
};

const setReplaced = async (
  { certificates, audit }: Services,
  tx: Transaction,
  jobId: string,
  { replacedId }: Input,
  from: Use,
  to: Use,
): Promise<void> => {
  const replaced = replacedId ? await certificates.find(tx, EVERYTHING, replacedId) : null;
  if (replaced?.state !== from) return;
  await certificates.change(tx, replaced.id, { state: to });
  await audit.record(tx, theJob(jobId), null, lifeEvent(to, replaced));
};

type Use = 'installed' | 'superseded';

import { lifeEvent } from '../../../certificates/life-event.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { moveServerCertificate, recordStep } from '../../steps/record-step.ts';

interface Input {
  readonly instanceId: string;
  /** The certificate that a promoted standby already had. */
  readonly keptCertificateId?: string | null;
  /** The certificate on the lost host, if the instance was prepared before. */
  readonly replacedId?: string | null;
}

/** Records that the instance is ready. From now on clusters can be onboarded to it, and its view of the votes is monitored. */
export const recordPreparation = recordStep<Input>({
  name: 'record-preparation',
  title: 'Record the qnetd',

  async do({ job, input }, records) {
    const { tx, arbiters, certificates, audit } = records;
    const instance = await arbiters.findInstance(tx, input.instanceId);
    const certificate = input.keptCertificateId
      ? await certificates.find(tx, EVERYTHING, input.keptCertificateId)
      : (await certificates.allOfJob(tx, EVERYTHING, job.id))[0];
    if (!instance || !certificate || certificate.state === 'installed') return;
    const { id: instanceId, arbiterId, port } = instance;
    await certificates.change(tx, certificate.id, { state: 'installed', arbiterId, nodeId: arbiterId });
    await moveServerCertificate(records, input.replacedId, 'superseded');
    await arbiters.updateInstance(tx, {
      ...instance,
      state: 'prepared',
      firewalled: instance.state === 'prepared' && instance.firewalled,
      caId: certificate.caId,
      serverCertificateId: certificate.id,
    });
    await audit(null, lifeEvent('installed', certificate));
    await audit(null, {
      kind: 'instance.prepared',
      data: { instanceId, arbiterId, port, serverCertificateId: certificate.id },
    });
  },

  async undo({ input }, records) {
    const { tx, arbiters, certificates, audit } = records;
    const instance = await arbiters.findInstance(tx, input.instanceId);
    if (instance?.state !== 'prepared') return;
    if (input.replacedId) {
      if (input.keptCertificateId) await certificates.change(tx, input.keptCertificateId, { state: 'issued' });
      await moveServerCertificate(records, input.replacedId, 'installed');
      return arbiters.updateInstance(tx, { ...instance, serverCertificateId: input.replacedId });
    }
    await arbiters.updateInstance(tx, { ...instance, state: 'unprepared', serverCertificateId: null });
    await audit(null, {
      kind: 'instance.unprepared',
      data: { instanceId: instance.id, arbiterId: instance.arbiterId },
    });
  },
});

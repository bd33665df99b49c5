import type { Certificate, CertificateState } from '../../../certificates/certificate.entity.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { recordStep, type Records } from '../record-step.ts';

interface Input {
  /** The certificates that were replaced. */
  readonly replacedIds: readonly string[];
  /** The instance whose server certificate was replaced; null for a cluster. */
  readonly instanceId: string | null;
}

/** Records which certificates are in use now, and which no longer are. */
export const recordRotation = recordStep<Input>({
  name: 'record-rotation',
  title: 'Record the new certificates',

  async do({ job, input }, records) {
    const made = await records.certificates.allOfJob(records.tx, EVERYTHING, job.id);
    await changeStates(records, made, 'issued', 'installed');
    // A certificate that was revoked in the meantime stays revoked.
    await changeStates(records, await findReplaced(records, input), 'installed', 'superseded');
    await storeServerCertificate(records, input, made[0]?.id);
  },

  /** The new certificates become `issued` again, so that the undo of `issue-certificate` discards them. */
  async undo({ job, input }, records) {
    const { tx, certificates } = records;
    for (const certificate of await certificates.allOfJob(tx, EVERYTHING, job.id))
      if (certificate.state === 'installed') await certificates.change(tx, certificate.id, { state: 'issued' });
    await changeStates(records, await findReplaced(records, input), 'superseded', 'installed');
    await storeServerCertificate(records, input, input.replacedIds[0]);
  },
});

const findReplaced = async ({ tx, certificates }: Records, { replacedIds }: Input): Promise<Certificate[]> => {
  const found = await Promise.all(replacedIds.map((id) => certificates.find(tx, EVERYTHING, id)));
  return found.filter((certificate) => certificate !== null);
};

const changeStates = async (
  { tx, certificates, audit }: Records,
  all: readonly Certificate[],
  from: CertificateState,
  to: 'installed' | 'superseded',
): Promise<void> => {
  for (const certificate of all.filter(({ state }) => state === from)) {
    await certificates.change(tx, certificate.id, { state: to });
    await audit(certificate.customerId, lifeEvent(to, certificate));
  }
};

const storeServerCertificate = async (
  { tx, certificates, arbiters }: Records,
  { instanceId }: Input,
  serverCertificateId: string | undefined,
): Promise<void> => {
  const instance = instanceId === null ? null : await arbiters.findInstance(tx, instanceId);
  if (!instance || serverCertificateId === undefined) return;
  const certificate = await certificates.find(tx, EVERYTHING, serverCertificateId);
  await arbiters.updateInstance(tx, { ...instance, serverCertificateId, caId: certificate?.caId ?? instance.caId });
};

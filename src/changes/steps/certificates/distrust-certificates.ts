import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep } from '../../engine/declare-step.ts';
import type { HostStepWork } from '../../engine/step.ts';
import { revokedNickname } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

interface Input {
  readonly certificates: readonly { readonly id: string; readonly serial: string }[];
}

export const distrustCertificates = (subject: string, hostId: string, certificates: Input['certificates']) => {
  const input: Input = { certificates: certificates.map(({ id, serial }) => ({ id, serial })) };
  return distrustCertificatesStep(subject, hostId, input);
};

/** Makes qnetd refuse certificates from the next handshake on. Its other clusters are not affected. */
const distrustCertificatesStep = hostStep({
  name: 'distrust-certificates',
  title: 'Make qnetd refuse the old certificates',
  undoTitle: 'Make it accept them again',
  uses: { certificates: IssueCertificate },

  async do({ host, input, qnetd }: HostStepWork<Input>, { certificates }): Promise<void> {
    for (const certificate of input.certificates) {
      const { pem } = await certificates.issued(certificate.id);
      await host().change(SCRIPTS.distrustCertificate, {
        args: [qnetd.database, revokedNickname(certificate.serial), qnetd.key],
        payload: { PAYLOAD_CERTIFICATE: pem },
      });
    }
  },

  async undo({ host, input, qnetd }: HostStepWork<Input>): Promise<void> {
    for (const certificate of input.certificates)
      await host().change(SCRIPTS.trustCertificate, { args: [qnetd.database, revokedNickname(certificate.serial)] });
  },
});

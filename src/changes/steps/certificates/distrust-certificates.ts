import { Injectable } from '@nestjs/common';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { revokedNickname } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly certificates: readonly { readonly id: string; readonly serial: string }[];
}

export const distrustCertificates = (subject: string, hostId: string, certificates: Input['certificates']) => {
  const input: Input = { certificates: certificates.map(({ id, serial }) => ({ id, serial })) };
  return planned('distrust-certificates', subject, hostId, input);
};

/** Makes qnetd refuse certificates from the next handshake on. Its other clusters are not affected. */
@Injectable()
export class DistrustCertificates implements Step<Input> {
  readonly name = 'distrust-certificates';

  constructor(private readonly certificates: IssueCertificate) {}

  async do({ host, input, qnetd }: StepWork<Input>): Promise<void> {
    for (const certificate of input.certificates) {
      const { pem } = await this.certificates.issued(certificate.id);
      await host().change(SCRIPTS.distrustCertificate, {
        args: [qnetd.database, revokedNickname(certificate.serial), qnetd.key],
        payload: { PAYLOAD_CERTIFICATE: pem },
      });
    }
  }

  async undo({ host, input, qnetd }: StepWork<Input>): Promise<void> {
    for (const certificate of input.certificates)
      await host().change(SCRIPTS.trustCertificate, { args: [qnetd.database, revokedNickname(certificate.serial)] });
  }
}

import { Injectable } from '@nestjs/common';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import type { Issued } from '../../steps/certificates/host-certificate.ts';

interface Input {
  /** The new database, and the live one. */
  readonly stage: string;
  readonly live: string;
  readonly nickname: string;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

export const adoptCertificate = (subject: string, hostId: string, input: Input) =>
  planned('adopt-certificate', subject, hostId, input);

/**
 * Puts one node's new certificate and key into its live NSS database, after saving a copy. The device reads them only when it next
 * connects, so this alone costs no vote. But it may reconnect at any moment, so the gates are checked.
 */
@Injectable()
export class AdoptCertificate implements Step<Input> {
  readonly name = 'adopt-certificate';

  constructor(private readonly certificates: IssueCertificate) {}

  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return direction === 'do';
  }

  async do({ host, hostId, input, outputOf }: StepWork<Input>): Promise<void> {
    const { certificateId } = outputOf('issue-certificate', hostId) as Issued;
    const { sha256 } = await this.certificates.issued(certificateId);
    const { stage, live, votes, nickname } = input;
    await host().change(SCRIPTS.adoptCertificate, { args: [stage, live, String(votes), nickname, sha256] });
  }

  /** Restores the live database byte for byte. The next time the device connects, it uses the old certificate. */
  async undo({ host, input: { stage, live } }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.giveBackDatabase, { args: [stage, live] });
  }
}

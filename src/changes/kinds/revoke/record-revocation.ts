import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly certificateId: string;
  /** The previous state, for the undo. */
  readonly before: CertificateState;
}

export const recordRevocation = (subject: string, input: Input) => planned('record-revocation', subject, null, input);

/** Records that the arbiter refuses the certificate. */
@Injectable()
export class RecordRevocation implements Step<Input> {
  readonly name = 'record-revocation';

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
  ) {}

  async do({ job, input }: StepWork<Input>): Promise<void> {
    await this.turn(input, 'revoked', job.id);
  }

  /** The undo of `publish-revocations` takes the certificate off the list. */
  async undo({ job, input }: StepWork<Input>): Promise<void> {
    await this.turn(input, input.before, job.id);
  }

  private async turn({ certificateId }: Input, state: CertificateState, jobId: string): Promise<void> {
    await this.database.write(async (tx) => {
      const certificate = await this.certificates.find(tx, EVERYTHING, certificateId);
      if (!certificate || certificate.state === state) return;
      await this.certificates.change(tx, certificateId, { state });
      if (state !== 'revoked') return;
      await this.audit.record(tx, theJob(jobId), certificate.customerId, lifeEvent('revoked', certificate));
    });
  }
}

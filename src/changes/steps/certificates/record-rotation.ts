import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { Certificate, CertificateState } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  /** The certificates that were replaced. */
  readonly replacedIds: readonly string[];
  /** The instance whose server certificate was replaced; null for a cluster. */
  readonly instanceId: string | null;
}

export const recordRotation = (subject: string, input: Input) => planned('record-rotation', subject, null, input);

/** Records which certificates are in use now, and which no longer are. */
@Injectable()
export class RecordRotation implements Step<Input> {
  readonly name = 'record-rotation';

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  async do({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const made = await this.certificates.allOfJob(tx, EVERYTHING, job.id);
      for (const certificate of made) await this.turn(tx, job.id, certificate, 'issued', 'installed');
      // A certificate that was revoked in the meantime stays revoked.
      for (const certificate of await this.replaced(tx, input))
        await this.turn(tx, job.id, certificate, 'installed', 'superseded');
      await this.point(tx, input, made[0]?.id);
    });
  }

  /** The new certificates become `issued` again, so that the undo of `issue-certificate` discards them. */
  async undo({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      for (const certificate of await this.certificates.allOfJob(tx, EVERYTHING, job.id))
        if (certificate.state === 'installed') await this.certificates.change(tx, certificate.id, { state: 'issued' });
      for (const certificate of await this.replaced(tx, input))
        await this.turn(tx, job.id, certificate, 'superseded', 'installed');
      await this.point(tx, input, input.replacedIds[0]);
    });
  }

  private async replaced(tx: Transaction, { replacedIds }: Input): Promise<Certificate[]> {
    const found = await Promise.all(replacedIds.map((id) => this.certificates.find(tx, EVERYTHING, id)));
    return found.filter((certificate) => certificate !== null);
  }

  private async turn(
    tx: Transaction,
    jobId: string,
    certificate: Certificate,
    from: CertificateState,
    to: 'installed' | 'superseded',
  ): Promise<void> {
    if (certificate.state !== from) return;
    await this.certificates.change(tx, certificate.id, { state: to });
    await this.audit.record(tx, theJob(jobId), certificate.customerId, lifeEvent(to, certificate));
  }

  private async point(tx: Transaction, { instanceId }: Input, serverCertificateId: string | undefined): Promise<void> {
    const instance = instanceId === null ? null : await this.arbiters.findInstance(tx, instanceId);
    if (!instance || serverCertificateId === undefined) return;
    const certificate = await this.certificates.find(tx, EVERYTHING, serverCertificateId);
    await this.arbiters.updateInstance(tx, {
      ...instance,
      serverCertificateId,
      caId: certificate?.caId ?? instance.caId,
    });
  }
}

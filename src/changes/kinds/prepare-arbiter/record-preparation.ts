import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { AuditStore } from '../../../audit/audit.store.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly instanceId: string;
  /** The certificate that a promoted standby already had. */
  readonly keptCertificateId?: string | null;
  /** The certificate on the lost host, if the instance was prepared before. */
  readonly replacedId?: string | null;
}

export const recordPreparation = (subject: string, input: Input) => planned('record-preparation', subject, null, input);

/** Records that the instance is ready. From now on clusters can be onboarded to it, and its view of the votes is monitored. */
@Injectable()
export class RecordPreparation implements Step<Input> {
  readonly name = 'record-preparation';

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
  ) {}

  async do({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const instance = await this.arbiters.findInstance(tx, input.instanceId);
      const certificate = await this.certificateOf(tx, job.id, input);
      if (!instance || !certificate || certificate.state === 'installed') return;
      const { arbiterId } = instance;
      await this.certificates.change(tx, certificate.id, { state: 'installed', arbiterId, nodeId: arbiterId });
      await this.turnReplaced(tx, job.id, input, 'installed', 'superseded');
      await this.arbiters.updateInstance(tx, {
        ...instance,
        state: 'prepared',
        firewalled: instance.state === 'prepared' && instance.firewalled,
        caId: certificate.caId,
        serverCertificateId: certificate.id,
      });
      await this.audit.record(tx, theJob(job.id), null, lifeEvent('installed', certificate));
      await this.audit.record(tx, theJob(job.id), null, {
        kind: 'instance.prepared',
        data: {
          instanceId: instance.id,
          arbiterId: instance.arbiterId,
          port: instance.port,
          serverCertificateId: certificate.id,
        },
      });
    });
  }

  async undo({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const instance = await this.arbiters.findInstance(tx, input.instanceId);
      if (instance?.state !== 'prepared') return;
      if (input.replacedId) {
        if (input.keptCertificateId) await this.certificates.change(tx, input.keptCertificateId, { state: 'issued' });
        await this.turnReplaced(tx, job.id, input, 'superseded', 'installed');
        return this.arbiters.updateInstance(tx, { ...instance, serverCertificateId: input.replacedId });
      }
      await this.arbiters.updateInstance(tx, { ...instance, state: 'unprepared', serverCertificateId: null });
      await this.audit.record(tx, theJob(job.id), null, {
        kind: 'instance.unprepared',
        data: { instanceId: instance.id, arbiterId: instance.arbiterId },
      });
    });
  }

  private async certificateOf(tx: Transaction, jobId: string, { keptCertificateId }: Input) {
    if (keptCertificateId) return this.certificates.find(tx, EVERYTHING, keptCertificateId);
    return (await this.certificates.allOfJob(tx, EVERYTHING, jobId))[0];
  }

  private async turnReplaced(tx: Transaction, jobId: string, { replacedId }: Input, from: Use, to: Use): Promise<void> {
    const replaced = await this.certificates.find(tx, EVERYTHING, replacedId ?? '');
    if (replaced?.state !== from) return;
    await this.certificates.change(tx, replaced.id, { state: to });
    await this.audit.record(tx, theJob(jobId), null, lifeEvent(to, replaced));
  }
}

type Use = 'installed' | 'superseded';

import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { planned, type PassedOn, type Step, type StepWork } from '../../engine/step.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { startInstance, type RunInput } from '../../steps/qnetd/run-qnetd.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

type Nothing = Readonly<Record<string, never>>;

interface Input {
  readonly instanceId: string;
}

/** See `startQnetd`: when the last instance stops, Debian's own service runs again. */
type StopInput = Pick<RunInput, 'quietStock' | 'address'>;

export const stopInstance = (subject: string, hostId: string, input: StopInput) =>
  planned('stop-instance', subject, hostId, input);

/** Stops a customer's own qnetd, now and at boot. The script refuses while clients are connected. */
@Injectable()
export class StopInstance implements Step<StopInput> {
  readonly name = 'stop-instance';

  async do({ host, qnetd }: StepWork<StopInput>): Promise<void> {
    await host().change(SCRIPTS.stopInstance, { args: [qnetd.key] });
  }

  async undo({ host, qnetd, input }: StepWork<StopInput>): Promise<void> {
    await startInstance(host(), qnetd, input);
  }
}

export const recordRetirement = (subject: string, input: Input) => planned('record-retirement', subject, null, input);

/** Records that the instance is out of service. It is no longer monitored, and its certificate is not renewed. */
@Injectable()
export class RecordRetirement implements Step<Input> {
  readonly name = 'record-retirement';

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
  ) {}

  async do(work: StepWork<Input>): Promise<void> {
    await this.turn(work, 'unprepared');
  }

  undo(work: StepWork<Input>): Promise<void> {
    return this.turn(work, 'prepared');
  }

  private async turn({ job, input }: StepWork<Input>, state: 'prepared' | 'unprepared'): Promise<void> {
    await this.database.write(async (tx) => {
      const instance = await this.arbiters.findInstance(tx, input.instanceId);
      if (!instance || instance.state === state) return;
      await this.arbiters.updateInstance(tx, { ...instance, state });
      const { id: instanceId, arbiterId, port, serverCertificateId } = instance;
      await this.audit.record(
        tx,
        theJob(job.id),
        instance.customerId,
        state === 'unprepared'
          ? { kind: 'instance.unprepared', data: { instanceId, arbiterId } }
          : {
              kind: 'instance.prepared',
              data: { instanceId, arbiterId, port, serverCertificateId: serverCertificateId ?? '' },
            },
      );
      const certificate = await this.certificates.find(tx, EVERYTHING, serverCertificateId ?? '');
      const [from, to] =
        state === 'prepared' ? (['superseded', 'installed'] as const) : (['installed', 'superseded'] as const);
      if (certificate?.state !== from) return;
      await this.certificates.change(tx, certificate.id, { state: to });
      await this.audit.record(tx, theJob(job.id), null, lifeEvent(to, certificate));
    });
  }
}

export const deleteInstance = (subject: string, hostId: string) => ({
  ...planned<Nothing>('delete-instance', subject, hostId, {}),
  lasting: true,
});

/** Deletes the files of the instance on the arbiter, including its key. */
@Injectable()
export class DeleteInstance implements Step<Nothing, PassedOn> {
  readonly name = 'delete-instance';
  readonly undo = null;

  async do({ host, subject, qnetd }: StepWork<Nothing, PassedOn>): Promise<PassedOn> {
    const deletion = () => host().change(SCRIPTS.deleteInstance, { args: [qnetd.key] });
    return deleteForGood(deletion, (cause) => kept(subject, qnetd.database, cause));
  }
}

const kept = (subject: string, database: string, cause: Finding): Finding =>
  warning('instance_kept', subject, { database, cause: cause.code, detail: cause.message });

import { AuditStore } from '../../../audit/audit.store.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import {
  hostStep,
  jobStep,
  type HostStepWork,
  type PassedOn,
  type ServicesOf,
  type StepWork,
} from '../../engine/step.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { startInstance, type RunInput } from '../../steps/qnetd/run-qnetd.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly instanceId: string;
}

/** See `startQnetd`: when the last instance stops, Debian's own service runs again. */
type StopInput = Pick<RunInput, 'quietStock' | 'address'> & { readonly wasStopped: boolean };

/** Stops a customer's own qnetd, now and at boot. The script refuses while clients are connected. */
export const stopInstance = hostStep({
  name: 'stop-instance',
  title: 'Stop qnetd',
  undoTitle: 'Start it again, if it was running',

  async do({ host, qnetd }: HostStepWork<StopInput>): Promise<void> {
    await host().change(SCRIPTS.stopInstance, { args: [qnetd.key] });
  },

  async undo({ host, qnetd, input }: HostStepWork<StopInput>): Promise<void> {
    await startInstance(host(), qnetd, input, input.wasStopped);
  },
});

const USES = { database: Database, arbiters: ArbitersStore, certificates: CertificatesStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records that the instance is out of service. It is no longer monitored, and its certificate is not renewed. */
export const recordRetirement = jobStep({
  name: 'record-retirement',
  title: 'Record the retirement',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do(work: StepWork<Input>, services): Promise<void> {
    await storeState(services, work, 'unprepared');
  },

  undo(work: StepWork<Input>, services): Promise<void> {
    return storeState(services, work, 'prepared');
  },
});

const storeState = async (
  { database, arbiters, certificates, audit }: Services,
  { job, input }: StepWork<Input>,
  state: 'prepared' | 'unprepared',
): Promise<void> => {
  await database.write(async (tx) => {
    const instance = await arbiters.findInstance(tx, input.instanceId);
    if (!instance || instance.state === state) return;
    await arbiters.updateInstance(tx, { ...instance, state });
    const { id: instanceId, arbiterId, port, serverCertificateId } = instance;
    await audit.record(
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
    if (serverCertificateId === null) return;
    const certificate = await certificates.find(tx, EVERYTHING, serverCertificateId);
    const from = state === 'prepared' ? 'superseded' : 'installed';
    const to = state === 'prepared' ? 'installed' : 'superseded';
    if (certificate?.state !== from) return;
    await certificates.change(tx, certificate.id, { state: to });
    await audit.record(tx, theJob(job.id), null, lifeEvent(to, certificate));
  });
};

/** Deletes the files of the instance on the arbiter, including its key. */
export const deleteInstance = hostStep({
  name: 'delete-instance',
  title: 'Delete the files of the qnetd',
  lasting: true,

  async do({ host, subject, qnetd }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    const deletion = () => host().change(SCRIPTS.deleteInstance, { args: [qnetd.key] });
    return deleteForGood(deletion, (cause) => kept(subject, qnetd.database, cause));
  },

  undo: null,
});

const kept = (subject: string, database: string, cause: Finding): Finding =>
  warning('instance_kept', subject, { database, cause: cause.code, detail: cause.message });

import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import type { AuditEvent } from '../../audit/rules/event.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { Clock } from '../../kernel/time.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Job } from '../engine/records/job.entity.ts';
import { jobStep, type ServicesOf, type StepWork } from '../engine/step.ts';
import { lifeEvent } from '../../certificates/life-event.ts';
import { theJob } from '../../kernel/actor.ts';

/** What a step needs to change the records. */
export const RECORDS = {
  database: Database,
  arbiters: ArbitersStore,
  clusters: ClustersStore,
  certificates: CertificatesStore,
  audit: AuditStore,
  clock: Clock,
};

/** The records within one transaction of a job. */
export interface Records extends Omit<ServicesOf<typeof RECORDS>, 'database' | 'audit'> {
  readonly tx: Transaction;
  /** Adds to the audit log, with the job as the actor. */
  readonly audit: (customerId: string | null, event: AuditEvent) => Promise<void>;
}

export const writeRecords = (
  { database, audit, ...stores }: ServicesOf<typeof RECORDS>,
  job: Job,
  write: (records: Records) => Promise<void>,
): Promise<void> =>
  database.write((tx) =>
    write({ ...stores, tx, audit: (customerId, event) => audit.record(tx, theJob(job.id), customerId, event) }),
  );

type Recording<Input> = (work: StepWork<Input>, records: Records) => Promise<void>;

/** Declares a step that changes only the records, in one transaction. So does its undo. */
export const recordStep = <Input extends object>(step: {
  readonly name: string;
  readonly title: string;
  readonly do: Recording<Input>;
  readonly undo: Recording<Input>;
}) =>
  jobStep({
    ...step,
    undoTitle: 'Restore the previous record',
    needsNoWindow: true,
    uses: RECORDS,
    do: (work: StepWork<Input>, services) => writeRecords(services, work.job, (records) => step.do(work, records)),
    undo: (work: StepWork<Input>, services) => writeRecords(services, work.job, (records) => step.undo(work, records)),
  });

/** Takes the certificate of a qnetd out of use, or back into use. One in any other state stays as it is. */
export const moveServerCertificate = async (
  { tx, certificates, audit }: Records,
  id: string | null | undefined,
  to: 'installed' | 'superseded',
): Promise<void> => {
  const certificate = id ? await certificates.find(tx, EVERYTHING, id) : null;
  if (certificate?.state !== (to === 'installed' ? 'superseded' : 'installed')) return;
  await certificates.change(tx, certificate.id, { state: to });
  await audit(null, lifeEvent(to, certificate));
};

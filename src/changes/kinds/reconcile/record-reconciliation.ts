import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { AuditEvent } from '../../../audit/rules/event.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { recordBrought } from '../../steps/install-packages.ts';

type DeviceRecord = Pick<Cluster, 'device' | 'setAside'>;

interface Input {
  readonly before: DeviceRecord;
  readonly after: DeviceRecord;
  /** The certificates that no node uses any more. Their keys may be anywhere, for example on a replaced disk. */
  readonly revokedIds: readonly string[];
}

export const recordReconciliation = (subject: string, input: Input) =>
  planned('record-reconciliation', subject, null, input);

/** Records the device that an onboarded cluster has now, and the certificates that it has lost. */
@Injectable()
export class RecordReconciliation implements Step<Input> {
  readonly name = 'record-reconciliation';

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async do(work: StepWork<Input>): Promise<void> {
    await this.turn(work, work.input.after, 'revoked');
  }

  async undo(work: StepWork<Input>): Promise<void> {
    await this.turn(work, work.input.before, 'installed');
  }

  private turn(
    { job, input, outputOf }: StepWork<Input>,
    to: DeviceRecord,
    state: 'revoked' | 'installed',
  ): Promise<void> {
    return this.database.write(async (tx) => {
      const now = this.clock.now();
      const record = (event: AuditEvent): Promise<void> => this.audit.record(tx, theJob(job.id), job.customerId, event);
      for (const id of input.revokedIds) {
        const certificate = await this.certificates.find(tx, EVERYTHING, id);
        if (!certificate || certificate.state === state) continue;
        await this.certificates.change(tx, id, { state, revokedAt: state === 'revoked' ? now : null });
        await record(lifeEvent(state, certificate));
      }
      const cluster = await this.clusters.find(tx, EVERYTHING, job.clusterId ?? '');
      if (!cluster) return;
      await recordBrought(tx, this.clusters, cluster.nodes, outputOf);
      const { id: clusterId, name, device, setAside, version } = cluster;
      if (isDeepStrictEqual({ device, setAside }, to)) return;
      await this.clusters.update(tx, { ...cluster, ...to, version: version + 1, updatedAt: now }, version);
      await record({ kind: 'cluster.reconciled', data: { clusterId, name, algorithm: to.device?.algorithm ?? '' } });
    });
  }
}

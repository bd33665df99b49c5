import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import type { SetAside } from '../../../corosync/conf/edit.ts';
import type { Leftovers } from '../../../inventory/clusters/rules/leftovers.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { KeepStates } from '../../../votes/keep-states.ts';
import { WatchRegistered } from '../../../votes/watch-registered.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { NO_DEVICE, recordDevice } from '../../steps/device/record-device.ts';

interface Input {
  readonly clusterId: string;
  /** The previous record of the device, for the undo. */
  readonly device: Device;
  readonly setAside: SetAside | null;
  readonly certificateIds: readonly string[];
  /** The certificates of jobs that were given up. Missing in old jobs. */
  readonly unrecordedIds?: readonly string[];
  /** What still has to be removed from each node. `clear-leftovers` removes it from those that are online. */
  readonly nodes: readonly { readonly id: string; readonly leftovers: Leftovers }[];
  /** The nodes that are online. Missing in old jobs. */
  readonly presentIds?: readonly string[];
}

export const recordOffboarding = (subject: string, input: Input) => planned('record-offboarding', subject, null, input);

/** Records that the cluster has no device any more. Its votes are no longer monitored, and its certificates are revoked. */
@Injectable()
export class RecordOffboarding implements Step<Input> {
  readonly name = 'record-offboarding';

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly votes: KeepStates,
    private readonly registered: WatchRegistered,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async do({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const changed = await recordDevice(tx, this.clusters, input.clusterId, NO_DEVICE, this.clock.now());
      if (!changed) return;
      for (const { id, leftovers } of input.nodes) await this.clusters.updateNodeCleanup(tx, id, { leftovers });
      const ids = [...input.certificateIds, ...(input.unrecordedIds ?? [])];
      await this.turn(tx, ids, job.id, { state: 'revoked', revokedAt: this.clock.now() });
      await this.votes.forget(tx, [input.clusterId]);
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'cluster.offboarded',
        data: { clusterId: changed.id, name: changed.name },
      });
    });
    // Earlier readings no longer count, so its votes would be unknown until the next ones.
    await this.registered.readNow(input.clusterId, input.presentIds ?? []);
  }

  async undo({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const { clusterId, device, setAside } = input;
      const now = this.clock.now();
      const changed = await recordDevice(tx, this.clusters, clusterId, { state: 'onboarded', device, setAside }, now);
      if (!changed) return;
      for (const { id } of input.nodes) await this.clusters.updateNodeCleanup(tx, id, { leftovers: null });
      await this.turn(tx, input.certificateIds, job.id, { state: 'installed', revokedAt: null });
      for (const id of input.unrecordedIds ?? [])
        await this.certificates.change(tx, id, { state: 'issued', revokedAt: null });
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'cluster.device-restored',
        data: { clusterId: changed.id, name: changed.name },
      });
    });
  }

  private async turn(
    tx: Transaction,
    certificateIds: readonly string[],
    jobId: string,
    to: Pick<Certificate, 'revokedAt'> & { readonly state: 'revoked' | 'installed' },
  ): Promise<void> {
    for (const certificateId of certificateIds) {
      const certificate = await this.certificates.find(tx, EVERYTHING, certificateId);
      if (!certificate) continue;
      await this.certificates.change(tx, certificateId, to);
      await this.audit.record(tx, theJob(jobId), certificate.customerId, lifeEvent(to.state, certificate));
    }
  }
}

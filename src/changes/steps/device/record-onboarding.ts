import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import type { SetAside } from '../../../corosync/conf/edit.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { KeepReadings } from '../../../votes/keep-readings.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { NO_DEVICE, recordDevice } from './record-device.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { recordBrought } from '../install-packages.ts';

interface Input {
  readonly clusterId: string;
  readonly device: Device;
  readonly setAside: SetAside;
  /** What was learned about the nodes. */
  readonly nodes: readonly Pick<Node, 'id' | 'nodeId' | 'name' | 'machineId'>[];
}

export const recordOnboarding = (subject: string, input: Input) => planned('record-onboarding', subject, null, input);

/** Records that the cluster has its device. From now on its votes are monitored. */
@Injectable()
export class RecordOnboarding implements Step<Input> {
  readonly name = 'record-onboarding';

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly readings: KeepReadings,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async do({ job, input, outputOf }: StepWork<Input>): Promise<void> {
    const { clusterId, device, setAside } = input;
    await this.database.write(async (tx) => {
      const now = this.clock.now();
      const changed = await recordDevice(tx, this.clusters, clusterId, { state: 'onboarded', device, setAside }, now);
      if (!changed) return;
      for (const node of input.nodes) await this.clusters.updateNode(tx, node);
      await recordBrought(tx, this.clusters, changed.nodes, outputOf);
      for (const certificate of await this.certificates.allOfJob(tx, EVERYTHING, job.id)) {
        await this.certificates.change(tx, certificate.id, { state: 'installed' });
        await this.audit.record(tx, theJob(job.id), certificate.customerId, lifeEvent('installed', certificate));
      }
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'cluster.onboarded',
        data: { clusterId: changed.id, name: changed.name, algorithm: input.device.algorithm },
      });
    });
    // The readings that confirmed the vote become its first state. Otherwise it would be unknown until the next ones.
    await this.readings.rejudge([clusterId]);
  }

  async undo({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      const changed = await recordDevice(tx, this.clusters, input.clusterId, NO_DEVICE, this.clock.now());
      if (!changed) return;
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'cluster.device-removed',
        data: { clusterId: changed.id, name: changed.name },
      });
    });
  }
}

import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { lifeEvent } from '../../certificates/life-event.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../kernel/actor.ts';
import type { SetAside } from '../../corosync/conf/edit.ts';
import type { Device } from '../../votes/rules/arithmetic.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { planned, type Step, type StepWork } from '../step.ts';
import { NO_DEVICE, recordDevice } from '../steps/record-device.ts';

interface Input {
  readonly clusterId: string;
  readonly device: Device;
  readonly setAside: SetAside;
  /** What was learned about the nodes. */
  readonly nodes: readonly {
    readonly id: string;
    readonly nodeId: number;
    readonly name: string | null;
    readonly machineId: string | null;
  }[];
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
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async do({ job, input, outputOf }: StepWork<Input>): Promise<void> {
    const { clusterId, device, setAside } = input;
    await this.database.write(async (tx) => {
      const now = this.clock.now();
      const changed = await recordDevice(tx, this.clusters, clusterId, { state: 'onboarded', device, setAside }, now);
      if (!changed) return;
      for (const node of input.nodes) {
        await this.clusters.updateNode(tx, node);
        await this.keepBrought(tx, changed.nodes, node.id, outputOf);
      }
      for (const certificate of await this.certificates.allOfJob(tx, EVERYTHING, job.id)) {
        await this.certificates.change(tx, certificate.id, { state: 'installed' });
        await this.audit.record(tx, theJob(job.id), certificate.customerId, lifeEvent('installed', certificate));
      }
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'cluster.onboarded',
        data: { clusterId: changed.id, name: changed.name, algorithm: input.device.algorithm },
      });
    });
  }

  /** The packages that an offboarding may remove: those that this onboarding installed, and those of earlier ones. */
  private async keepBrought(
    tx: Transaction,
    nodes: ClusterWithNodes['nodes'],
    nodeId: string,
    outputOf: StepWork<Input>['outputOf'],
  ): Promise<void> {
    const installed = outputOf('install-packages', nodeId) as { readonly brought: readonly string[] } | null;
    if (!installed) return;
    const before = nodes.find((node) => node.id === nodeId)?.brought ?? [];
    await this.clusters.updateNodeCleanup(tx, nodeId, { brought: [...new Set([...before, ...installed.brought])] });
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

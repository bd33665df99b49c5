import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { ConfigText } from '../../engine/config/config-change.ts';
import type { Job } from '../../engine/records/job.entity.ts';
import { planned, type PassedOn, type Step, type StepWork } from '../../engine/step.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Leftovers } from '../../../inventory/clusters/rules/leftovers.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { theJob } from '../../../kernel/actor.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly clusterId: string;
  readonly leftovers: Leftovers;
  /** The corosync.conf to write and the SHA-256 of the old one that it replaces; null if the node does not have the old one. */
  readonly config: { readonly text: Omit<ConfigText, 'version'>; readonly insteadOf: string } | null;
}

const LOCAL = '/etc/corosync/corosync.conf';
/** apt-get may wait for another apt-get. */
const PURGE_MS = 300_000;

export const clearLeftovers = (subject: string, hostId: string, input: Input) => ({
  ...planned('clear-leftovers', subject, hostId, input),
  lasting: true,
});

/**
 * Removes what an offboarding leaves on a node. If the host refuses something, the step warns, the node keeps its leftovers on record, and
 * another offboard job can remove them.
 */
@Injectable()
export class ClearLeftovers implements Step<Input, PassedOn> {
  readonly name = 'clear-leftovers';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly audit: AuditStore,
  ) {}

  do({ job, host, hostId, subject, input }: StepWork<Input, PassedOn>): Promise<PassedOn> {
    const clearing = async () => {
      await clear(host(), input);
      await this.record(job, hostId ?? '', subject, input);
    };
    return deleteForGood(clearing, (cause) => kept(subject, cause));
  }

  private async record(job: Job, nodeId: string, address: string, { clusterId, leftovers }: Input): Promise<void> {
    await this.database.write(async (tx) => {
      const noPackages = leftovers.packages.length > 0 ? { brought: null } : {};
      await this.clusters.updateNodeCleanup(tx, nodeId, { leftovers: null, ...noPackages });
      await this.audit.record(tx, theJob(job.id), job.customerId, {
        kind: 'node.leftovers-cleared',
        data: { clusterId, nodeId, address },
      });
    });
  }
}

/** corosync.conf is replaced first, so that nothing can start corosync with the old one. Each part does only what is still missing. */
const clear = async (session: HostSession, { leftovers, config }: Input): Promise<void> => {
  if (config)
    await session.change(SCRIPTS.swapConfig, {
      args: [LOCAL, config.insteadOf, config.text.sha256, '0'],
      payload: { PAYLOAD_CONFIG: config.text.base64 },
    });
  if (leftovers.device) {
    // Quorum no longer depends on the device, so a single online vote satisfies the script's check.
    await session.change(SCRIPTS.stopQdevice, { args: ['1'] });
    await session.change(SCRIPTS.releaseQdevice);
  }
  if (leftovers.agent) await session.change(SCRIPTS.removeAgent);
  if (leftovers.database) await session.change(SCRIPTS.deleteDatabase);
  if (leftovers.packages.length > 0)
    await session.change(SCRIPTS.purgePackages, { args: leftovers.packages, timeoutMs: PURGE_MS });
};

const kept = (subject: string, cause: Finding): Finding =>
  warning('leftovers_kept', subject, { cause: cause.code, detail: cause.message });

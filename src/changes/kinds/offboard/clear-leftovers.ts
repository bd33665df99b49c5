import { LOCAL, type ConfigText } from '../../engine/config/config-change.ts';
import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { deleteForGood, runScript } from '../../steps/run-script.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Leftovers } from '../../../inventory/clusters/rules/leftovers.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { warning } from '../../../kernel/finding.ts';
import { RECORDS, writeRecords } from '../../steps/record-step.ts';

interface Input {
  readonly clusterId: string;
  readonly leftovers: Leftovers;
  /** The corosync.conf to write and the SHA-256 of the old one that it replaces; null if the node does not have the old one. */
  readonly config: { readonly text: Omit<ConfigText, 'version'>; readonly insteadOf: string } | null;
}

/** apt-get may wait for another apt-get. */
const PURGE_MS = 300_000;

/**
 * Removes what an offboarding leaves on a node. If the host refuses something, the step warns, the node keeps its leftovers on record, and
 * another offboard job can remove them.
 */
export const clearLeftovers = hostStep({
  name: 'clear-leftovers',
  title: 'Delete what is left of the device',
  lasting: true,
  uses: RECORDS,

  do({ job, host, hostId, subject, input }: HostStepWork<Input, PassedOn>, services): Promise<PassedOn> {
    const clearing = async () => {
      await clear(host(), input);
      await writeRecords(services, job, async ({ tx, clusters, audit }) => {
        const noPackages = input.leftovers.packages.length > 0 ? { brought: null } : {};
        await clusters.updateNodeCleanup(tx, hostId, { leftovers: null, ...noPackages });
        const data = { clusterId: input.clusterId, nodeId: hostId, address: subject };
        await audit(job.customerId, { kind: 'node.leftovers-cleared', data });
      });
    };
    return deleteForGood(clearing, (cause) => warning('leftovers_kept', subject, cause));
  },

  undo: null,
});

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

interface AsideInput {
  /** Where the database is kept until it is deleted or put back. */
  readonly aside: string;
}

/** Moves the NSS database with the node's key out of the way. It is deleted only when nothing can fail any more. */
export const setAsideDatabase = hostStep({
  name: 'set-aside-database',
  title: 'Set the NSS database aside',
  undoTitle: 'Put it back',

  do: runScript<AsideInput>(SCRIPTS.setAsideDatabase, ({ input }) => [input.aside]),

  undo: runScript<AsideInput>(SCRIPTS.putBackDatabase, ({ input }) => [input.aside]),
});

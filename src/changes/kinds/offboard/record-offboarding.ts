import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { lifeEvent } from '../../../certificates/life-event.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { NO_DEVICE, recordDevice } from '../../steps/device/record-device.ts';
import type { SetAside } from '../../../corosync/conf/edit.ts';
import type { Leftovers } from '../../../inventory/clusters/rules/leftovers.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { StoreStates } from '../../../votes/evaluate/store-states.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';
import { WatchRegistered } from '../../../votes/watch/watch-registered.ts';
import { RECORDS, writeRecords, type Records } from '../../steps/record-step.ts';

interface Input {
  readonly clusterId: string;
  /** The previous record of the device, for the undo. */
  readonly device: Device;
  readonly setAside: SetAside | null;
  readonly certificateIds: readonly string[];
  /** The certificates of jobs that were given up. */
  readonly unrecordedIds: readonly string[];
  /** What still has to be removed from each node. `clear-leftovers` removes it from those that are online. */
  readonly nodes: readonly { readonly id: string; readonly leftovers: Leftovers }[];
  /** The nodes that are online. */
  readonly presentIds: readonly string[];
}

/** Records that the cluster has no device any more. Its votes are no longer monitored, and its certificates are revoked. */
export const recordOffboarding = jobStep({
  name: 'record-offboarding',
  title: 'Record the off-boarding',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: { ...RECORDS, votes: StoreStates, registered: WatchRegistered },

  async do({ job, input }: StepWork<Input>, { votes, registered, ...services }): Promise<void> {
    await writeRecords(services, job, async (records) => {
      const { tx, clusters, clock, audit } = records;
      const changed = await recordDevice(tx, clusters, input.clusterId, NO_DEVICE, clock.now());
      if (!changed) return;
      for (const { id, leftovers } of input.nodes) await clusters.updateNodeCleanup(tx, id, { leftovers });
      const ids = [...input.certificateIds, ...input.unrecordedIds];
      await setCertificates(records, ids, { state: 'revoked', revokedAt: clock.now() });
      await votes.forget(tx, [input.clusterId]);
      await audit(job.customerId, { kind: 'cluster.offboarded', data: { clusterId: changed.id, name: changed.name } });
    });
    // Earlier readings no longer count, so its votes would be unknown until the next ones.
    await registered.readNow(input.clusterId, input.presentIds);
  },

  async undo({ job, input }: StepWork<Input>, services): Promise<void> {
    await writeRecords(services, job, async (records) => {
      const { tx, clock, clusters, certificates, audit } = records;
      const { clusterId, device, setAside } = input;
      const now = clock.now();
      const changed = await recordDevice(tx, clusters, clusterId, { state: 'onboarded', device, setAside }, now);
      if (!changed) return;
      for (const { id } of input.nodes) await clusters.updateNodeCleanup(tx, id, { leftovers: null });
      await setCertificates(records, input.certificateIds, { state: 'installed', revokedAt: null });
      for (const id of input.unrecordedIds) await certificates.change(tx, id, { state: 'issued', revokedAt: null });
      await audit(job.customerId, {
        kind: 'cluster.device-restored',
        data: { clusterId: changed.id, name: changed.name },
      });
    });
  },
});

const setCertificates = async (
  { tx, certificates, audit }: Records,
  certificateIds: readonly string[],
  to: Pick<Certificate, 'revokedAt'> & { readonly state: 'revoked' | 'installed' },
): Promise<void> => {
  for (const certificateId of certificateIds) {
    const certificate = await certificates.find(tx, EVERYTHING, certificateId);
    if (!certificate) continue;
    await certificates.change(tx, certificateId, to);
    await audit(certificate.customerId, lifeEvent(to.state, certificate));
  }
};

import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import type { Drain } from '../../../inventory/reboot-locks/rules/known-lock.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { hostStep, jobStep, StepFailure, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { LockWork } from '../../steps/reboot-lock/lock-work.ts';
import { whyHaHasNotLeft, whyNotDrained, whyNotOnline } from '../../steps/reboot-lock/rules/evidence.ts';

export const noteDrain = jobStep({
  name: 'note-drain',
  title: 'Note what has to be brought back',
  needsNoWindow: true,
  uses: { locks: LockWork },
  do: ({ job, input }: StepWork<Drain>, { locks }) => locks.change(job, () => ({ drain: input })),
  undo: null,
});

export const markLock = hostStep({
  name: 'mark-lock',
  title: 'Note the reboot lock on the node',
  needsNoWindow: true,
  uses: { locks: LockWork },
  async do({ job, host, input }: HostStepWork<{ readonly replaces: string | null }>, { locks }): Promise<void> {
    const { id, nodeName } = await locks.require(job);
    await host().change(SCRIPTS.markLock, { args: [id, nodeName, ...(input.replaces ? [input.replaces] : [])] });
  },
  /** The lock is held until `return-node` has ended. */
  undo: null,
});

type MaintenanceWork = HostStepWork<{ readonly node: string; readonly peerIds: readonly string[] }>;

export const beginMaintenance = hostStep({
  name: 'begin-maintenance',
  title: 'Begin HA’s maintenance mode, and wait until its guests have left',
  undoTitle: 'End HA’s maintenance mode',
  uses: { locks: LockWork },

  async do(work: MaintenanceWork, { locks }): Promise<void> {
    // The plan may have waited in the queue.
    await locks.until(work, ({ peers }) => peers.flatMap(whyNotOnline));
    await work.host().change(SCRIPTS.setMaintenance, { args: ['enable', work.input.node] });
    // HA tries for ever. One failure may only have met a replication.
    const firstFailures = new Map<number, string>();
    await locks.until(work, ({ node }) => {
      const stuck = node.ha?.failedMoves.find(({ id, attempt }) => firstFailures.getOrInsert(id, attempt) !== attempt);
      if (stuck) throw new StepFailure(error('node_not_drained', node.name, { reason: 'moves', guestId: stuck.id }));
      return whyHaHasNotLeft(node);
    });
  },

  /** Any node can ask. If none answers, the job must not freeze: `return-node` asks again, and the lock is held until then. */
  async undo({ job, hostId, hostOf, input }: MaintenanceWork, { locks }): Promise<void> {
    // Somebody has cancelled the job during its last step, and the node may already be rebooting.
    if ((await locks.find(job))?.grantedAt) return;
    for (const id of [hostId, ...input.peerIds]) {
      const asked = hostOf(id).change(SCRIPTS.setMaintenance, { args: ['disable', input.node] });
      if (typeof (await asked.catch(hostFailure)) === 'string') return;
    }
  },
});

export const grantLock = jobStep({
  name: 'grant-lock',
  title: 'Check all nodes and the arbiter again, and grant the lock',
  needsNoWindow: true,
  uses: { locks: LockWork },

  async do(work: StepWork<{ readonly findings: readonly Finding[] }>, { locks }): Promise<void> {
    if ((await locks.find(work.job))?.grantedAt) return;
    const { node } = await locks.until(work, whyNotDrained, 'fully');
    // A reboot before the grant is not the one that the release waits for.
    await locks.change(work.job, ({ drain }) => ({
      state: 'granted',
      drain: drain && { ...drain, bootId: node.bootId },
      findings: work.input.findings,
    }));
  },

  undo: null,
});

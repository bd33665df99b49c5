import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { runScript } from '../run-script.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { needsNameServer } from '../../../corosync/facts/support-state.ts';
import { SUPPORT_DIGEST, SUPPORT_FILES } from '../../../corosync/node-support.ts';

interface Input {
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

/** A first connection takes less than a second. If it is lost, the next attempt follows after at most 8 s (measured). */
export const VOTE_S = 40;

/**
 * Starts the device, now and at boot, and waits for its vote. If it already runs, this only checks the vote.
 * @param votes if the node sees fewer, this fails without waiting
 */
export const startDevice = async (host: HostSession, votes?: number): Promise<void> => {
  const args = [VOTE_S, votes ?? []].flat().map(String);
  await host.change(SCRIPTS.startQdevice, { args, timeoutMs: (VOTE_S + 15) * 1000 });
};

/** Waits for the vote of a device that was started. */
export const awaitVote = async (host: HostSession): Promise<void> => {
  await host.change(SCRIPTS.awaitCast, { args: [String(VOTE_S)], timeoutMs: (VOTE_S + 15) * 1000 });
};

/** Stops a device that a hand-over has started. Whether it starts at boot is left to `note-unit`. */
export const stopDeviceAgain = async (host: HostSession, votes: number): Promise<void> => {
  await host.change(SCRIPTS.stopQdevice, { args: [String(votes), 'keep-enabled'] });
};

/** Starts the device on one node and waits until it has cast its vote twice in a row. */
export const startQdevice = hostStep({
  name: 'start-qdevice',
  title: 'Start corosync-qdevice',
  undoTitle: 'Stop it, if the cluster has quorum without it',
  /** Starting a device only adds a vote, which may even restore quorum. Stopping it removes one. */
  touchesQuorum: (direction) => direction === 'undo',

  async do({ host }: HostStepWork<Input>): Promise<void> {
    await startDevice(host());
  },

  undo: runScript<Input>(SCRIPTS.stopQdevice, ({ input }) => [String(input.votes)]),
});

interface HoldInput {
  /** If true, the device cannot cast a vote when it runs again. */
  readonly arbiterGone?: boolean;
  readonly wasStopped?: boolean;
}

/**
 * Comes before the change of corosync.conf that removes the device, and starts the device again in an undo. qdevice can start only when its
 * section is in the file again, so this has to happen after the undo of that change.
 */
export const holdQdevice = hostStep({
  name: 'hold-qdevice',
  title: 'Keep corosync-qdevice from restarting',
  undoTitle: 'Start it again',

  do: runScript(SCRIPTS.holdQdevice),

  /** If the device never stopped, this only checks its vote. */
  async undo({ host, input }: HostStepWork<HoldInput>): Promise<void> {
    await host().change(SCRIPTS.releaseQdevice);
    if (input.wasStopped) return;
    try {
      await startDevice(host());
    } catch (thrown) {
      const isVoteless = thrown instanceof HostRefusal && thrown.finding.code === 'vote_not_cast';
      if (!(input.arbiterGone && isVoteless)) throw thrown;
    }
  },
});

/** Stops the device on one node, now and at boot, once corosync no longer uses it. */
export const stopQdevice = hostStep({
  name: 'stop-qdevice',
  title: 'Stop corosync-qdevice',
  undoTitle: 'Start it again',
  touchesQuorum: (direction) => direction === 'do',

  async do({ host, input }: HostStepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.stopQdevice, { args: [String(input.votes)] });
    await host().change(SCRIPTS.releaseQdevice);
  },

  /** See `hold-qdevice`. */
  undo: null,
});

interface SupportInput {
  /** Whether the node had none of the files. Otherwise an undo leaves the newer ones, which the node needs however the job ends. */
  readonly isFirst: boolean;
}

/** Neither starts nor stops the device, so it cannot cost a vote. */
const installSupport = hostStep({
  name: 'install-support',
  title: 'Install the support files, and start their service as root',
  undoTitle: 'Remove them, if the node had none',

  async do({ host }: HostStepWork<SupportInput>): Promise<void> {
    await host().change(SCRIPTS.installSupport, { payload: SUPPORT_FILES, timeoutMs: 60_000 });
  },

  async undo({ host, input }: HostStepWork<SupportInput>): Promise<void> {
    if (input.isFirst) await host().change(SCRIPTS.removeSupport);
  },
});

export const lacksSupport = ({ facts: { support, device } }: SeenNode): boolean => {
  if (support?.digest !== SUPPORT_DIGEST || !support.isSupervised || !support.canRunAlone) return true;
  return device.kind === 'known' && needsNameServer(support, device.value.net.host);
};

export const supportStage = (nodes: readonly SeenNode[]): Stage =>
  nodes
    .filter(lacksSupport)
    .map(({ address, id, facts }) => installSupport(address, id, { isFirst: facts.support?.digest === null }));

import { Injectable } from '@nestjs/common';
import { type HostSession, HostRefusal } from '../../../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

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

export const startQdevice = (subject: string, hostId: string, input: Input) =>
  planned('start-qdevice', subject, hostId, input);

/** Starts the device on one node and waits until it has cast its vote twice in a row. */
@Injectable()
export class StartQdevice implements Step<Input> {
  readonly name = 'start-qdevice';

  /** Starting a device only adds a vote, which may even restore quorum. Stopping it removes one. */
  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return direction === 'undo';
  }

  async do({ host }: StepWork<Input>): Promise<void> {
    await startDevice(host());
  }

  async undo({ host, input }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.stopQdevice, { args: [String(input.votes)] });
  }
}

interface HoldInput {
  /** If true, the device cannot cast a vote when it runs again. */
  readonly arbiterGone?: boolean;
}

export const holdQdevice = (subject: string, hostId: string, input: HoldInput) =>
  planned('hold-qdevice', subject, hostId, input);

/**
 * Comes before the change of corosync.conf that removes the device, and starts the device again in an undo. qdevice can start only when its
 * section is in the file again, so this has to happen after the undo of that change.
 */
@Injectable()
export class HoldQdevice implements Step<HoldInput> {
  readonly name = 'hold-qdevice';

  async do({ host }: StepWork<HoldInput>): Promise<void> {
    await host().change(SCRIPTS.holdQdevice);
  }

  /** If the device never stopped, this only checks its vote. */
  async undo({ host, input }: StepWork<HoldInput>): Promise<void> {
    await host().change(SCRIPTS.releaseQdevice);
    try {
      await startDevice(host());
    } catch (thrown) {
      const isVoteless = thrown instanceof HostRefusal && thrown.finding.code === 'vote_not_cast';
      if (!(input.arbiterGone && isVoteless)) throw thrown;
    }
  }
}

interface StopInput {
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

export const stopQdevice = (subject: string, hostId: string, input: StopInput) =>
  planned('stop-qdevice', subject, hostId, input);

/** Stops the device on one node, now and at boot, once corosync no longer uses it. */
@Injectable()
export class StopQdevice implements Step<StopInput> {
  readonly name = 'stop-qdevice';
  /** See HoldQdevice. */
  readonly undo = null;

  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return direction === 'do';
  }

  async do({ host, input }: StepWork<StopInput>): Promise<void> {
    await host().change(SCRIPTS.stopQdevice, { args: [String(input.votes)] });
    await host().change(SCRIPTS.releaseQdevice);
  }
}

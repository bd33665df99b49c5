import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { prepareNode, type HandedNode } from './node-orders.ts';
import type { Sides } from './rules/sides.ts';

interface Input {
  readonly node: HandedNode;
  readonly sides: Sides;
  /** Whether an earlier hand-over was not finished here. Its side then outlasts an undo. */
  readonly hadSide: boolean;
}

export const prepareDevice = (input: Input) => planned('prepare-device', input.node.subject, input.node.hostId, input);

/** Installs `umpire-device`. From here on, the device gets its address from the hand-over, and not from corosync.conf. */
@Injectable()
export class PrepareDevice implements Step<Input> {
  readonly name = 'prepare-device';

  do({ host, input: { node, sides } }: StepWork<Input>): Promise<void> {
    return prepareNode(host(), node, sides, sides.previous);
  }

  async undo({ host, input }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.finishDevice, { args: input.hadSide ? ['keep-side'] : [] });
  }
}

export const finishDevice = (input: Input) => planned('finish-device', input.node.subject, input.node.hostId, input);

/** Lets corosync.conf decide the device's address again, now that it has the right one. */
@Injectable()
export class FinishDevice implements Step<Input> {
  readonly name = 'finish-device';

  async do({ host }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.finishDevice);
  }

  /** The file is restored before the devices go back. */
  undo({ host, input: { node, sides } }: StepWork<Input>): Promise<void> {
    return prepareNode(host(), node, sides, sides.next);
  }
}

export const clearHandOver = (subject: string, hostId: string) => planned('clear-hand-over', subject, hostId, {});

/** Removes what an unfinished hand-over has left, after someone took the device out of corosync.conf and all devices have stopped. */
@Injectable()
export class ClearHandOver implements Step<object> {
  readonly name = 'clear-hand-over';
  readonly undo = null;

  async do({ host }: StepWork<object>): Promise<void> {
    await host().change(SCRIPTS.removeDeviceControl);
  }
}

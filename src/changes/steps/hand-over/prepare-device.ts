import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { prepareNode, type HandedNode } from './node-orders.ts';
import type { Sides } from './rules/sides.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { runScript } from '../run-script.ts';

interface Input {
  readonly node: HandedNode;
  readonly sides: Sides;
  /** Whether an earlier hand-over was not finished here. Its side then outlasts an undo. */
  readonly hadSide: boolean;
}

/** Installs `umpire-device`. From here on, the device gets its address from the hand-over, and not from corosync.conf. */
export const prepareDevice = hostStep({
  name: 'prepare-device',
  title: 'Prepare the node for a hand-over',
  undoTitle: 'Let corosync.conf decide where the device connects',

  do: ({ host, input: { node, sides } }: HostStepWork<Input>) => prepareNode(host(), node, sides, sides.previous),

  undo: runScript<Input>(SCRIPTS.finishDevice, ({ input }) => (input.hadSide ? ['keep-side'] : [])),
});

/** Lets corosync.conf decide the device's address again, now that it has the right one. */
export const finishDevice = hostStep({
  name: 'finish-device',
  title: 'Let corosync.conf decide where the device connects',
  undoTitle: 'Let the hand-over decide it again',

  do: runScript(SCRIPTS.finishDevice),

  /** The file is restored before the devices go back. */
  undo: ({ host, input: { node, sides } }: HostStepWork<Input>) => prepareNode(host(), node, sides, sides.next),
});

/** Removes what an unfinished hand-over has left, after someone took the device out of corosync.conf and all devices have stopped. */
export const clearHandOver = hostStep({
  name: 'clear-hand-over',
  title: 'Remove what an unfinished hand-over has left',

  do: runScript(SCRIPTS.removeDeviceControl),

  undo: null,
});

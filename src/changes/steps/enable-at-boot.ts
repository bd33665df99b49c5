import { hostStep } from '../engine/step.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { runScript } from './run-script.ts';

interface QnetdInput {
  /** What the nodes have as `host:`. */
  readonly address: string;
}

/** Makes a qnetd start at boot, without touching its process. */
export const enableQnetd = hostStep({
  name: 'enable-qnetd',
  title: 'Make qnetd start at boot',

  do: runScript<QnetdInput>(SCRIPTS.enableQnetd, ({ qnetd, input }) => [qnetd.key, input.address]),

  /** See `note-unit`. */
  undo: null,
});

/** Makes a node's device start at boot, without touching its process. */
export const enableQdevice = hostStep({
  name: 'enable-qdevice',
  title: 'Make corosync-qdevice start at boot',

  do: runScript(SCRIPTS.enableQdevice),

  /** See `note-unit`. */
  undo: null,
});

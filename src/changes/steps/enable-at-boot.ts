import { hostStep, type HostStepWork } from '../engine/step.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';

interface QnetdInput {
  /** What the nodes have as `host:`. */
  readonly address: string;
}

/** Makes a qnetd start at boot, without touching its process. */
export const enableQnetd = hostStep({
  name: 'enable-qnetd',
  title: 'Make qnetd start at boot',

  async do({ host, qnetd, input }: HostStepWork<QnetdInput>): Promise<void> {
    await host().change(SCRIPTS.enableQnetd, { args: [qnetd.key, input.address] });
  },

  /** See `note-unit`. */
  undo: null,
});

/** Makes a node's device start at boot, without touching its process. */
export const enableQdevice = hostStep({
  name: 'enable-qdevice',
  title: 'Make corosync-qdevice start at boot',

  async do({ host }: HostStepWork<object>): Promise<void> {
    await host().change(SCRIPTS.enableQdevice);
  },

  /** See `note-unit`. */
  undo: null,
});

import type { ConfigText } from '../../engine/config/config-change.ts';
import { awaitRunning } from '../../engine/config/running-config.ts';
import { hostStep } from '../../engine/declare-step.ts';
import type { HostStepWork } from '../../engine/step.ts';
import type { NssPlace } from '../certificates/host-certificate.ts';
import { startDevice } from '../device/qdevice.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

interface Input extends Pick<NssPlace, 'stage' | 'live'> {
  /** The configuration that corosync has to run first, because it tells the device where qnetd is. */
  readonly config: Pick<ConfigText, 'sha256' | 'version'>;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

/**
 * No plan has this step any more. It finishes moves that an earlier version began.
 *
 * Connects the stopped device of one node to its new qnetd instance, with the key and certificate that were prepared for it. This is a
 * single step for each node, so that no node waits for another one, which may have died.
 */
hostStep({
  name: 'join-instance',
  title: 'Connect the node to the new qnetd',
  undoTitle: 'Connect it to the old one',
  retired: true,
  touchesQuorum: (direction) => direction === 'undo',

  async do(work: HostStepWork<Input>): Promise<void> {
    const { stage, live, config } = work.input;
    await awaitRunning(work.host(), config);
    await work.host().change(SCRIPTS.swapDatabase, { args: [stage, live] });
    await startDevice(work.host());
  },

  async undo(work: HostStepWork<Input>): Promise<void> {
    const { stage, live, votes } = work.input;
    await work.host().change(SCRIPTS.stopQdevice, { args: [String(votes)] });
    await work.host().change(SCRIPTS.removeCertificates, { args: [stage, live] });
  },
});

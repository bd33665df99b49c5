import { hostStep } from '../../engine/declare-step.ts';
import { passedOn, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { VOTE_S } from '../../steps/device/qdevice.ts';
import type { Qnetd } from './rules/decide.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';

interface Input extends Qnetd {
  /** A person has stated that the nodes for which it waits are off. */
  readonly endsWait?: boolean;
}

/** The node checks once more that it may start the device, and that the device will use this qnetd. */
export const startStoppedDevice = hostStep({
  name: 'start-stopped-device',
  title: 'Start corosync-qdevice',
  needsNoWindow: true,

  async do({ host, input }: HostStepWork<Input, PassedOn>): Promise<PassedOn> {
    const args = [input.host, input.port, ...(input.endsWait ? ['others-are-off'] : []), VOTE_S].map(String);
    try {
      await host().change(SCRIPTS.startStoppedDevice, { args, timeoutMs: (VOTE_S + 25) * 1000 });
      return {};
    } catch (thrown) {
      // The device has started. Its vote also depends on the arbiter, and on the other half of a split cluster.
      const isVoteless = thrown instanceof HostRefusal && thrown.finding.code === 'vote_not_cast';
      if (isVoteless) return passedOn({ ...thrown.finding, severity: 'warning' });
      throw thrown;
    }
  },

  /** Its vote may be all that gives the node quorum. */
  undo: null,
});

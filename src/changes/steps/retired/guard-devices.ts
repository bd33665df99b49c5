import type { ConfigChange } from '../../engine/config/config-change.ts';
import { runningVersion } from '../../engine/config/running-config.ts';
import { jobStep } from '../../engine/declare-step.ts';
import type { StepWork } from '../../engine/step.ts';
import { type Guarded, beginGuard, undoGuarded } from '../config/corosync-config.ts';
import { startDevice } from '../device/qdevice.ts';

/**
 * No plan has this step any more. It finishes moves that an earlier version began.
 *
 * Comes before the first device stops, and undoes the change of corosync.conf and of all devices together, because that file tells the
 * devices where their qnetd is. A node that died in the meantime prevents the undo of corosync.conf, but must not keep the other nodes from
 * getting the arbiter's vote back, which their quorum may depend on. So where the new configuration never ran, the device is started first.
 */
jobStep({
  name: 'guard-devices',
  title: 'Note which qnetd each node uses',
  undoTitle: 'Return every node to it',
  retired: true,

  do: beginGuard,

  async undo(work: StepWork<ConfigChange, Guarded>): Promise<void> {
    const { hostOf, input: change } = work;
    const hosts = change.nodes.map(({ hostId }) => hostOf(hostId));
    await Promise.allSettled(
      hosts.map(async (host) => {
        if ((await runningVersion(host)) !== change.after.version) await startDevice(host);
      }),
    );
    await undoGuarded(work);
    await Promise.all(hosts.map(startDevice));
  },
});

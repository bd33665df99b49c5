import type { ConfigChange } from './config-change.ts';
import { disarm, keep } from './restore-timer.ts';
import { configStateOf } from './running-config.ts';
import { hostStep, type HostStepWork } from '../step.ts';

export interface TimerInput {
  /** The job that set the timer, and its change. */
  readonly jobId: string;
  readonly change: ConfigChange;
}

/** Removes the restore timer of a job that was given up, which would otherwise revert corosync.conf during or after this job. */
export const cancelTimer = hostStep({
  name: 'cancel-timer',
  title: 'Remove the restore timer of a job that was given up',

  async do({ host, input: { change } }: HostStepWork<TimerInput>): Promise<void> {
    const { running, file, master } = await configStateOf(host());
    // The timer may have fired since the plan was made, and put the old text in place without reloading it.
    const isHalfRestored = running === change.after.version && (master ?? file) === change.restored.sha256;
    await (isHalfRestored ? keep : disarm)(host(), change);
  },

  /** The plan found the same configuration running on all nodes, so the timer has nothing left to repair. */
  undo: null,
});

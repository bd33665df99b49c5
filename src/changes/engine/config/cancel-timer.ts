import { Injectable } from '@nestjs/common';
import { planned, type Step, type StepWork } from '../step.ts';
import type { ConfigChange } from './config-change.ts';
import { configStateOf } from './running-config.ts';
import { disarm, keep } from './restore-timer.ts';

export interface TimerInput {
  /** The job that set the timer, and its change. */
  readonly jobId: string;
  readonly change: ConfigChange;
}

export const cancelTimer = (subject: string, hostId: string, input: TimerInput) =>
  planned('cancel-timer', subject, hostId, input);

/** Removes the restore timer of a job that was given up, which would otherwise revert corosync.conf during or after this job. */
@Injectable()
export class CancelTimer implements Step<TimerInput> {
  readonly name = 'cancel-timer';
  /** The plan found the same configuration running on all nodes, so the timer has nothing left to repair. */
  readonly undo = null;

  async do({ host, input: { change } }: StepWork<TimerInput>): Promise<void> {
    const { running, file, master } = await configStateOf(host());
    // The timer may have fired since the plan was made, and put the old text in place without reloading it.
    const isHalfRestored = running === change.after.version && (master ?? file) === change.restored.sha256;
    await (isHalfRestored ? keep : disarm)(host(), change);
  }
}

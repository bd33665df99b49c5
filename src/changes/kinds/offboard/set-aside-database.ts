import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

interface Input {
  /** Where the database is kept until it is deleted or put back. */
  readonly aside: string;
}

/** Moves the NSS database with the node's key out of the way. It is deleted only when nothing can fail any more. */
export const setAsideDatabase = hostStep({
  name: 'set-aside-database',
  title: 'Set the NSS database aside',
  undoTitle: 'Put it back',

  async do({ host, input }: HostStepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.setAsideDatabase, { args: [input.aside] });
  },

  async undo({ host, input }: HostStepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.putBackDatabase, { args: [input.aside] });
  },
});

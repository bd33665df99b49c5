import { hostStep } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { runScript } from '../../steps/run-script.ts';

interface Input {
  /** Where the database is kept until it is deleted or put back. */
  readonly aside: string;
}

/** Moves the NSS database with the node's key out of the way. It is deleted only when nothing can fail any more. */
export const setAsideDatabase = hostStep({
  name: 'set-aside-database',
  title: 'Set the NSS database aside',
  undoTitle: 'Put it back',

  do: runScript<Input>(SCRIPTS.setAsideDatabase, ({ input }) => [input.aside]),

  undo: runScript<Input>(SCRIPTS.putBackDatabase, ({ input }) => [input.aside]),
});

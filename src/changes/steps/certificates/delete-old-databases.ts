import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { deleteForGood } from '../run-script.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning } from '../../../kernel/finding.ts';

interface Input {
  readonly live: string;
  /** Whether the database of another tool, which the job replaced, is moved aside. */
  readonly adopted?: boolean;
}

/** Deletes the old databases and keys that a rotation kept for its undo. What cannot be deleted now is deleted by the next rotation. */
export const deleteOldDatabases = hostStep({
  name: 'delete-old-databases',
  title: 'Delete the old private keys',
  needsNoWindow: true,
  lasting: true,

  do({ host, subject, input }: HostStepWork<Input, PassedOn>): Promise<PassedOn> {
    const args = input.adopted ? [input.live, 'adopted'] : [input.live];
    const deletion = () => host().change(SCRIPTS.deleteOldDatabases, { args });
    return deleteForGood(deletion, (cause) => warning('old_database_kept', subject, cause));
  },

  undo: null,
});

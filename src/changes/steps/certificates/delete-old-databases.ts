import { Injectable } from '@nestjs/common';
import { type PassedOn, planned, type Step, type StepWork } from '../../engine/step.ts';
import { deleteForGood } from '../delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { type Finding, warning } from '../../../kernel/finding.ts';

interface Input {
  readonly live: string;
  /** Whether the database of another tool, which the job replaced, is deleted too. */
  readonly adopted?: boolean;
}

export const deleteOldDatabases = (subject: string, hostId: string, input: Input) => ({
  ...planned('delete-old-databases', subject, hostId, input),
  lasting: true,
});

/** Deletes the old databases and keys that a rotation kept for its undo. What cannot be deleted now is deleted by the next rotation. */
@Injectable()
export class DeleteOldDatabases implements Step<Input, PassedOn> {
  readonly name = 'delete-old-databases';
  readonly undo = null;

  do({ host, subject, input }: StepWork<Input, PassedOn>): Promise<PassedOn> {
    const args = input.adopted ? [input.live, 'adopted'] : [input.live];
    const deletion = () => host().change(SCRIPTS.deleteOldDatabases, { args });
    return deleteForGood(deletion, (cause) => kept(subject, cause));
  }
}

const kept = (subject: string, cause: Finding): Finding =>
  warning('old_database_kept', subject, { cause: cause.code, detail: cause.message });

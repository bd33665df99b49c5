import { Injectable } from '@nestjs/common';
import { planned, type Step, type StepWork, type PassedOn } from '../../engine/step.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

export const removeAgent = (subject: string, hostId: string) => ({
  ...planned<object>('remove-agent', subject, hostId, {}),
  lasting: true,
});

/**
 * Removes the agent from a node. Its token is already revoked, so an agent that stays on an unreachable node does no harm: it only causes a
 * warning, and another job can remove it.
 */
@Injectable()
export class RemoveAgent implements Step<object, PassedOn> {
  readonly name = 'remove-agent';
  readonly undo = null;

  do({ host, subject }: StepWork<object, PassedOn>): Promise<PassedOn> {
    return deleteForGood(
      () => host().change(SCRIPTS.removeAgent),
      (cause) => left(subject, cause),
    );
  }
}

const left = (subject: string, cause: Finding): Finding =>
  warning('agent_left_behind', subject, { cause: cause.code, detail: cause.message });

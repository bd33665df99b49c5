import { hostStep } from '../../engine/declare-step.ts';
import type { PassedOn, HostStepWork } from '../../engine/step.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

/**
 * Removes the agent from a node. Its token is already revoked, so an agent that stays on an unreachable node does no harm: it only causes a
 * warning, and another job can remove it.
 */
export const removeAgent = hostStep({
  name: 'remove-agent',
  title: 'Remove the agent',
  lasting: true,

  do({ host, subject }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    return deleteForGood(
      () => host().change(SCRIPTS.removeAgent),
      (cause) => left(subject, cause),
    );
  },

  undo: null,
});

const left = (subject: string, cause: Finding): Finding =>
  warning('agent_left_behind', subject, { cause: cause.code, detail: cause.message });

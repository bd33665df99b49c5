import type { ConfigChange } from '../../engine/config/config-change.ts';
import { keep } from '../../engine/config/restore-timer.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { Stage } from '../../rules/jobs/plan.ts';

interface Input {
  readonly change: ConfigChange;
}

/**
 * The stages that confirm a change. The node that would reload for all is confirmed first. After that, a node whose timer still fires can
 * only write a file, which this step reverts.
 */
export const keepConfig = (change: ConfigChange): Stage[] => {
  const steps = change.nodes.map((node) => keepConfigStep(node.subject, node.hostId, { change }));
  return [steps.slice(0, 1), steps.slice(1)];
};

/** Confirms the change on a node: removes its timer and makes sure that the file matches what corosync runs. */
const keepConfigStep = hostStep({
  name: 'keep-config',
  title: 'Confirm the new corosync.conf',

  async do({ host, input: { change } }: HostStepWork<Input>): Promise<void> {
    await keep(host(), change);
  },

  /** See `guard-config`. */
  undo: null,
});

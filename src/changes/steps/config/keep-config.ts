import { Injectable } from '@nestjs/common';
import type { ConfigChange } from '../../engine/config/config-change.ts';
import { keep } from '../../engine/config/restore-timer.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly change: ConfigChange;
}

/**
 * The stages that confirm a change. The node that would reload for all is confirmed first. After that, a node whose timer still fires can
 * only write a file, which this step reverts.
 */
export const keepConfig = (change: ConfigChange) => {
  const [first = [], others = []] = [change.nodes.slice(0, 1), change.nodes.slice(1)].map((nodes) =>
    nodes.map((node) => planned('keep-config', node.subject, node.hostId, { change })),
  );
  return [first, others] as const;
};

/** Confirms the change on a node: removes its timer and makes sure that the file matches what corosync runs. */
@Injectable()
export class KeepConfig implements Step<Input> {
  readonly name = 'keep-config';
  /** See GuardConfig. */
  readonly undo = null;

  async do({ host, input: { change } }: StepWork<Input>): Promise<void> {
    await keep(host(), change);
  }
}

import { Injectable } from '@nestjs/common';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import type { ConfigChange } from '../../engine/config/config-change.ts';
import { reload, type WriteInput } from './corosync-config.ts';

export const reloadConfig = (change: ConfigChange) => {
  const first = change.nodes[0];
  return change.master || !first ? [] : [planned('reload', first.subject, first.hostId, { change })];
};

/** Makes corosync read the new configuration. One command reloads it on all nodes. */
@Injectable()
export class ReloadConfig implements Step<WriteInput> {
  readonly name = 'reload';
  /** See GuardConfig. */
  readonly undo = null;

  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return direction === 'do';
  }

  lowersQuorum({ change }: WriteInput): boolean {
    return change.dropsNodes === true;
  }

  async do({ host, input: { change } }: StepWork<WriteInput>): Promise<void> {
    await reload(host(), change);
  }
}

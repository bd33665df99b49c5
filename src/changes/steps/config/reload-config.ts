import type { ConfigChange } from '../../engine/config/config-change.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { reload, type WriteInput } from './corosync-config.ts';

export const reloadConfig = (change: ConfigChange) => {
  const first = change.nodes[0];
  return change.master || !first ? [] : [reloadStep(first.subject, first.hostId, { change })];
};

/** Makes corosync read the new configuration. One command reloads it on all nodes. */
const reloadStep = hostStep({
  name: 'reload',
  title: 'Reload corosync.conf',
  undoTitle: 'Reload the previous text',
  touchesQuorum: (direction) => direction === 'do',
  lowersQuorum: ({ change }: WriteInput) => change.dropsNodes === true,

  async do({ host, input: { change } }: HostStepWork<WriteInput>): Promise<void> {
    await reload(host(), change);
  },

  /** See `guard-config`. */
  undo: null,
});

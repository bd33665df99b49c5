import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { needsNameServer } from '../../../corosync/facts/support-state.ts';
import { SUPPORT_DIGEST, SUPPORT_FILES } from '../../../corosync/node-support.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

interface Input {
  /** Whether the node had none of the files. Otherwise an undo leaves the newer ones, which the node needs however the job ends. */
  readonly isFirst: boolean;
}

/** Neither starts nor stops the device, so it cannot cost a vote. */
const installSupport = hostStep({
  name: 'install-support',
  title: 'Install the support files, and start their service as root',
  undoTitle: 'Remove them, if the node had none',

  async do({ host }: HostStepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.installSupport, { payload: SUPPORT_FILES, timeoutMs: 60_000 });
  },

  async undo({ host, input }: HostStepWork<Input>): Promise<void> {
    if (input.isFirst) await host().change(SCRIPTS.removeSupport);
  },
});

export const lacksSupport = ({ facts: { support, device } }: SeenNode): boolean => {
  if (support?.digest !== SUPPORT_DIGEST || !support.isSupervised || !support.canRunAlone) return true;
  return device.kind === 'known' && needsNameServer(support, device.value.net.host);
};

export const supportStage = (nodes: readonly SeenNode[]): Stage =>
  nodes
    .filter(lacksSupport)
    .map(({ address, id, facts }) => installSupport(address, id, { isFirst: facts.support?.digest === null }));

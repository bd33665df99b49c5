import { basename } from 'node:path';
import { plannedEarlier, type ConfigChange, type ConfigText } from '../../engine/config/config-change.ts';
import { disarm } from '../../engine/config/restore-timer.ts';
import { jobStep } from '../../engine/declare-step.ts';
import { StepFailure, type StepWork } from '../../engine/step.ts';
import { restoreConfig } from '../config/corosync-config.ts';
import { startDevice, stopDeviceAgain } from '../device/qdevice.ts';
import { prepareNode, sendOrder, type HandedNode } from '../hand-over/node-orders.ts';
import type { Order } from '../hand-over/rules/protocol.ts';
import type { QnetdAddress } from '../hand-over/rules/sides.ts';
import { sendOrders } from '../hand-over/send-orders.ts';
import { onEach } from '../on-each.ts';
import { parse } from '../../../corosync/conf/parse.ts';
import { readConf } from '../../../corosync/conf/read.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

interface Input {
  readonly nodes: readonly (Omit<HandedNode, 'stage'> & { readonly swaps: boolean })[];
  readonly change: ConfigChange | null;
  readonly stage: string;
}

/** Those versions stored something else. */
type Output = Order | { readonly database: string };

/**
 * No plan has this step any more. It ends the jobs that versions up to 0.3 have left in or before their hand-over.
 *
 * They wrote corosync.conf first, so any node may be on either qnetd. The step therefore only goes back, and starts no device before all
 * have ended and the previous configuration runs.
 */
jobStep({
  name: 'hand-over',
  title: 'Hand the vote over to the new device',
  undoTitle: 'Hand it back',
  retired: true,

  do({ subject }: StepWork<Input, Output>): Promise<Output> {
    return Promise.reject(new StepFailure(plannedEarlier(subject)));
  },

  async undo(work: StepWork<Input, Output>): Promise<void> {
    const { subject, input, output, hostOf } = work;
    const { change } = input;
    const nodes = input.nodes.map((node) => ({ ...node, stage: node.swaps ? basename(input.stage) : null }));
    // Without a change of the file, the qnetd stays the same.
    const sides = { previous: change && qnetdIn(change.before), next: change && qnetdIn(change.after) };
    await onEach(nodes, ({ hostId }) => hostOf(hostId).open());
    await onEach(nodes, async (node) => {
      const host = hostOf(node.hostId);
      await prepareNode(host, node, sides, null);
      await host.change(SCRIPTS.stopStandby);
      if (change) await disarm(host, change);
    });
    await sendOrders({
      subject,
      nodes,
      goal: { side: 'previous', change: 'strict' },
      stored: output && 'claim' in output ? output : null,
      store: work.remember,
      send: async (node, order) => {
        const answer = await sendOrder(hostOf(node.hostId), node, sides, order);
        return answer.kind === 'done' ? { kind: 'done', side: null } : answer;
      },
      change: async () => change && restoreConfig({ ...work, input: change }),
    });
    await onEach(nodes, async ({ hostId, was, votes }) => {
      await hostOf(hostId).change(SCRIPTS.finishDevice);
      if (was === 'voting') await startDevice(hostOf(hostId));
      if (was === 'stopped') await stopDeviceAgain(hostOf(hostId), votes);
    });
  },
});

const qnetdIn = ({ base64 }: ConfigText): QnetdAddress | null => {
  const conf = parse(atob(base64));
  const view = conf.ok ? readConf(conf.value) : conf;
  return (view.ok && view.value.quorum.device?.net) || null;
};

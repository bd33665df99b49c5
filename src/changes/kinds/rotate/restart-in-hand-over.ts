import { StepFailure, type StepWork } from '../../engine/step.ts';
import { awaitVote } from '../../steps/device/qdevice.ts';
import { prepareNode, sendOrder, type HandedNode } from '../../steps/hand-over/node-orders.ts';
import type { Order } from '../../steps/hand-over/rules/protocol.ts';
import { sendOrders } from '../../steps/hand-over/send-orders.ts';
import { onEach } from '../../steps/on-each.ts';
import type { HeldClients } from '../../steps/qnetd/connected-clients.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';

/** What the step stores while a device may be held. */
export type RestartProgress = { readonly held?: HeldClients & { readonly order: Order } };

type RestartWork = StepWork<unknown, RestartProgress>;

/**
 * Restarts qnetd while the devices of all its clusters are held, so that they keep their vote.
 * @returns false if it had to be given up before the restart; the devices then run again
 * @throws StepFailure if a device may still be held
 */
export const restartInHandOver = async (
  work: RestartWork,
  clients: HeldClients,
  restart: () => Promise<void>,
): Promise<boolean> => {
  const { nodes, qnetd } = clients;
  const sides = { previous: qnetd, next: qnetd };
  const isPrepared = await succeeds(onEach(nodes, (node) => prepareNode(work.hostOf(node.hostId), node, sides, null)));
  const progress: { order: Order | null } = { order: null };
  const isRestarted = isPrepared && (await succeeds(run(work, clients, progress, restart)));
  // Before the claim is complete, no device has been held.
  if (!isRestarted && progress.order && progress.order.kind !== 'claim') await run(work, clients, progress, null);
  await finish(work, nodes);
  // Only clusters that are connected again are checked before an ordinary restart. After a restart, `confirm-clients` checks them.
  if (!isRestarted) await succeeds(onEach(nodes, ({ hostId }) => awaitVote(work.hostOf(hostId))));
  await succeeds(onEach(nodes, ({ hostId }) => work.hostOf(hostId).change(SCRIPTS.leave)));
  return isRestarted;
};

/** Releases the devices that an interrupted run has held. @throws StepFailure if a device may still be held */
export const releaseHeldClients = async (work: RestartWork): Promise<void> => {
  const held = work.output?.held;
  if (!held) return;
  await run(work, held, { order: held.order }, null);
  await finish(work, held.nodes);
};

/** @param restart null to release the devices without it */
const run = (
  { subject, hostOf, remember }: RestartWork,
  { nodes, qnetd }: HeldClients,
  progress: { order: Order | null },
  restart: (() => Promise<void>) | null,
): Promise<Order> =>
  sendOrders({
    subject,
    nodes,
    // Both sides are the same, so the devices never leave the previous one.
    goal: { side: 'previous', change: restart ? 'lenient' : 'none' },
    stored: progress.order,
    store: async (order) => {
      await remember({ held: { nodes, qnetd, order } });
      progress.order = order;
    },
    send: (node, order, onlyIfQuick) =>
      sendOrder(hostOf(node.hostId), node, { previous: qnetd, next: qnetd }, order, onlyIfQuick),
    change: async () => restart?.(),
  });

const finish = async ({ hostOf, remember }: RestartWork, nodes: readonly HandedNode[]): Promise<void> => {
  await succeeds(onEach(nodes, ({ hostId }) => hostOf(hostId).change(SCRIPTS.finishDevice)));
  await remember({});
};

const succeeds = async (work: Promise<unknown>): Promise<boolean> => {
  try {
    await work;
    return true;
  } catch (thrown) {
    // Anything but a failure of a host is thrown again.
    if (!(thrown instanceof StepFailure)) hostFailure(thrown);
    return false;
  }
};

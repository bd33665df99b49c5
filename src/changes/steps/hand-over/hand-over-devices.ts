import { votesToReload, type ConfigChange, type ConfigNode } from '../../engine/config/config-change.ts';
import { awaitPveLock } from '../../engine/config/pve-lock.ts';
import { jobStep, StepFailure, type StepWork } from '../../engine/step.ts';
import { restoreConfig, reload, swap, writtenOn } from '../config/corosync-config.ts';
import { startDevice, stopDeviceAgain } from '../device/qdevice.ts';
import { onEach } from '../on-each.ts';
import { readPortTest } from '../../../corosync/qnetd/port-test.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { error } from '../../../kernel/finding.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { ensureRunning } from '../../engine/config/running-config.ts';
import { sendOrder, type HandedNode } from './node-orders.ts';
import type { Goal, Order, Side } from './rules/protocol.ts';
import { changesQnetd, type Sides } from './rules/sides.ts';
import { sendOrders } from './send-orders.ts';

interface Input {
  readonly nodes: readonly HandedNode[];
  readonly sides: Sides;
  /** New settings for the same qnetd, which corosync has to load while no device runs. */
  readonly reload: { readonly change: ConfigChange; readonly kind: Goal['change'] } | null;
}

type Work = StepWork<Input, Order>;

/** For each thing that happens while no device runs. If a node dies then, corosync on the others waits 30 s for their devices. */
const IN_GAP_S = 7;

/** Writes the file, reloads it and waits until every node runs it, all while no device runs. */
const loadConfig = async (hostOf: (hostId: string) => HostSession, change: ConfigChange): Promise<void> => {
  const { before, after, nodes } = change;
  const timeoutMs = IN_GAP_S * 1000;
  await onEach(writtenOn(change), ({ hostId }) =>
    swap(hostOf(hostId), change, before.sha256, after, votesToReload(change), timeoutMs),
  );
  const reloadOn = ({ hostId }: ConfigNode): Promise<string> => reload(hostOf(hostId), change, timeoutMs);
  if (!change.master) await onEach(nodes.slice(0, 1), reloadOn);
  await onEach(nodes, (node) => ensureRunning(hostOf(node.hostId), after, () => reloadOn(node), IN_GAP_S));
};

/**
 * Replaces all devices of a cluster without losing their vote (docs/explanation/safety.md#the-hand-over). It is a single step, so that neither a cancellation nor a
 * shutdown of the service stops it halfway.
 */
export const handOverDevices = jobStep({
  name: 'hand-over-devices',
  title: 'Hand the vote over to the new devices',
  undoTitle: 'Hand it back',
  /** Once it has begun, a closed gate must not keep the held devices from being released. Each hold checks the votes itself. */
  touchesQuorum: (direction, _: Input, stored: Order | null) => direction === 'do' && stored === null,

  async do(work: Work): Promise<Order> {
    if (work.input.reload && work.output === null) await awaitPveLock(work.hostOf, work.input.reload.change);
    const last = await handOverTo('next', work);
    await onEach(work.input.nodes, ({ hostId }) => startDevice(work.hostOf(hostId)));
    return last;
  },

  async undo(work: Work): Promise<void> {
    if (work.output === null) return;
    await handOverTo('previous', work);
    await onEach(work.input.nodes, async ({ hostId, was, votes }) => {
      // In a split cluster, each attempt would wait in vain on the losing half.
      if (was === 'voting') await startDevice(work.hostOf(hostId), votes);
      if (was === 'stopped') await stopDeviceAgain(work.hostOf(hostId), votes);
    });
  },
});

const handOverTo = (side: Side, work: Work): Promise<Order> => {
  const { subject, input, hostOf } = work;
  const { nodes, sides, reload } = input;
  return sendOrders({
    subject,
    nodes,
    goal: { side, change: reload?.kind ?? 'none' },
    stored: work.output,
    store: async (order) => {
      if (side === 'previous' && order.kind === 'hold' && order.side === 'next') await requirePreviousQnetd(work);
      await work.remember(order);
    },
    // An undo has to finish, and so has a hand-over that brings a missing vote back.
    mayGiveUp: side === 'next' && nodes.every(({ was }) => was === 'voting'),
    send: (node, order, onlyIfQuick) => sendOrder(hostOf(node.hostId), node, sides, order, onlyIfQuick),
    change: async () => {
      if (reload === null) return;
      await (side === 'next' ? loadConfig(hostOf, reload.change) : restoreConfig({ ...work, input: reload.change }));
    },
  });
};

/** Going back to a qnetd that has died meanwhile would take away the vote that the cluster now has. */
const requirePreviousQnetd = async ({ subject, input: { nodes, sides }, hostOf }: Work): Promise<void> => {
  const [node] = nodes;
  if (!node || !sides.previous || !changesQnetd(sides)) return;
  const { host, port } = sides.previous;
  const printed = await hostOf(node.hostId).wait(SCRIPTS.tryPort, [host, String(port)], 25_000);
  if (readPortTest(printed).result === 'connected') return;
  throw new StepFailure(error('previous_qnetd_away', subject, { host, port }));
};

import { basename } from 'node:path';
import { votesToReload, type ConfigChange, type ConfigNode } from '../../engine/config/config-change.ts';
import { deviceStateOf } from '../../rules/gates/own-device.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { reload, restoreConfig, swap, writtenOn, awaitPveLock, configStages } from '../config/corosync-config.ts';
import type { ConfigEdit } from '../device/rules/device-work.ts';
import { jobStep, StepFailure, type StepWork } from '../../engine/step.ts';
import { startDevice, stopDeviceAgain } from '../device/qdevice.ts';
import { onEach } from '../on-each.ts';
import { requireOpenPort } from '../qnetd/new-connections.ts';
import { readPortTest } from '../../../corosync/qnetd/port-test.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { error } from '../../../kernel/finding.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { ensureRunning } from '../../engine/config/running-config.ts';
import { sendOrder, finishDevice, prepareDevice, type HandedNode } from './node-orders.ts';
import { kindOfReload, type Goal, type Order, type Side } from './rules/protocol.ts';
import { changesQnetd, hasStoredSide, type Sides } from './rules/sides.ts';
import { sendOrders } from './send-orders.ts';

export interface HandOverPlan {
  readonly cluster: string;
  /** How many nodes run corosync, and how many of their votes are needed. */
  readonly members: number;
  readonly votes: number;
  /** The nodes that get a new device, and those of them that have a new database at `stage`. */
  readonly nodes: readonly SeenNode[];
  readonly certified: readonly SeenNode[];
  readonly stage: string;
  readonly sides: Sides;
  /** null if corosync.conf stays as it is. */
  readonly config: { readonly change: ConfigChange; readonly how: ConfigEdit['how'] } | null;
  /** Follows as late as possible, but before the first device connects to the next qnetd. */
  readonly beforeRelease: Stage;
}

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
const handOverDevices = jobStep({
  name: 'hand-over-devices',
  title: 'Restart corosync-qdevice on the nodes, and hand the vote over',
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

/** Going back to a qnetd that has died meanwhile, or that a node can no longer reach, would take away the vote that the cluster now has. */
const requirePreviousQnetd = async ({ subject, input: { nodes, sides }, hostOf }: Work): Promise<void> => {
  const [node, ...others] = nodes;
  if (!node || !sides.previous || !changesQnetd(sides)) return;
  const { host, port } = sides.previous;
  const printed = await hostOf(node.hostId).wait(SCRIPTS.tryPort, [host, String(port)], 25_000);
  if (readPortTest(printed).result !== 'connected')
    throw new StepFailure(error('previous_qnetd_away', subject, { host, port }));
  await onEach(others, (other) =>
    requireOpenPort(hostOf(other.hostId), { subject: other.subject, name: null, address: host, port }),
  );
};

/** The stages that replace the devices of a cluster, and change corosync.conf at the moment when that is safe. */
export const handOverStages = (plan: HandOverPlan): Stage[] => {
  const { cluster, nodes, sides, config } = plan;
  const inputs = nodes.map((node) => ({ node: handed(plan, node), sides, hadSide: hasStoredSide(node) }));
  const changingFile = (how: ConfigEdit['how']): Stage[] =>
    config?.how === how ? configStages(cluster, config.change) : [];
  return [
    inputs.map((input) => prepareDevice(input.node.subject, input.node.hostId, input)),
    // With dead nodes on the list, quorum may depend on the devices, so the shorter list is reloaded while they run.
    ...changingFile('shorten'),
    plan.beforeRelease,
    ...handOvers(plan),
    ...changingFile('follow'),
    inputs.map((input) => finishDevice(input.node.subject, input.node.hostId, input)),
  ];
};

/** Another qnetd and another algorithm take a hand-over each, so that the way to the qnetd never waits for corosync.conf. */
const handOvers = (plan: HandOverPlan): Stage[] => {
  const { cluster, members, sides, config } = plan;
  const nodes = plan.nodes.map((node) => handed(plan, node));
  const reload = config?.how === 'in-gap' ? { change: config.change, kind: kindOfReload(members) } : null;
  if (!changesQnetd(sides)) return [[handOverDevices(cluster, { nodes, sides, reload })]];
  // Going back makes sense only to a qnetd that was giving the vote.
  const lasting = sides.previous === null || nodes.every(({ was }) => was !== 'voting');
  const moved = nodes.map((node): HandedNode => ({ ...node, stage: null, was: 'voting' }));
  return [
    [{ ...handOverDevices(cluster, { nodes, sides, reload: null }), lasting }],
    reload ? [handOverDevices(cluster, { nodes: moved, sides: { ...sides, previous: sides.next }, reload })] : [],
  ];
};

const handed = ({ members, votes, certified, stage }: HandOverPlan, node: SeenNode): HandedNode => ({
  hostId: node.id,
  subject: node.address,
  members,
  votes,
  stage: certified.includes(node) ? basename(stage) : null,
  // A device goes on voting when its database is deleted, but would not start again.
  was: node.facts.database === 'absent' ? 'stopped' : deviceStateOf(node),
});

import { comesFrom } from './addresses.ts';
import { deviceFor, type Device } from './arithmetic.ts';
import { valueOf, weigh, type World } from './evidence.ts';
import { clientsOf, inventoryIds } from './rule.ts';
import { isFresh, type InventoryNode, type NodeView, type VoteEvidence } from './views.ts';

/** Whether the node had a device when it was read, running or not. */
export const showsDevice = (view: NodeView): boolean =>
  'quorum' in view && (view.device.kind === 'known' || view.deviceIsConfigured === true);

const runningDevice = ({ nodes, reference }: World): Device | null => {
  const [daemon] = nodes.flatMap((node) => valueOf(node.device) ?? []);
  if (!daemon || !reference?.device) return null;
  const { configuredVotes, votes } = reference.device;
  return { algorithm: daemon.net.algorithm === 'ffsplit' ? 'ffsplit' : 'lms', votes: configuredVotes ?? votes };
};

/** A device that runs nowhere does not tell its settings, so those of the stock tools are assumed. */
const stoppedDevice = ({ inventory, nodes, at, limits }: VoteEvidence): Device | null =>
  nodes.some((view) => 'quorum' in view && view.deviceIsConfigured && isFresh(view, at, limits.nodeFreshMs))
    ? deviceFor(inventory.nodes.length)
    : null;

/** No node id is on record yet. A single node that does not answer has the one that is left, so it can still be found offline. */
const withIds = (world: World): readonly InventoryNode[] => {
  const [daemon] = world.nodes.flatMap((node) => valueOf(node.device) ?? []);
  const [left, ...more] = daemon?.configuredNodes.filter(({ nodeId }) => !inventoryIds(world).includes(nodeId)) ?? [];
  const [silent, ...others] = world.nodes.filter(({ nodeId }) => nodeId === null);
  const atAddress = world.inventory.nodes.filter(({ address }) => address === silent?.address);
  if (!left || more.length + others.length > 0 || atAddress.length !== 1) return world.inventory.nodes;
  return world.inventory.nodes.map((node) => (atAddress.includes(node) ? { ...node, nodeId: left.nodeId } : node));
};

/** The device may use another host, while this qnetd serves another customer's cluster of the same name. */
const isServedThere = (world: World): boolean =>
  world.nodes.some(
    (node) => node.quorum.kind === 'seen' && clientsOf(world, node).some((client) => comesFrom(client, node.addresses)),
  );

/**
 * Has a cluster that is not onboarded judged by the device that its nodes show, if any.
 * @param evidence with the view of the stock qnetd on the cluster's arbiter
 */
export const withForeignDevice = (evidence: VoteEvidence): VoteEvidence => {
  const world = weigh(evidence);
  const device = runningDevice(world) ?? stoppedDevice(evidence);
  return {
    ...evidence,
    inventory: { ...evidence.inventory, nodes: withIds(world), device, isForeign: device !== null },
    arbiter: isServedThere(world) ? evidence.arbiter : null,
  };
};

import { comesFrom } from './addresses.ts';
import { deviceFor, type Device } from './arithmetic.ts';
import { valueOf, evidenceIn, type Evidence } from './evidence.ts';
import { clientsOf, inventoryIds } from './rule.ts';
import { isFresh, type InventoryNode, type NodeView, type ClusterViews } from './views.ts';

/** Whether the node had a device when it was read, running or not. */
export const showsDevice = (view: NodeView): boolean =>
  'quorum' in view && (view.device.kind === 'known' || view.deviceIsConfigured === true);

const runningDevice = ({ nodes, reference }: Evidence): Device | null => {
  const [daemon] = nodes.flatMap((node) => valueOf(node.device) ?? []);
  if (!daemon || !reference?.device) return null;
  const { configuredVotes, votes } = reference.device;
  return { algorithm: daemon.net.algorithm === 'ffsplit' ? 'ffsplit' : 'lms', votes: configuredVotes ?? votes };
};

/** A device that runs nowhere does not tell its settings, so those of the stock tools are assumed. */
const stoppedDevice = ({ inventory, nodes, at, limits }: ClusterViews): Device | null =>
  nodes.some((view) => 'quorum' in view && view.deviceIsConfigured && isFresh(view, at, limits.nodeFreshMs))
    ? deviceFor(inventory.nodes.length)
    : null;

/** No node id is on record yet. A single node that does not answer has the one that is left, so it can still be found offline. */
const withIds = (evidence: Evidence): readonly InventoryNode[] => {
  const [daemon] = evidence.nodes.flatMap((node) => valueOf(node.device) ?? []);
  const [left, ...more] =
    daemon?.configuredNodes.filter(({ nodeId }) => !inventoryIds(evidence).includes(nodeId)) ?? [];
  const [silent, ...others] = evidence.nodes.filter(({ nodeId }) => nodeId === null);
  const atAddress = evidence.inventory.nodes.filter(({ address }) => address === silent?.address);
  if (!left || more.length + others.length > 0 || atAddress.length !== 1) return evidence.inventory.nodes;
  return evidence.inventory.nodes.map((node) => (atAddress.includes(node) ? { ...node, nodeId: left.nodeId } : node));
};

/** The device may use another host, while this qnetd serves another customer's cluster of the same name. */
const isServedThere = (evidence: Evidence): boolean =>
  evidence.nodes.some(
    (node) =>
      node.quorum.kind === 'known' && clientsOf(evidence, node).some((client) => comesFrom(client, node.addresses)),
  );

/**
 * Has a cluster that is not onboarded evaluated by the device that its nodes show, if any.
 * @param evidence with the view of the stock qnetd on the cluster's arbiter
 */
export const withForeignDevice = (views: ClusterViews): ClusterViews => {
  const evidence = evidenceIn(views);
  const device = runningDevice(evidence) ?? stoppedDevice(views);
  return {
    ...views,
    inventory: { ...views.inventory, nodes: withIds(evidence), device, isForeign: device !== null },
    arbiter: isServedThere(evidence) ? views.arbiter : null,
  };
};

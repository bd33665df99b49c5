import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { warning, type Finding } from '../../kernel/finding.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { Period } from '../../kernel/time.ts';
import type { Hold } from '../../corosync/tools/device-hold.ts';
import type { QdeviceStatus } from '../../corosync/tools/qdevice-tool.ts';
import { listContradictsStatus } from '../../corosync/tools/qnetd-list.ts';
import type { QnetdCluster, QnetdStatus } from '../../corosync/tools/qnetd-tool.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import type { ToolReading } from '../../corosync/tools/tool.ts';
import type { QdeviceNet } from '../../corosync/tools/qdevice-tool-net.ts';
import {
  ageMs,
  isFresh,
  type NodeDetails,
  type ArbiterView,
  type Inventory,
  type InventoryNode,
  type NodeView,
  type ClusterViews,
  type FormerQnetd,
  type OtherQnetd,
} from './views.ts';
import { chooseReference } from './opinion.ts';

/**
 * A reading after the freshness check. Only `known` has a value, so that no rule can use a stale one (stale means unknown). `down` is fresh
 * evidence, too: the daemon does not run.
 */
export type ToolEvidence<T> =
  | { readonly kind: 'known'; readonly value: T }
  | { readonly kind: 'down' | 'unreadable' | 'unreachable'; readonly finding: Finding }
  | { readonly kind: 'foreign'; readonly found: string }
  | { readonly kind: 'stale'; readonly ageMs: number }
  | { readonly kind: 'never' };

/** A registered node with its fresh views. */
export interface NodeEvidence extends NodeDetails {
  /** The id in the database. */
  readonly id: string;
  readonly address: string;
  /** Of the findings about it. */
  readonly subject: string;
  readonly isRouted: boolean;
  readonly name: string;
  readonly nodeId: NodeId | null;
  readonly quorum: ToolEvidence<QuorumStatus>;
  readonly device: ToolEvidence<QdeviceStatus>;
  /** The cluster was given a device, but corosync runs with a configuration that has none. */
  readonly lacksItsDevice: boolean;
  readonly hold: Hold | null;
  /** When `quorum` and `device` are proven to have been as they are; null without such proof. */
  readonly unchanged: Period | null;
  readonly wayIn?: string;
  /** Its registered address, and those that it last reported. */
  readonly addresses: readonly string[];
}

/** The complete input of the rules. */
export interface Evidence {
  readonly inventory: Inventory;
  readonly clusters: ToolEvidence<readonly QnetdCluster[]>;
  /** The one that all devices ask. The recorded one knows nothing about the cluster then, so `clusters` has no value. */
  readonly unrecordedQnetd: UnrecordedQnetd | null;
  /** The same as `NodeEvidence.unchanged`, for `clusters`. */
  readonly clustersUnchanged: Period | null;
  readonly acceptsPlaintext: boolean;
  /** Ordered by node id, then address, so that the result does not depend on the order of the inputs. */
  readonly nodes: readonly NodeEvidence[];
  /** The fresh view of a node from which the figures are taken, preferably of a quorate node. */
  readonly reference: QuorumStatus | null;
}

/** A qnetd of this service that a cluster uses instead of the one on its record. */
type UnrecordedQnetd = ({ readonly kind: 'former-host' } & FormerQnetd) | ({ readonly kind: 'move' } & OtherQnetd);

/**
 * @param devices those that run
 * @param listed the clusters at the recorded qnetd
 * @returns null unless all of these devices ask the same one
 */
const unrecordedQnetdOf = (
  { clusterName, formerQnetds = [], otherQnetds = [] }: Inventory,
  devices: readonly Pick<QdeviceNet, 'host' | 'port'>[],
  listed: readonly QnetdCluster[],
): UnrecordedQnetd | null => {
  if (devices.length === 0) return null;
  const former = formerQnetds.find(({ address }) => devices.every(({ host }) => host === address));
  if (former) return { kind: 'former-host', ...former };
  const other = otherQnetds.find((one) => devices.every(({ host, port }) => host === one.address && port === one.port));
  // A client at the recorded qnetd may be a silent node, and then two qnetds vote.
  return other && !listed.some(({ name }) => name === clusterName) ? { kind: 'move', ...other } : null;
};

/** The value; null unless it was read successfully and is fresh. */
export const valueOf = <T>(tool: ToolEvidence<T>): T | null => (tool.kind === 'known' ? tool.value : null);

const settle = <T>(reading: ToolReading<T>): ToolEvidence<T> => {
  if (reading.kind === 'known') return { kind: 'known', value: reading.value };
  return { kind: reading.kind === 'down' ? 'down' : 'unreadable', finding: reading.finding };
};

/**
 * quorumtool prints "Cannot initialize CMAP service" when corosync does not run, but also when the user lacks permission
 * (`corosync-quorumtool.c:main`, both recorded on Debian 12). It counts as `down` only when the device daemon does not run either: that
 * daemon stops with corosync (`Requires=corosync.service`), and its tool can tell the two cases apart. On a node that never had a device
 * this proves nothing, so `verdictOf` requires that a device is expected.
 */
const settleQuorum = ({ quorum, device, address }: ReadingView): ToolEvidence<QuorumStatus> => {
  if (quorum.kind !== 'down' || device.kind === 'down') return settle(quorum);
  return { kind: 'unreadable', finding: warning('corosync_out_of_reach', address) };
};

type NodeCondition = Omit<NodeEvidence, 'id' | 'address' | 'subject' | 'isRouted' | 'name' | 'nodeId' | 'addresses'>;

const both = (tool: ToolEvidence<never>): NodeCondition => ({
  quorum: tool,
  device: tool,
  lacksItsDevice: false,
  hold: null,
  unchanged: null,
});

/** The newest; the first of equally old ones. */
const newest = <T extends { readonly at: number }>(views: readonly T[]): T | undefined =>
  views.reduce<T | undefined>((best, view) => (best && best.at >= view.at ? best : view), undefined);

type ReadingView = Extract<NodeView, { readonly quorum: unknown }>;
const isReading = (view: NodeView): view is ReadingView => 'quorum' in view;

/** If the service cannot reach a node, its earlier readings are void, but the reports of the agent still count: there may just be a firewall. */
const settleNode = (views: readonly NodeView[], { inventory, at, limits }: ClusterViews): NodeCondition => {
  const pulled = newest(views.filter((view) => view.source !== 'push'));
  const pushed = newest(views.filter((view) => view.source === 'push'));
  const fresh = [pulled, pushed].filter((view) => view !== undefined && isFresh(view, at, limits.nodeFreshMs));
  const reading = newest(fresh.flatMap((view) => (view && isReading(view) ? [view] : [])));
  const ownReading = pulled && isReading(pulled) && fresh.includes(pulled) ? pulled : undefined;
  if (reading) {
    return {
      quorum: settleQuorum(reading),
      device: settle(reading.device),
      // The reports of an agent contain none of these, so the last reading still counts.
      ...ownReading?.details,
      wait: reading.device.kind === 'down' ? ownReading?.details?.wait : undefined,
      lacksItsDevice:
        inventory.device !== null &&
        reading.device.kind === 'down' &&
        fresh.some((view) => view && isReading(view) && view.deviceIsConfigured === false),
      // Older agents do not report a hold.
      hold: reading.hold ?? (reading.device.kind === 'down' ? (ownReading?.hold ?? null) : null),
      unchanged: reading.unchanged ?? null,
    };
  }
  const [attempt] = fresh;
  if (attempt && 'unreachable' in attempt) return both({ kind: 'unreachable', finding: attempt.unreachable });
  const last = newest(views);
  return both(last ? { kind: 'stale', ageMs: ageMs(last, at) } : { kind: 'never' });
};

/** Reports of agents are ignored here: an attacker with a stolen token could add an address. */
const addressesIn = ({ source, addresses = [] }: NodeView): readonly string[] => (source === 'push' ? [] : addresses);

/** What shows that a view comes from another machine or cluster. Such a view proves nothing about this node, however fresh it is. */
const foreignIdentityIn = (
  { quorum, device }: NodeCondition,
  node: InventoryNode,
  inventory: Inventory,
): string | null => {
  const status = valueOf(quorum);
  const daemon = valueOf(device);
  if (status && node.nodeId !== null && status.nodeId !== node.nodeId) return `node id ${status.nodeId}`;
  if (status && daemon && daemon.nodeId !== status.nodeId) return `a device of node id ${daemon.nodeId}`;
  if (daemon && daemon.net.clusterName !== inventory.clusterName) return `cluster ${daemon.net.clusterName}`;
  return null;
};

const nodeEvidence = (node: InventoryNode, views: ClusterViews): NodeEvidence => {
  const own = views.nodes.filter((view) => view.id === node.id);
  const condition = settleNode(own, views);
  const found = foreignIdentityIn(condition, node, views.inventory);
  return {
    id: node.id,
    address: node.address,
    subject: subjectOf(node, views.inventory.nodes),
    isRouted: node.isRouted ?? false,
    name: node.name ?? node.address,
    nodeId: node.nodeId ?? (found === null ? (valueOf(condition.quorum)?.nodeId ?? null) : null),
    ...(found === null ? condition : both({ kind: 'foreign', found })),
    wayIn: node.wayIn,
    addresses: [node.address, ...own.flatMap(addressesIn)],
  };
};

const byIdThenAddress = (a: NodeEvidence, b: NodeEvidence): number =>
  a.nodeId === b.nodeId ? (a.address < b.address ? -1 : 1) : (a.nodeId ?? Infinity) - (b.nodeId ?? Infinity);

/**
 * The list is trusted only if the status confirms it: a cluster name can imitate further clusters, and a busy qnetd that closes the
 * connection also leaves an empty list with exit code 0 (see `listContradictsStatus`). Without a status, an empty list proves nothing.
 */
const doubtOf = (clusters: readonly QnetdCluster[], status: ToolReading<QnetdStatus> | undefined): Finding | null => {
  if (status?.kind === 'known') return listContradictsStatus(clusters, status.value, 'arbiter');
  if (status) return status.finding;
  return clusters.length > 0 ? null : warning('qnetd_list_unconfirmed', 'arbiter');
};

/** Evaluates a fresh view of the arbiter. */
export const arbiterEvidence = ({
  reading,
  status,
}: Omit<ArbiterView, 'at'>): ToolEvidence<readonly QnetdCluster[]> => {
  if (status?.kind === 'down') return { kind: 'down', finding: status.finding };
  const doubt = reading.kind === 'known' ? doubtOf(reading.value, status) : null;
  return doubt ? { kind: 'unreadable', finding: doubt } : settle(reading);
};

const settleArbiter = ({ arbiter, at, limits }: ClusterViews): ToolEvidence<readonly QnetdCluster[]> => {
  if (arbiter === null) return { kind: 'never' };
  const fresh = isFresh(arbiter, at, limits.arbiterFreshMs);
  return fresh ? arbiterEvidence(arbiter) : { kind: 'stale', ageMs: ageMs(arbiter, at) };
};

/** Keeps only views that are fresh and belong to this cluster. All rules use the result. */
export const evidenceIn = (views: ClusterViews): Evidence => {
  const nodes = views.inventory.nodes.map((node) => nodeEvidence(node, views)).toSorted(byIdThenAddress);
  const recorded = settleArbiter(views);
  const devices = nodes.flatMap((node) => valueOf(node.device)?.net ?? []);
  const unrecordedQnetd = unrecordedQnetdOf(views.inventory, devices, valueOf(recorded) ?? []);
  const clusters: Evidence['clusters'] = unrecordedQnetd ? { kind: 'never' } : recorded;
  const status = views.arbiter?.status;
  return {
    inventory: views.inventory,
    clusters,
    unrecordedQnetd,
    clustersUnchanged: views.arbiter?.unchanged ?? null,
    acceptsPlaintext: clusters.kind === 'known' && status?.kind === 'known' && status.value.tls !== 'required',
    nodes,
    reference: chooseReference(nodes.flatMap(({ quorum }) => valueOf(quorum) ?? [])),
  };
};

import { inOrder } from '../../kernel/in-order.ts';
import type { Period } from '../../kernel/time.ts';
import type { QdeviceNet } from '../../corosync/tools/qdevice-tool-net.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { opinionOf, effectiveVote } from './opinion.ts';
import { repairOf, clientsOf, type ClusterRule } from './rule.ts';
import { voteError, voteWarning } from './vote-finding.ts';

/** Without `--force`, the guests would go on writing for minutes while they shut down. */
const POWER_OFF = 'systemctl poweroff --force';
const STOP_DEVICE = 'systemctl stop corosync-qdevice';

const namesOf = (side: Side): string[] => side.map(({ name }) => name);
const listed = (side: Side): string => namesOf(side).join(', ');
const paramsOf = ({ keep, stop, reason }: Choice) => ({ keep: namesOf(keep), stop: namesOf(stop), reason });

/** For how long all these views are proven to have been true at once. Positive only if each source was read again after all had shown them. */
const overlapMs = (periods: readonly (Period | null)[]): number =>
  Math.min(...periods.map((period) => period?.to ?? -Infinity)) -
  Math.max(...periods.map((period) => period?.from ?? 0));

const pairsOf = <T>(items: readonly T[]): (readonly [T, T])[] =>
  items.flatMap((one, at) => items.slice(at + 1).map((other) => [one, other] as const));

interface Quorate {
  readonly node: NodeEvidence;
  readonly status: QuorumStatus;
}

const lists = ({ members }: QuorumStatus, id: number | null): boolean => members.some(({ nodeId }) => nodeId === id);

/**
 * At most one partition is quorate. A view that still lists the other side does not count: it dates from before the split, or corosync is
 * waiting for the device and prints the old members meanwhile (measured for 9 s on Debian 12). `membershipsAgree` reports that.
 */
const onePartitionIsQuorate: ClusterRule = (evidence) => {
  const quorate = evidence.nodes.flatMap((node): Quorate[] => {
    const status = valueOf(node.quorum);
    return status && opinionOf(status) === 'quorate' ? [{ node, status }] : [];
  });
  const apart = pairsOf(quorate).filter(
    ([a, b]) => !lists(a.status, b.status.nodeId) && !lists(b.status, a.status.nodeId),
  );
  if (apart.length === 0) return null;
  const proven = apart.filter(([a, b]) => overlapMs([a.node.unchanged, b.node.unchanged]) > 0);
  if (proven.length === 0)
    return voteWarning('split_brain_suspected', evidence.inventory.clusterName, { reason: 'two-partitions' });

  // A member that Umpire cannot read belongs to its partition too.
  const sides = [...new Set(proven.flat())].map(({ status }) =>
    evidence.nodes.filter(({ nodeId }) => lists(status, nodeId)),
  );
  const distinct = [...new Map(sides.map((side) => [side.map(({ id }) => id).join(), side])).values()];
  const choice = chooseSide(evidence, distinct);
  return voteError('two_quorate_partitions', evidence.inventory.clusterName, {
    ...paramsOf(choice),
    command: POWER_OFF,
    quorate: quorate.map(({ status }) => `node ${status.nodeId} with ${inOrder(status.members.map((m) => m.nodeId))}`),
  });
};

interface Attached {
  readonly node: NodeEvidence;
  readonly net: QdeviceNet;
  readonly endpoint: string;
  /** The recorded qnetd lists it as a client. */
  readonly isListed: boolean;
}

/** With lms, a device keeps its vote after it has lost the connection. */
const attachedIn = (evidence: Evidence): Attached[] =>
  evidence.nodes.flatMap((node) => {
    const net = valueOf(node.device)?.net;
    if (!net || (net.state !== 'connected' && !net.pollTimer.castVote)) return [];
    return [
      { node, net, endpoint: `${net.host.toLowerCase()}:${net.port}`, isListed: clientsOf(evidence, node).length > 0 },
    ];
  });

/** One qnetd may have several addresses, and one name may lead to two hosts, so the list of the recorded qnetd counts most. */
const qnetdOf = ({ isListed, endpoint }: Attached): string => (isListed ? 'recorded' : endpoint);

/** A device notices within two heartbeats that its qnetd is gone, and says "Connected" until then. */
const HEARTBEATS_TO_NOTICE = 3;

const isProvenApart = (evidence: Evidence, a: Attached, b: Attached): boolean => {
  const views = [a.node.unchanged, b.node.unchanged];
  if (overlapMs(views) <= 0) return false;
  if (a.net.port !== b.net.port || valueOf(evidence.clusters) === null) return true;
  const list = evidence.clustersUnchanged;
  if (a.endpoint === b.endpoint)
    return overlapMs([...views, list]) > HEARTBEATS_TO_NOTICE * Math.max(a.net.heartbeatMs, b.net.heartbeatMs);
  // An older list may lack a node that has only just connected, by another address of the same qnetd.
  return list !== null && views.every((view) => view !== null && view.from < list.to);
};

const mayBeApart = (a: Attached, b: Attached): boolean =>
  qnetdOf(a) !== qnetdOf(b) && (a.endpoint !== b.endpoint || [a, b].every(({ net }) => net.state === 'connected'));

/** All devices use one qnetd. Two of them would each give their vote to another half of a split cluster. */
const nodesUseOneQnetd: ClusterRule = (evidence) => {
  const attached = attachedIn(evidence);
  const apart = pairsOf(attached).filter(([a, b]) => mayBeApart(a, b));
  if (!apart.some(([a, b]) => isProvenApart(evidence, a, b)))
    return apart.some(([a, b]) => a.endpoint !== b.endpoint)
      ? voteWarning('split_brain_suspected', evidence.inventory.clusterName, { reason: 'two-qnetds' })
      : null;

  const groups = [...Map.groupBy(attached, qnetdOf).values()];
  const sideOf = (group: readonly Attached[]): Side => group.map(({ node }) => node);
  const choice = chooseSide(evidence, groups.map(sideOf));
  const qnetds = groups.map((group) => `${listed(sideOf(group))} at ${group[0]?.endpoint}`);
  return voteError('nodes_on_two_qnetds', evidence.inventory.clusterName, {
    ...paramsOf(choice),
    command: STOP_DEVICE,
    ...repairOf(evidence.inventory),
    qnetds,
  });
};

/** Only the worst that is proven is reported: the advice for two qnetds does not work while the cluster is split. */
export const hasOneVote: ClusterRule = (evidence) => {
  const found = [onePartitionIsQuorate(evidence), nodesUseOneQnetd(evidence)].filter((finding) => finding !== null);
  return found.find(({ severity }) => severity === 'error') ?? found[0] ?? null;
};

/** Nodes that act together, as a partition or as the clients of one qnetd. Ordered by node id. */
type Side = readonly NodeEvidence[];

/** Why a side is the one to keep. */
type SideReason = 'runs-alone' | 'recorded-qnetd' | 'larger' | 'lowest-node-id';

interface Choice {
  readonly keep: Side;
  readonly stop: Side;
  readonly reason: SideReason;
}

const lowestId = (side: Side): number => Math.min(...side.map(({ nodeId }) => nodeId ?? Number.MAX_SAFE_INTEGER));

/** 2 if the recorded qnetd gives the side its vote, 1 if the side is only connected to it. */
const standing = (evidence: Evidence, side: Side): number => {
  const clients = side.flatMap((node) => clientsOf(evidence, node));
  return clients.some((client) => effectiveVote(client) === 'ack') ? 2 : Math.min(clients.length, 1);
};

const CRITERIA: readonly (readonly [SideReason, (evidence: Evidence, side: Side) => number])[] = [
  // Its guests have run all along, so it has the newest data.
  ['runs-alone', (_, side) => Number(side.some(({ forcedVotes }) => forcedVotes === 'alone'))],
  ['recorded-qnetd', standing],
  ['larger', (_, side) => side.length],
  ['lowest-node-id', (_, side) => -lowestId(side)],
];

/** Each criterion narrows the sides down, until one is left. The last is qnetd's own default tie-breaker. */
const chooseSide = (evidence: Evidence, sides: readonly Side[]): Choice => {
  let left = sides;
  let reason: SideReason = 'lowest-node-id';
  for (const [criterion, score] of CRITERIA) {
    if (left.length === 1) break;
    const best = Math.max(...left.map((side) => score(evidence, side)));
    left = left.filter((side) => score(evidence, side) === best);
    reason = criterion;
  }
  const [keep = []] = left;
  return { keep, stop: [...new Set(sides.flat())].filter((node) => !keep.includes(node)), reason };
};

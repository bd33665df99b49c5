import type { QuorumMember } from '../../corosync/tools/quorumtool-members.ts';
import { figures } from './arithmetic.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { countsDeviceVotes, opinionOf, rowVote } from './opinion.ts';
import { fatalFailures } from './losses.ts';
import { quorateSituation } from './present-situation.ts';
import { inventoryIds, shapeOf, unwritableIds, type ClusterRule } from './rule.ts';
import { isUnknown, type Situation, type Unknown } from './situation.ts';
import { voteError, voteInfo, voteWarning } from './vote-finding.ts';

export type DeviceVoteOfNode = 'cast' | 'not-cast' | 'not-registered' | 'unknown';

/**
 * Taken from the node's own view, or else from its row in the reference view, because nodes exchange their flags.
 */
export const deviceVoteOf = ({ inventory, reference }: Evidence, node: NodeEvidence): DeviceVoteOfNode => {
  if (node.quorum.kind === 'down') return 'not-registered';
  const status = valueOf(node.quorum) ?? reference;
  const row = status?.members.find((member) => member.nodeId === node.nodeId);
  if (!status || !row || opinionOf(status) === 'unclear') return 'unknown';
  const flagged = rowVote(row);
  const own = status.nodeId === node.nodeId;
  return own && flagged === 'cast' && inventory.device && !countsDeviceVotes(status, inventory.device)
    ? 'not-cast'
    : flagged;
};

/**
 * The present situation or, while the views do not agree on it, the account of a quorate node alone. That is too little for a promise, but
 * enough for a warning, which must not wait until a dead or hanging node stops contradicting the others.
 */
const situationToWarnAbout = (evidence: Evidence): Situation | Unknown => {
  const present = quorateSituation(evidence);
  const { reference, inventory } = evidence;
  const isConfirmed = !isUnknown(present) && present.unconfirmed.length === 0;
  if (isConfirmed || reference === null || opinionOf(reference) !== 'quorate') return present;
  const members = reference.members.map(({ nodeId }) => nodeId);
  const nodes = [...new Set([...inventoryIds(evidence), ...members])];
  const lacksVote = (row: QuorumMember): boolean => {
    const node = evidence.nodes.find(({ nodeId }) => nodeId === row.nodeId);
    return (node ? deviceVoteOf(evidence, node) : rowVote(row)) !== 'cast';
  };
  return {
    nodes,
    names: undefined,
    device: inventory.device,
    twoNode: false,
    quorum: reference.quorum,
    tieBreaker: 'lowest',
    activePartition: null,
    down: nodes.filter((id) => !members.includes(id)),
    partitions: [members],
    arbiter: 'up',
    disconnected: reference.members.filter(lacksVote).map(({ nodeId }) => nodeId),
    refused: [],
    unconfirmed: [],
    unwritable: unwritableIds(evidence),
  };
};

/**
 * The cluster survives any single failure, of a node or of the arbiter, that a healthy cluster of this shape survives. A two-node cluster
 * with neither a device nor `two_node` survives none even when healthy, so there is nothing to report.
 */
export const survivesOneMoreFailure: ClusterRule = (evidence) => {
  const fatal = fatalFailures(situationToWarnAbout(evidence));
  if (fatal === null) return null;
  const healthy = figures({ ...shapeOf(evidence), arbiter: 'up' });
  const nodes = evidence.nodes.filter(
    ({ nodeId }) => healthy.nodeLossesSurvived > 0 && fatal.nodes.some((id) => id === nodeId),
  );
  const arbiter = fatal.arbiter ? ['the arbiter'] : [];
  if (nodes.length + arbiter.length === 0) return null;
  const names = [...nodes.map(({ name }) => name), ...arbiter];
  return voteError('one_failure_from_loss', evidence.inventory.clusterName, {
    failures: [...nodes.map(({ subject }) => subject).toSorted(), ...arbiter],
    online: fatal.online,
    quorum: fatal.quorum,
    detail: { names, stopsAll: fatal.stopsAll },
  });
};

/**
 * A cluster without a device is never `ok`, because it has no external vote. How much that matters depends on its shape, so the
 * message contains the figures.
 */
export const hasADevice: ClusterRule = (evidence) => {
  const { inventory, reference } = evidence;
  if (inventory.device !== null || reference === null || reference.device) return null;
  const shape = shapeOf(evidence);
  const plain = figures({ ...shape, arbiter: 'down' });
  return voteWarning('no_device', inventory.clusterName, {
    nodeCount: shape.nodeCount,
    lossesSurvived: plain.nodeLossesSurvived,
    twoNode: shape.twoNode,
  });
};

/** A cluster that is not onboarded has no device. One that the other rules can evaluate is no fault in itself. */
export const hasNoUnexpectedDevice: ClusterRule = ({ inventory: { clusterName, device, isForeign }, reference }) =>
  isForeign || (device === null && reference?.device)
    ? (isForeign ? voteInfo : voteWarning)('unexpected_device', clusterName, {
        name: reference?.device?.name ?? 'Qdevice',
      })
    : null;

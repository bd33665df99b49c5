import { figures, furtherLosses, unrivalledDeviceVotes, type Standing } from './arithmetic.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { valueOf, type NodeEvidence, type World } from './evidence.ts';
import { countsDeviceVotes, opinionOf, rowVote } from './opinion.ts';
import { shapeOf, type ClusterRule } from './rule.ts';
import { voteError, voteInfo, voteWarning } from './vote-finding.ts';

export type DeviceVoteOfNode = 'cast' | 'not-cast' | 'not-registered' | 'unknown';

/**
 * Taken from the node's own view, or else from its row in the reference view, because nodes exchange their flags.
 */
export const deviceVoteOf = ({ inventory, reference }: World, node: NodeEvidence): DeviceVoteOfNode => {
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

/** The quorate partition; null if none is known. Uses the printed quorum, because it may have dropped. */
export const standingOf = ({ reference, inventory }: World, arbiter: Standing['arbiter']): Standing | null => {
  if (reference === null || opinionOf(reference) !== 'quorate') return null;
  const nodeCount = inventory.nodes.length;
  const online = Math.min(reference.members.length, nodeCount);
  return { online, quorum: reference.quorum, nodeCount, device: inventory.device, arbiter };
};

export interface LossesSurvived {
  readonly withArbiter: number | null;
  readonly withoutArbiter: number | null;
}

/**
 * How many MORE nodes the cluster can lose, if the arbiter votes and if it does not, whatever it does at the moment. Null if no partition is
 * known to be quorate. `withoutArbiter` is also 0 if the loss of the arbiter alone would stop the cluster.
 */
export const lossesSurvived = (world: World): LossesSurvived => {
  const voting = standingOf(world, 'up');
  const away = standingOf(world, 'down');
  return { withArbiter: voting && furtherLosses(voting), withoutArbiter: away && furtherLosses(away) };
};

interface Member {
  readonly called: string;
  readonly casts: boolean;
}

const membersOf = (world: World, reference: QuorumStatus): Member[] =>
  reference.members.map((row) => {
    const node = world.nodes.find(({ nodeId }) => nodeId === row.nodeId);
    return node
      ? { called: node.address, casts: deviceVoteOf(world, node) === 'cast' }
      : { called: `node ${row.nodeId}`, casts: rowVote(row) === 'cast' };
  });

/** Whether the others stay quorate without this member. They keep the device's vote only if one of them has it now. */
const survivesLossOf = (lost: Member, members: readonly Member[], { device, nodeCount, quorum }: Standing): boolean => {
  const left = members.filter((member) => member !== lost);
  const casts = left.some((member) => member.casts);
  const deviceVotes = casts ? unrivalledDeviceVotes(device, left.length, nodeCount) : 0;
  return left.length + deviceVotes >= quorum;
};

/**
 * The cluster survives any single failure, of a node or of the arbiter, that a healthy cluster of this shape survives. A two-node cluster
 * with neither a device nor `two_node` survives none even when healthy, so there is nothing to report.
 */
export const survivesOneMoreFailure: ClusterRule = (world) => {
  const { reference, inventory } = world;
  const standing = standingOf(world, 'down');
  if (standing === null || reference === null) return null;
  const healthy = figures({ ...shapeOf(world), arbiter: 'up' });
  const members = membersOf(world, reference);
  const fatal = healthy.nodeLossesSurvived > 0 ? members.filter((one) => !survivesLossOf(one, members, standing)) : [];
  const arbiter = inventory.device !== null && standing.online < standing.quorum ? ['the arbiter'] : [];
  const failures = [...fatal.map((member) => member.called).toSorted(), ...arbiter];
  if (failures.length === 0) return null;
  return voteError(
    'one_failure_from_loss',
    inventory.clusterName,
    `The cluster is quorate, but the failure of ${failures.join(' or ')} alone would stop it. Repair the cluster before any maintenance, including maintenance of the arbiter.`,
    { failures, online: standing.online, quorum: standing.quorum },
  );
};

/**
 * A cluster without a device is never `ok`, because it has no external vote. How much that matters depends on its shape, so the
 * message contains the figures.
 */
export const hasADevice: ClusterRule = (world) => {
  const { inventory, reference } = world;
  if (inventory.device !== null || reference === null || reference.device) return null;
  const shape = shapeOf(world);
  const plain = figures({ ...shape, arbiter: 'down' });
  const fence = shape.twoNode
    ? ' two_node lets either node continue alone; after a network split both do, and only fencing decides between them.'
    : '';
  return voteWarning(
    'no_device',
    inventory.clusterName,
    `This cluster has no quorum device yet. With all ${shape.nodeCount} nodes up, it survives the loss of ${plain.nodeLossesSurvived}.${fence} Onboard it to give it the arbiter's vote.`,
    { nodeCount: shape.nodeCount, lossesSurvived: plain.nodeLossesSurvived, twoNode: shape.twoNode },
  );
};

/** A cluster that is not onboarded has no device. One that the other rules can judge is no fault in itself. */
export const hasNoUnexpectedDevice: ClusterRule = ({ inventory: { clusterName, device, isForeign }, reference }) =>
  isForeign || (device === null && reference?.device)
    ? (isForeign ? voteInfo : voteWarning)(
        'unexpected_device',
        clusterName,
        'Another tool, such as pvecm, pcs or crmsh, gave this cluster its quorum device. Run a reconcile job to adopt it. Until then its vote raises no alerts and has no history.',
        { name: reference?.device?.name ?? 'Qdevice' },
      )
    : null;

import type { NodeId } from '../../kernel/names.ts';
import type { QdeviceStatus } from '../../corosync/tools/qdevice-tool.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import type { RingId } from '../../corosync/tools/tool.ts';
import { opinionOf } from './opinion.ts';

/** The ring that a node is in, according to itself or to its client at qnetd. */
interface RingOfNode {
  readonly nodeId: NodeId;
  readonly ringId: RingId;
}

export const isSameRing = (a: RingId, b: RingId): boolean =>
  a.representative === b.representative && a.sequence === b.sequence;

const sequenceOf = ({ sequence }: RingId): bigint => BigInt(`0x${sequence}`);

export const isEarlierRing = (a: RingId, b: RingId): boolean => sequenceOf(a) < sequenceOf(b);

/** Whether a member has moved on to a later ring. The status then describes a membership that has ended, however fresh it is. */
export const isSupersededBy = (status: QuorumStatus, { nodeId, ringId }: RingOfNode): boolean =>
  status.members.some((member) => member.nodeId === nodeId) && isEarlierRing(status.ringId, ringId);

/** The members that the node's device has heard of, while corosync still shows the ring before they joined. */
export const joiningMembers = (status: QuorumStatus, daemon: QdeviceStatus | null): readonly NodeId[] =>
  daemon && isEarlierRing(status.ringId, daemon.ringId)
    ? daemon.membership.filter((id) => !status.members.some(({ nodeId }) => nodeId === id))
    : [];

/**
 * A survivor lists a dead node until its own device has voted. If the dead node's device was stopped, its last status has the same total
 * as the survivor's. The one that has the vote of the device is then the newer.
 */
const byVotes = (a: QuorumStatus, b: QuorumStatus): number =>
  b.totalVotes - a.totalVotes || (b.device?.votes ?? 0) - (a.device?.votes ?? 0);

/**
 * The status from which the figures of a cluster are taken: a quorate one if possible, and then the one with the most votes. The last
 * status of a node that has just died has more votes than that of the survivors, but describes the past.
 */
export const chooseReference = (statuses: readonly QuorumStatus[]): QuorumStatus | null => {
  const quorate = statuses.filter((status) => opinionOf(status) === 'quorate');
  const current = quorate.filter((status) => !quorate.some((other) => isSupersededBy(status, other)));
  return (current.length > 0 ? current : statuses).toSorted(byVotes)[0] ?? null;
};

import type { QdeviceStatus } from '../../corosync/tools/qdevice-tool.ts';
import type { Vote, QnetdClient } from '../../corosync/tools/qnetd-tool.ts';
import type { QuorumMember } from '../../corosync/tools/quorumtool-members.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import type { Device } from './arithmetic.ts';
import type { NodeId } from '../../kernel/names.ts';
import type { RingId } from '../../corosync/tools/tool.ts';

export type Opinion = 'quorate' | 'inquorate' | 'unclear';

/**
 * Whether a node considers itself quorate. quorumtool queries this three times (`Quorate:`, `Activity blocked`, the flag `Quorate`). During a
 * transition the answers may differ ("Quorate: No" with the flag Quorate was measured on Debian 12); then it is unclear.
 */
export const opinionOf = ({ quorate, activityBlocked, flags }: QuorumStatus): Opinion => {
  const flagged = flags.includes('Quorate');
  if (quorate && flagged && !activityBlocked) return 'quorate';
  return !quorate && !flagged ? 'inquorate' : 'unclear';
};

/** The node's own row of its membership table. */
export const ownRow = (status: QuorumStatus): QuorumMember | undefined =>
  status.members.find((member) => member.nodeId === status.nodeId);

/** What a row says about a node's device. */
export type RowVote = 'cast' | 'not-cast' | 'not-registered';

export const rowVote = (row: QuorumMember): RowVote => {
  if (row.device === null || row.device === 'not-registered') return 'not-registered';
  return row.device.alive && row.device.cast ? 'cast' : 'not-cast';
};

/**
 * Whether this node really counts the device's votes. The flags `A,V` remain after a reload without the device (measured on Debian 12).
 * So the device's own row must show the votes, too, and the total must be exactly the sum of the members' and the device's votes.
 */
export const countsDeviceVotes = (status: QuorumStatus, device: Device): boolean => {
  const row = ownRow(status);
  const nodeVotes = status.members.reduce((sum, member) => sum + member.votes, 0);
  return (
    row !== undefined &&
    rowVote(row) === 'cast' &&
    status.device?.votes === device.votes &&
    status.totalVotes === nodeVotes + device.votes
  );
};

/** The members' own votes. The two figures may differ while a membership forms, so the lower one counts. */
export const ownVotes = ({ totalVotes, device, members }: QuorumStatus): number =>
  Math.min(
    totalVotes - (device?.votes ?? 0),
    members.reduce((sum, { votes }) => sum + votes, 0),
  );

/** Without a connection, the flags `A,V` may be minutes old. */
export const isConnected = (daemon: QdeviceStatus): boolean => daemon.net.state === 'connected';

export type EffectiveVote = 'ack' | 'nack' | 'undecided';

const DECIDED: readonly Vote[] = ['ack', 'nack', 'noChange'];

/**
 * The current vote for a client. "No change (ACK)" is the normal state and means ACK. "Wait for reply (ACK)" and "Ask later (ACK)" only show
 * the previous vote while qnetd decides again (corosync-qdevice, `qnetd-ipc-cmd.c` and `qnetd-algo-ffsplit.c`), so they mean undecided.
 */
export const effectiveVote = ({ vote }: QnetdClient): EffectiveVote =>
  vote !== null && DECIDED.includes(vote.sent) ? (vote.stands ?? 'undecided') : 'undecided';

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

import type { Uptime } from '../../../corosync/tools/journal.ts';
import type { QdeviceStatus } from '../../../corosync/tools/qdevice-tool.ts';
import type { QuorumStatus } from '../../../corosync/tools/quorumtool.ts';
import type { RingId, ToolReading } from '../../../corosync/tools/tool.ts';
import { SECOND_MS, type Period } from '../../../kernel/time.ts';
import { rowVote } from '../opinion.ts';

/** A node's uptime, and the time in which it was read. */
export interface TimedUptime extends Uptime, Period {}

/** What one reading shows of a node's place in its cluster. */
export interface NodeStatus extends TimedUptime {
  /** Null if corosync does not run. */
  readonly ringId: RingId | null;
  readonly members: readonly number[];
  readonly isQuorate: boolean;
  readonly hasVote: boolean;
  /** corosync still counts the vote of a killed device for some seconds. */
  readonly isDeviceDown?: boolean;
  /** It stays the same only while the node does not boot, its members do not change, and its device keeps its connection. */
  readonly mark: string;
}

/** Where the journal of a node is to be read from. At that moment it had all members, quorum and the vote. */
export interface NodeCursor extends Uptime {
  readonly mark: string;
  readonly ringId: RingId | null;
  /** When this boot and the later ones that Umpire has seen began, by Umpire's clock. */
  readonly bootStarts: Readonly<Record<string, number>>;
  /** How far its journal has been used to correct the events. */
  readonly toldUntil?: number;
}

/** How far the journals of all nodes confirm the events. Later ones are partly guessed. */
export const completeUntil = ({ at, nodes }: { at: number; nodes: Readonly<Record<string, NodeCursor>> }): number =>
  Math.max(at, Math.min(...Object.values(nodes).map(({ toldUntil = 0 }) => toldUntil)));

interface Readings {
  readonly quorum: ToolReading<QuorumStatus>;
  readonly device: ToolReading<QdeviceStatus>;
}

/** @returns null if corosync hangs or was not understood */
export const statusOf = (uptime: TimedUptime, { quorum, device }: Readings): NodeStatus | null => {
  if (quorum.kind === 'unknown') return null;
  const status = quorum.kind === 'known' ? quorum.value : null;
  const own = status?.members.find(({ nodeId }) => nodeId === status.nodeId);
  const place = {
    ringId: status?.ringId ?? null,
    members: status?.members.map(({ nodeId }) => nodeId) ?? [],
    isQuorate: status?.quorate ?? false,
    hasVote: own !== undefined && rowVote(own) === 'cast',
  };
  const connectedSince = device.kind === 'known' ? device.value.net.connectedSince : null;
  const mark = JSON.stringify([uptime.bootId, place, connectedSince]);
  return { ...uptime, ...place, isDeviceDown: device.kind === 'down', mark };
};

export const isWhole = ({ members, isQuorate, hasVote, isDeviceDown }: NodeStatus, nodeCount: number): boolean =>
  isQuorate && hasVote && !isDeviceDown && members.length === nodeCount;

/** Without NTP, a node's uptime drifts by some seconds a day. Less is not worth storing. */
const DRIFT_MS = 2 * SECOND_MS;
/** A slow reading dates the boot too late, and with it the last sign of life before a crash. A quicker one corrects that. */
const LATE_MS = SECOND_MS / 2;

/** When the node has booted. An earlier result stays while the reading agrees with it, so that the times of events do not waver. */
export const bootStartOf = ({ uptimeMs, from, to }: TimedUptime, known: number | undefined): number =>
  known !== undefined && from - DRIFT_MS <= known + uptimeMs && known + uptimeMs <= to + LATE_MS
    ? known
    : to - uptimeMs;

/** As many as the journal is read for, and the one of the cursor. */
const MOST_BOOTS = 10;

export const withBootOf = (cursor: NodeCursor, status: NodeStatus): NodeCursor => {
  const all = { ...cursor.bootStarts, [status.bootId]: bootStartOf(status, cursor.bootStarts[status.bootId]) };
  const kept = Object.entries(all).filter(([id], at, { length }) => id === cursor.bootId || at >= length - MOST_BOOTS);
  return { ...cursor, bootStarts: Object.fromEntries(kept) };
};

/** corosync was asked a little before the uptime was read, so the journal is read from the start of the reading. */
export const cursorAt = (status: NodeStatus, before: NodeCursor | undefined): NodeCursor => {
  const { bootId, uptimeMs, from, to, mark, ringId } = status;
  const bootStarts = { [bootId]: bootStartOf(status, before?.bootStarts[bootId]) };
  return { bootId, uptimeMs: Math.max(0, uptimeMs - (to - from)), mark, ringId, bootStarts };
};

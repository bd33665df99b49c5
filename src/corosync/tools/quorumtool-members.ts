import { nodeId, type NodeId } from '../../kernel/names.ts';
import { refuseWhole, type LineReader } from './line-reader.ts';
import { hexadecimalU32, printableOrNothing, splitRemark, u32, type Printed } from './printed-values.ts';

/** One node's device column: registered with its three flags, or `not-registered` (printed NR). */
export type DeviceColumn =
  | { readonly alive: boolean; readonly cast: boolean; readonly masterWins: boolean }
  | 'not-registered';

export interface QuorumMember {
  readonly nodeId: NodeId;
  readonly votes: number;
  /** null where the table has no Qdevice column: no node has a device registered. */
  readonly device: DeviceColumn | null;
  readonly name: string;
  readonly local: boolean;
}

/** The row with node id 0. */
export interface DeviceRow {
  /** The votes that the device casts now. */
  readonly votes: number;
  /** Only set if the row contains "(votes n)". */
  readonly configuredVotes: number | null;
  readonly name: string;
}

/** The format of node ids, on their own line and in the first column of the table. */
interface IdFormat {
  readonly alone: Printed<NodeId>;
  readonly column: Printed<number>;
}

/** A column is 10 characters wide, right-aligned, and followed by a blank (`print_string_padded`). */
const COLUMN = 11;
const LOCAL = ' (local)';

const padded =
  <T>(value: Printed<T>): Printed<T> =>
  (text) => {
    const trimmed = text.trimStart().slice(0, -1);
    return text === `${trimmed.padStart(COLUMN - 1)} ` ? value(trimmed) : undefined;
  };

const nodeIdFrom =
  (value: Printed<number>): Printed<NodeId> =>
  (text) =>
    nodeId(value(text) ?? 0) ?? undefined;

/** As printed without `-H`. */
export const decimalIds: IdFormat = { alone: nodeIdFrom(u32), column: padded(u32) };
/** As printed with `-H`. */
export const hexadecimalIds: IdFormat = { alone: nodeIdFrom(hexadecimalU32), column: padded(hexadecimalU32) };

const deviceColumn: Printed<DeviceColumn> = (text) => {
  if (text === 'NR') return 'not-registered';
  const [match, alive, cast, masterWins] = /^(N?A),(N?V),(N?MW)$/.exec(text) ?? [];
  return match ? { alive: alive === 'A', cast: cast === 'V', masterWins: masterWins === 'MW' } : undefined;
};

/**
 * A name from nodelist.node.name or getnameinfo(3), without the text in square brackets that `corosync-quorumtool -X` adds after corosync 3.1.10.
 * Empty if corosync does not know an address (`node_name`).
 */
const memberName: Printed<string> = (text) => {
  const extra = text.endsWith(']') ? text.indexOf(' [') : -1;
  const name = extra < 0 ? text : text.slice(0, extra);
  return name.endsWith(LOCAL) ? undefined : printableOrNothing(name);
};

const memberRow =
  (ids: IdFormat, hasDevice: boolean, ownId: NodeId): Printed<QuorumMember> =>
  (row) => {
    const id = nodeId(ids.column(row.slice(0, COLUMN)) ?? 0);
    const votes = padded(u32)(row.slice(COLUMN, 2 * COLUMN));
    const device = hasDevice ? padded(deviceColumn)(row.slice(2 * COLUMN, 3 * COLUMN)) : null;
    const rest = row.slice((hasDevice ? 3 : 2) * COLUMN);
    const local = id === ownId;
    if (local && !rest.endsWith(LOCAL)) return undefined;
    const name = memberName(local ? rest.slice(0, -LOCAL.length) : rest);
    if (id === null || votes === undefined || device === undefined || name === undefined) return undefined;
    return { nodeId: id, votes, device, name, local };
  };

/** The last row: id 0, the votes cast on this node, an empty column, the device's name, and its votes in brackets if they are not cast here. */
const deviceRow =
  (ids: IdFormat): Printed<DeviceRow> =>
  (row) => {
    const votes = padded(u32)(row.slice(COLUMN, 2 * COLUMN));
    const [text, remark] = splitRemark(row.slice(3 * COLUMN));
    const name = printableOrNothing(text);
    const configured = remark?.startsWith('votes ') ? u32(remark.slice('votes '.length)) : undefined;
    if (ids.column(row.slice(0, COLUMN)) !== 0 || votes === undefined || name === undefined) return undefined;
    if (row.slice(2 * COLUMN, 3 * COLUMN) !== ' '.repeat(COLUMN)) return undefined;
    if (remark === null) return { votes, configuredVotes: null, name };
    return configured === undefined || votes !== 0 ? undefined : { votes, configuredVotes: configured, name };
  };

/** The row exists if any member has the device registered, and its brackets must match the local member's `V`. */
const deviceFits = (members: readonly QuorumMember[], device: DeviceRow | null): boolean => {
  const isRegistered = members.some((member) => member.device !== null && member.device !== 'not-registered');
  if (device === null || !isRegistered) return device === null && !isRegistered;
  const own = members.find((member) => member.local)?.device ?? 'not-registered';
  return own === 'not-registered' || own.cast === (device.configuredVotes === null);
};

const checkMembers = (members: readonly QuorumMember[], ownId: NodeId): void => {
  if (new Set(members.map((member) => member.nodeId)).size < members.length) refuseWhole('one row for each node id');
  if (members.length > 0 && !members.some((member) => member.local)) refuseWhole(`a row of node ${ownId} itself`);
};

/**
 * Parses the table of members, up to the end of the output (`display_nodes_data`).
 * @param ownId the node on which the tool ran; only its row is marked `(local)`
 * @throws Unreadable
 */
export const readMembershipTable = (
  lines: LineReader,
  ids: IdFormat,
  ownId: NodeId,
): { readonly members: readonly QuorumMember[]; readonly device: DeviceRow | null } => {
  lines.literally('', 'Membership information', '----------------------');
  const hasDevice = lines.nextStartsWith('    Nodeid      Votes    Qdevice Name');
  lines.literally(`    Nodeid      Votes ${hasDevice ? '   Qdevice ' : ''}Name`);
  const isDevice = (row: string): boolean => ids.column(row.slice(0, COLUMN)) === 0;
  const members: QuorumMember[] = [];
  let device: DeviceRow | null = null;
  for (let row = lines.peek(); row !== null; row = lines.peek()) {
    if (device !== null) lines.refuse('nothing after the row of the device');
    if (isDevice(row)) device = lines.line('the row of the device', deviceRow(ids));
    else members.push(lines.line('a member of the cluster', memberRow(ids, hasDevice, ownId)));
  }
  checkMembers(members, ownId);
  if (!deviceFits(members, device)) refuseWhole('a row of the device that fits the flags of the members');
  return { members, device };
};

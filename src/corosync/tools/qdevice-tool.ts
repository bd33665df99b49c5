import type { NodeId } from '../../kernel/names.ts';
import type { LineReader } from './line-reader.ts';
import {
  commaSeparated,
  decimalNodeId,
  localTime,
  milliseconds,
  oneOf,
  ringId,
  u32,
  u64Text,
  yesOrNo,
  type Printed,
} from './printed-values.ts';
import { readNetStatus, type QdeviceNet } from './qdevice-tool-net.ts';
import { cannotConnect, strictTool } from './strict-tool.ts';
import type { RingId, Tool } from './tool.ts';

/** `corosync-qdevice-tool -sv` */
export interface QdeviceStatus {
  readonly model: 'Net';
  readonly nodeId: NodeId;
  readonly heartbeatMs: number;
  readonly syncHeartbeatMs: number;
  readonly configVersion: string | null;
  readonly configuredNodes: readonly { readonly nodeId: NodeId; readonly dataCenterId: number | null }[];
  readonly heuristics: 'disabled' | 'enabled' | 'sync' | 'undefined';
  readonly ringId: RingId;
  readonly membership: readonly NodeId[];
  readonly quorate: boolean;
  readonly quorumNodes: readonly { readonly nodeId: NodeId; readonly state: 'member' | 'dead' | 'leaving' }[];
  readonly expectedVotes: number;
  readonly lastPoll: { readonly at: string; readonly castVote: boolean } | null;
  readonly net: QdeviceNet;
}

const heuristicsMode = oneOf({
  Disabled: 'disabled',
  Enabled: 'enabled',
  'Enabled only on sync': 'sync',
  Undefined: 'undefined',
} as const);

const nodeState = oneOf({ member: 'member', dead: 'dead', leaving: 'leaving' } as const);

/** `1`, or nothing at all before the first membership. */
const membership: Printed<readonly NodeId[]> = (text) => (text === '' ? [] : commaSeparated(decimalNodeId)(text));

const lastPoll: Printed<QdeviceStatus['lastPoll']> = (text) => {
  if (text === 'Never') return null;
  const castVote = text.endsWith(' (cast vote)');
  const at = localTime(castVote ? text.slice(0, -' (cast vote)'.length) : text);
  return at === undefined ? undefined : { at, castVote };
};

const configuredNode: Printed<QdeviceStatus['configuredNodes'][number]> = (text) => {
  const [id = '', dataCenter] = text.split(', Data center ID = ', 2);
  const nodeId = decimalNodeId(id);
  const dataCenterId = dataCenter === undefined ? null : u32(dataCenter);
  return nodeId === undefined || dataCenterId === undefined ? undefined : { nodeId, dataCenterId };
};

const quorumNode: Printed<QdeviceStatus['quorumNodes'][number]> = (text) => {
  const [id = '', printedState = ''] = text.split(', State = ', 2);
  const nodeId = decimalNodeId(id);
  const state = nodeState(printedState);
  return nodeId === undefined || state === undefined ? undefined : { nodeId, state };
};

/** A list with its heading. The indexes may have gaps, because votequorum also lists the device, as node 0. */
const readList = <T>(lines: LineReader, heading: string, member: Printed<T>): readonly T[] => {
  lines.literally(heading);
  return lines.fields('    ', (text) => {
    // `0<tab>Node ID = 1`: the number before the tab is an internal index of the daemon.
    const [, index = '', rest = ''] = /^(\d+)\tNode ID = (.*)$/s.exec(text) ?? [];
    return u32(index) === undefined ? undefined : member(rest);
  });
};

const readStatus = (lines: LineReader): QdeviceStatus => {
  lines.literally('Qdevice information', '-------------------');
  const daemon = {
    model: lines.field('Model:\t\t\t', oneOf({ Net: 'Net' } as const)),
    nodeId: lines.field('Node ID:\t\t', decimalNodeId),
    heartbeatMs: lines.field('HB interval:\t\t', milliseconds),
    syncHeartbeatMs: lines.field('Sync HB interval:\t', milliseconds),
    configVersion: lines.optionalField('Configuration version:\t', u64Text),
    configuredNodes: readList(lines, 'Configured node list:', configuredNode),
    heuristics: lines.field('Heuristics:\t\t', heuristicsMode),
    ringId: lines.field('Ring ID:\t\t', ringId),
    membership: lines.field('Membership node list:\t', membership),
    quorate: lines.field('Quorate:\t\t', yesOrNo),
    quorumNodes: readList(lines, 'Quorum node list:', quorumNode),
    expectedVotes: lines.field('Expected votes:\t\t', u32),
    lastPoll: lines.field('Last poll call:\t\t', lastPoll),
  };
  lines.literally('');
  const heuristicsRun = daemon.heuristics === 'enabled' || daemon.heuristics === 'sync';
  return { ...daemon, net: readNetStatus(lines, heuristicsRun) };
};

/**
 * The status of the device daemon on a node. Exit codes: 0 success, 1 usage, 2 internal error, 3 no connection, 4 the daemon returned an error
 * (qdevices/corosync-qdevice-tool.c). Supports corosync-qdevice 3.0.0 to 3.0.4 and that of corosync 2.4.3 to 2.4.6. The output of older
 * versions, which have no heuristics, is not supported.
 */
export const qdeviceTool: Tool<QdeviceStatus> = strictTool({
  code: 'qdevice',
  command: ['corosync-qdevice-tool', '-sv'],
  daemon: 'corosync-qdevice',
  hungCode: 'qdevice_hung',
  saysDown: cannotConnect("Can't connect to QDevice socket (is QDevice running?)"),
  exitCodes: [0],
  read: readStatus,
});

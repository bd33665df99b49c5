import type { KnownCause } from '../../kernel/findings/tool-failures.ts';
import type { NodeId } from '../../kernel/names.ts';
import { refuseWhole, type LineReader } from './line-reader.ts';
import { decimalRingId, oneOf, positiveInt, printableText, ringId, yesOrNo, type Printed } from './printed-values.ts';
import {
  decimalIds,
  hexadecimalIds,
  readMembershipTable,
  type DeviceRow,
  type QuorumMember,
} from './quorumtool-members.ts';
import { strictTool } from './strict-tool.ts';
import type { RingId, Tool } from './tool.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';

export type QuorumFlag = (typeof FLAGS)[number];

/**
 * `corosync-quorumtool -s`: one node's view. It only lists current members. `quorate` is the line "Quorate:", and `flags` the line "Flags:". The
 * tool queries them separately. So while a membership forms, they may contradict each other, the device may have a flag but no row, and the
 * votes of the old members may appear with the new total (measured on Debian 12). These values are returned as printed.
 */
export interface QuorumStatus {
  readonly provider: string;
  readonly nodeCount: number;
  readonly nodeId: NodeId;
  readonly ringId: RingId;
  readonly quorate: boolean;
  readonly expectedVotes: number;
  readonly highestExpected: number;
  readonly totalVotes: number;
  readonly quorum: number;
  readonly activityBlocked: boolean;
  readonly flags: readonly QuorumFlag[];
  readonly members: readonly QuorumMember[];
  readonly device: DeviceRow | null;
}

/** In the order in which `display_quorum_data` prints them. */
const FLAGS = [
  '2Node',
  'Quorate',
  'WaitForAll',
  'LastManStanding',
  'AutoTieBreaker',
  'AllowDownscale',
  'Qdevice',
] as const;

/** Printed if the tool cannot connect to corosync; in the spelling of `init_all`. */
const CANNOT_CONNECT = [
  'Cannot initialize CMAP service',
  'Cannot initialize QUORUM service',
  'Cannot initialise CFG service',
  'Cannot initialise VOTEQUORUM service',
];

/** Each flag is followed by one blank. */
const flagList: Printed<readonly QuorumFlag[]> = (text) => {
  const printed = text.split(' ');
  if (printed.pop() !== '') return undefined;
  const flags = FLAGS.filter((flag) => printed.includes(flag));
  return flags.join(' ') === printed.join(' ') ? flags : undefined;
};

const activity = oneOf({ ' ': false, 'Activity blocked': true });

/** `2  ` or `2 Activity blocked` */
const quorumLine: Printed<{ readonly quorum: number; readonly activityBlocked: boolean }> = (text) => {
  const blank = text.indexOf(' ');
  const quorum = positiveInt(text.slice(0, Math.max(blank, 0)));
  const activityBlocked = activity(text.slice(blank + 1));
  return quorum === undefined || activityBlocked === undefined ? undefined : { quorum, activityBlocked };
};

/** ctime(3), which does not depend on the locale. */
const ctime: Printed<string> = (text) =>
  /^[A-Z][a-z]{2} [A-Z][a-z]{2} [ 1-3][0-9] [0-9]{2}:[0-9]{2}:[0-9]{2} [0-9]{4}$/.test(text) ? text : undefined;

/**
 * The line "Quorate:" and the exit code come from one variable, so they must match. Since 3.0.2 the exit code is 0 if quorate and 2 if not; before
 * that it was the variable itself, 1 and 0. Those old versions print the ring id in decimal, as 3.0.2 still does (`show_status`).
 */
const exitCodeFits = (exitCode: number, quorate: boolean, ringIdIsDecimal: boolean): boolean =>
  exitCode === (quorate ? 0 : 2) || (ringIdIsDecimal && exitCode === (quorate ? 1 : 0));

const readVotes = (lines: LineReader) => {
  lines.literally('', 'Votequorum information', '----------------------');
  const expectedVotes = lines.field('Expected votes:   ', positiveInt);
  const highestExpected = lines.field('Highest expected: ', positiveInt);
  const totalVotes = lines.field('Total votes:      ', positiveInt);
  const { quorum, activityBlocked } = lines.field('Quorum:           ', quorumLine);
  const flags = lines.field('Flags:            ', flagList);
  if (activityBlocked === flags.includes('Quorate')) refuseWhole('"Activity blocked" only without the flag Quorate');
  return { expectedVotes, highestExpected, totalVotes, quorum, activityBlocked, flags };
};

/**
 * Parses the complete output of `corosync-quorumtool -s`, with node ids in decimal or, with `-H`, in hexadecimal. Supports corosync 2.4 to 3.1
 * (tools/corosync-quorumtool.c).
 * @throws Unreadable
 */
export const readQuorumStatus = (lines: LineReader, exitCode: number): QuorumStatus => {
  lines.literally('Quorum information', '------------------');
  lines.field('Date:             ', ctime);
  const provider = lines.field('Quorum provider:  ', printableText);
  const nodeCount = lines.field('Nodes:            ', positiveInt);
  const ids = lines.nextStartsWith('Node ID:          0x') ? hexadecimalIds : decimalIds;
  const nodeId = lines.field('Node ID:          ', ids.alone);
  const ringIdIsDecimal = lines.peek()?.includes('/') ?? false;
  const ring = lines.field('Ring ID:          ', ringIdIsDecimal ? decimalRingId : ringId);
  const quorate = lines.field('Quorate:          ', yesOrNo);
  if (!exitCodeFits(exitCode, quorate, ringIdIsDecimal)) refuseWhole(`not exit code ${exitCode} with this "Quorate:"`);
  const votes = readVotes(lines);
  const table = readMembershipTable(lines, ids, nodeId);
  if (table.members.length !== nodeCount) refuseWhole(`as many rows as "Nodes:" says, ${nodeCount}`);
  return { provider, nodeCount, nodeId, ringId: ring, quorate, ...votes, ...table };
};

/**
 * Whether the tool could not connect to corosync. The output is the same if the user lacks permission (measured on Debian 12), so only root's
 * result proves that corosync is down.
 */
export const corosyncIsDown = ({ exitCode, stderr }: ToolOutput): boolean =>
  exitCode === 1 && stderr.split('\n').some((line) => CANNOT_CONNECT.includes(line));

const causeOf = ({ stdout, stderr }: ToolOutput): KnownCause | null => {
  // Up to 2.3, the ring id is a bare number.
  if (/^Ring ID: {10}\d+\n/m.test(stdout) && stdout.includes('corosync_votequorum')) return 'corosync-too-old';
  return stdout === '' && stderr.includes('CS_ERR_BAD_HANDLE') ? 'no-quorum-provider' : null;
};

/**
 * A node's view of its cluster's quorum. Exit codes: 0 quorate, 2 not quorate, 1 error (up to corosync 3.0.1: 1 quorate, 0 not quorate, 255
 * error). Also parses the output of `-siH`.
 * "Unable to get node … info" makes the output unknown, because the row of that node then comes from uninitialised memory
 * (`display_nodes_data`).
 */
export const quorumtool: Tool<QuorumStatus> = strictTool({
  code: 'quorumtool',
  command: ['corosync-quorumtool', '-s'],
  daemon: 'corosync',
  hungCode: 'corosync_hung',
  saysDown: (output) => output.stdout === '' && corosyncIsDown(output),
  causeOf,
  exitCodes: [0, 1, 2],
  read: readQuorumStatus,
});

import { warning, type Finding } from '../../kernel/finding.ts';
import { clusterName, type NodeId } from '../../kernel/names.ts';
import { escaped, refuseWhole, type LineReader } from './line-reader.ts';
import {
  claimedNodeId,
  commaSeparated,
  endpoint,
  milliseconds,
  oneOf,
  ringId,
  splitRemark,
  u32,
  u64Text,
  type Printed,
} from './printed-values.ts';
import type { QnetdStatus } from './qnetd-status.ts';
import {
  algorithm,
  heuristicsResult,
  tieBreaker,
  vote,
  type Algorithm,
  type Heuristics,
  type TieBreaker,
  type Vote,
} from './qnetd-words.ts';
import type { RingId } from './tool.ts';

/** One node's connection to qnetd. */
export interface QnetdClient {
  readonly nodeId: NodeId;
  readonly address: string;
  readonly port: number;
  readonly heartbeatMs: number;
  readonly configVersion: string | null;
  readonly configuredNodes: readonly NodeId[] | null;
  readonly ringId: RingId;
  readonly membership: readonly NodeId[] | null;
  readonly heuristics: Heuristics;
  readonly tls: { readonly active: boolean; readonly certificateVerified: boolean };
  /** Both lists and the vote are null between INIT and the first answer. `stands` is the value in brackets, or `sent` itself when that is ack or nack. */
  readonly vote: { readonly sent: Vote; readonly stands: 'ack' | 'nack' | null } | null;
}

/** One cluster of `corosync-qnetd-tool -l -v`. */
export interface QnetdCluster {
  /** As printed when `clusterName` allows it; else escaped, and then never equal to a name that is allowed. */
  readonly name: string;
  readonly algorithm: Algorithm;
  readonly keepActivePartitionTieBreaker: boolean;
  readonly tieBreaker: TieBreaker;
  readonly clients: readonly QnetdClient[];
}

const CLUSTER = 'Cluster "';
const CLUSTER_END = '":';
const ALGORITHM = '    Algorithm:\t\t';
const NODE = '    Node ID ';
const KEEPS_ACTIVE_PARTITION = 'KAP Tie-breaker';

/** The longest name that is shown in full. */
const SHOWN_NAME = 255;

const algorithmLine: Printed<Pick<QnetdCluster, 'algorithm' | 'keepActivePartitionTieBreaker'>> = (text) => {
  const [word, remark] = splitRemark(text);
  const known = algorithm(word);
  if (known === undefined || (remark !== null && remark !== KEEPS_ACTIVE_PARTITION)) return undefined;
  return { algorithm: known, keepActivePartitionTieBreaker: remark !== null };
};

/** `1 (7)`: a node, and its data center if that is not 0. */
const listedNode: Printed<NodeId> = (text) => {
  const [id, dataCenter] = splitRemark(text);
  return dataCenter !== null && u32(dataCenter) === undefined ? undefined : claimedNodeId(id);
};

const nodeList = commaSeparated(listedNode);

/** `Pass (membership: Pass, regular: Undefined)`: the verdict, which is made of the two in brackets. */
const heuristics: Printed<QnetdClient['heuristics']> = (text) => {
  const parts = /^([A-Z][a-z]+) \(membership: ([A-Z][a-z]+), regular: ([A-Z][a-z]+)\)$/.exec(text);
  const read = (parts ?? []).slice(1).map(heuristicsResult);
  return read.includes(undefined) ? undefined : read[0];
};

const tlsActive = oneOf<QnetdClient['tls']>({
  No: { active: false, certificateVerified: false },
  Yes: { active: true, certificateVerified: false },
  'Yes (client certificate verified)': { active: true, certificateVerified: true },
});

const ackOrNack = oneOf({ ACK: 'ack', NACK: 'nack' } as const);

/** `No change (ACK)`. A sent ACK or NACK is in force at once, so qnetd never prints a different value in brackets after it. */
const voteLine: Printed<NonNullable<QnetdClient['vote']>> = (text) => {
  const [word, remark] = splitRemark(text);
  const sent = vote(word);
  const inBrackets = remark === null ? null : ackOrNack(remark);
  if (sent === undefined || inBrackets === undefined) return undefined;
  if (sent !== 'ack' && sent !== 'nack') return { sent, stands: inBrackets };
  return inBrackets === null || inBrackets === sent ? { sent, stands: sent } : undefined;
};

const readClient = (lines: LineReader): QnetdClient => {
  const nodeId = lines.field(NODE, (text) => (text.endsWith(':') ? claimedNodeId(text.slice(0, -1)) : undefined));
  const { host: address, port } = lines.field('        Client address:\t\t', endpoint);
  return {
    nodeId,
    address,
    port,
    heartbeatMs: lines.field('        HB interval:\t\t', milliseconds),
    configVersion: lines.optionalField('        Configuration version:\t', u64Text),
    configuredNodes: lines.optionalField('        Configured node list:\t', nodeList),
    ringId: lines.field('        Ring ID:\t\t', ringId),
    membership: lines.optionalField('        Membership node list:\t', nodeList),
    heuristics: lines.field('        Heuristics:\t\t', heuristics),
    tls: lines.field('        TLS active:\t\t', tlsActive),
    vote: lines.optionalField('        Vote:\t\t\t', voteLine),
  };
};

/**
 * The name between `Cluster "` and `":`, as qnetd holds it: any bytes that a client sent, line breaks too. It ends at
 * the first `":` with the algorithm in the next line, which is never later than its true end. A line that begins like a
 * cluster always begins one, so that neither a name nor a damaged line can swallow the cluster that follows.
 */
const readName = (lines: LineReader): string => {
  const parts = [lines.field(CLUSTER, (text) => text)];
  while (!(parts.at(-1)?.endsWith(CLUSTER_END) && lines.nextStartsWith(ALGORITHM))) {
    if (lines.nextStartsWith(CLUSTER)) lines.refuse('the algorithm of a cluster');
    parts.push(lines.take('the end of the name of a cluster'));
  }
  return parts.join('\n').slice(0, -CLUSTER_END.length);
};

const readCluster = (lines: LineReader): QnetdCluster => {
  const name = readName(lines);
  const { algorithm: printedAlgorithm, keepActivePartitionTieBreaker } = lines.field(ALGORITHM, algorithmLine);
  const breaker = lines.field('    Tie-breaker:\t', tieBreaker);
  const clients = [readClient(lines)];
  while (lines.nextStartsWith(NODE)) clients.push(readClient(lines));
  return { name, algorithm: printedAlgorithm, keepActivePartitionTieBreaker, tieBreaker: breaker, clients };
};

const shown = (name: string): string => (clusterName(name).ok ? name : escaped(name, SHOWN_NAME));

/**
 * Reads the clusters that are connected to qnetd, and the vote that each of their nodes holds (`qnetd_ipc_cmd_list`).
 *
 * Trust. qnetd prints names unescaped, and without `-s req` it accepts any name from any client. A name that `clusterName` does not allow is
 * reported escaped. With quotes and line breaks, a name can imitate whole clusters, which the text alone does not reveal. So:
 * - a connected cluster cannot be replaced: its own lines are printed, too, so its name appears twice and the whole list becomes unknown (a
 *   hostile client can thus block this reading, but not forge it);
 * - a cluster that is not connected can be imitated, just as by connecting under its name. qnetd then counts fewer clusters than the list
 *   shows, which `listContradictsStatus` detects. Only `-s req` and certificates keep such clients away.
 * Contradictory data of a cluster's clients, such as two with one node id, affects only that cluster. It is read as it is, and the rules for
 * clients judge it.
 * @throws Unreadable
 */
export const readClusters = (lines: LineReader): readonly QnetdCluster[] => {
  const clusters: QnetdCluster[] = [];
  while (lines.peek() !== null) clusters.push(readCluster(lines));
  if (new Set(clusters.map((cluster) => cluster.name)).size < clusters.length)
    refuseWhole('each cluster once: one of them is forged');
  return clusters.map((cluster) => ({ ...cluster, name: shown(cluster.name) }));
};

/**
 * Checks that a list contains as many clusters as qnetd counts in its status, and no more clients. A client may connect between the two
 * readings, so after one contradiction both should be read again.
 * @returns null if the two agree
 */
export const listContradictsStatus = (
  clusters: readonly QnetdCluster[],
  status: QnetdStatus,
  subject: string,
): Finding | null => {
  const listed = clusters.length;
  const clients = clusters.reduce((sum, cluster) => sum + cluster.clients.length, 0);
  const { connectedClusters, connectedClients } = status;
  if (listed === connectedClusters && clients <= connectedClients) return null;
  return warning('qnetd_list_contradicts_status', subject, {
    listedClusters: listed,
    listedClients: clients,
    connectedClusters,
    connectedClients,
  });
};

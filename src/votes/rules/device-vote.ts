import type { NodeId } from '../../kernel/names.ts';
import type { TieBreaker } from '../../corosync/tools/qnetd-tool.ts';
import type { Device } from './arithmetic.ts';

/** An explanation for users, and the source of the rule behind it. */
export interface Reason {
  readonly text: string;
  readonly source: string;
}

/** Nodes that see each other. */
export type Partition = readonly NodeId[];

/** The nodes to which qnetd sends ACK. Only they may count the device's votes. */
export interface Grant {
  readonly holders: readonly NodeId[];
  readonly reason: Reason;
}

/** The names of nodes, for explanations. */
export type NodeNames = ReadonlyMap<NodeId, string>;

/** What qnetd sees in a stable state, if heuristics are off. */
export interface Ballot {
  readonly device: Device;
  /** `nodelist` of corosync.conf, whether up or not. */
  readonly configured: readonly NodeId[];
  readonly partitions: readonly Partition[];
  /** Running nodes whose device is not connected to qnetd. None by default. */
  readonly disconnected?: readonly NodeId[];
  readonly tieBreaker: TieBreaker;
  /** The nodes that last had the vote; null if unknown, and then keepActivePartitionTieBreaker has no effect. */
  readonly activePartition: Partition | null;
  readonly names?: NodeNames;
}

const FFSPLIT = 'corosync-qdevice qnetd-algo-ffsplit.c:qnetd_algo_ffsplit_partition_cmp';
const LMS = 'corosync-qdevice qnetd-algo-lms.c:do_lms_algorithm';

/** `pve-1 and pve-2`; without names `nodes 1 and 2`, `node 3` */
export const nodesInWords = (nodes: readonly NodeId[], names?: NodeNames): string => {
  const words = nodes.map((id) => names?.get(id) ?? String(id));
  const last = words.pop();
  if (last === undefined) return 'no node';
  const list = words.length === 0 ? last : `${words.join(', ')} and ${last}`;
  if (names) return list;
  return nodes.length === 1 ? `node ${list}` : `nodes ${list}`;
};

const is = (nodes: readonly NodeId[]): string => (nodes.length === 1 ? 'is' : 'are');

export const grant = (holders: readonly NodeId[], text: string, source: string): Grant => ({
  holders,
  reason: { text, source },
});

export const preferredNode = (tieBreaker: TieBreaker, among: readonly NodeId[]): NodeId | undefined => {
  if (tieBreaker !== 'lowest' && tieBreaker !== 'highest') return tieBreaker;
  const ascending = among.toSorted((a, b) => a - b);
  return tieBreaker === 'lowest' ? ascending[0] : ascending.at(-1);
};

const tieBreakerInWords = (tieBreaker: TieBreaker): string =>
  typeof tieBreaker === 'number' ? `node ${tieBreaker}` : `the ${tieBreaker} node id`;

/** qnetd knows a partition only through its connected nodes, and only they can get the vote. */
const clientsIn = (partition: Partition, { disconnected = [] }: Ballot): Partition =>
  partition.filter((id) => !disconnected.includes(id));

const withMostClients = (partitions: readonly Partition[], ballot: Ballot): Partition[] => {
  const most = Math.max(1, ...partitions.map((partition) => clientsIn(partition, ballot).length));
  return partitions.filter((partition) => clientsIn(partition, ballot).length === most);
};

/**
 * Two halves of exactly the same size. The one with more connected nodes wins. Then comes keepActivePartitionTieBreaker: the half that had
 * the vote keeps it, when only one of them has a node that had it. Then the tie-breaker, taken from the CONFIGURED nodes.
 */
const ffsplitBetweenHalves = (halves: readonly Partition[], ballot: Ballot): Grant => {
  const to = (half: Partition, text: (holders: string) => string): Grant => {
    const holders = clientsIn(half, ballot);
    return grant(holders, `ffsplit: the halves are equal, ${text(nodesInWords(holders, ballot.names))}.`, FFSPLIT);
  };
  const [leader, rival] = withMostClients(halves, ballot);
  if (leader && !rival)
    return to(leader, (holders) => `so the vote goes to the half with more connected nodes: ${holders}`);
  const [active, alsoActive] = halves.filter((half) => half.some((id) => ballot.activePartition?.includes(id)));
  if (active && !alsoActive) {
    return to(
      active,
      (holders) => `and ${holders} had the vote before (keepActivePartitionTieBreaker), so that half keeps it`,
    );
  }
  const preferred = preferredNode(ballot.tieBreaker, ballot.configured);
  const winner = halves.find((half) => half.some((id) => id === preferred)) ?? [];
  return to(
    winner,
    (holders) => `so the tie-breaker (${tieBreakerInWords(ballot.tieBreaker)}) gives the vote to ${holders}`,
  );
};

/** ffsplit never votes for less than half of the configured nodes, so with one vote no two partitions can be quorate. */
const ffsplit = (ballot: Ballot): Grant => {
  const halves = ballot.partitions.filter((partition) => 2 * partition.length >= ballot.configured.length);
  const [only] = halves;
  if (only === undefined) {
    return grant([], 'ffsplit: no partition has half of the configured nodes, so no node gets the vote.', FFSPLIT);
  }
  if (halves.length > 1) return ffsplitBetweenHalves(halves, ballot);
  const half = 2 * only.length === ballot.configured.length ? 'half' : 'more than half';
  const holders = clientsIn(only, ballot);
  const result =
    holders.length > 0
      ? `, so the vote goes to ${nodesInWords(holders, ballot.names)}`
      : '. But no device there is connected to the arbiter, so no node gets the vote';
  return grant(
    holders,
    `ffsplit: ${nodesInWords(only, ballot.names)} ${is(only)} ${half} of the ${ballot.configured.length} configured nodes and no other partition is as large${result}.`,
    FFSPLIT,
  );
};

/**
 * lms between equally large partitions. Unlike ffsplit it takes the lowest or highest id among the CONNECTED nodes, even
 * of a smaller partition. And a tie-breaker given as a node id is compared with the asking client itself
 * (`client->tie_breaker.node_id == client->node_id`), so that only this one node gets ACK, not its neighbours.
 */
const lmsBetweenEquals = (partitions: readonly Partition[], { tieBreaker, names }: Ballot): Grant => {
  const preferred = preferredNode(tieBreaker, partitions.flat());
  const partition = partitions.find((candidate) => candidate.some((id) => id === preferred)) ?? [];
  const holders = typeof tieBreaker === 'number' ? partition.filter((id) => id === preferred) : partition;
  return grant(
    holders,
    `lms: the largest partitions are equal, so the tie-breaker (${tieBreakerInWords(tieBreaker)}) gives the votes to ${nodesInWords(holders, names)}.`,
    LMS,
  );
};

/** lms measures a partition by its connected nodes alone (`qnetd-algo-utils.c:qnetd_algo_create_partitions`). */
const lms = (ballot: Ballot): Grant => {
  const partitions = ballot.partitions
    .map((partition) => clientsIn(partition, ballot))
    .filter((clients) => clients.length > 0);
  const [leader, rival] = withMostClients(partitions, ballot);
  if (leader === undefined) return grant([], 'lms: no node is connected, so no node gets the votes.', LMS);
  if (rival) return lmsBetweenEquals(partitions, ballot);
  const which = partitions.length === 1 ? 'the only partition' : 'the largest partition';
  const text = `lms: ${nodesInWords(leader, ballot.names)} ${is(leader)} ${which} that the arbiter sees, which gets the votes.`;
  return grant(leader, text, LMS);
};

/** Which nodes get the device's votes in a stable state. With lms, a client that has just connected may wait longer. */
export const deviceVote = (ballot: Ballot): Grant =>
  ballot.device.algorithm === 'ffsplit' ? ffsplit(ballot) : lms(ballot);

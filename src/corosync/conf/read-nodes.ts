import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { ipAddress } from '../../kernel/ip-address.ts';
import { hostAddress, nodeId, type NodeId } from '../../kernel/names.ts';
import { numberAt, type Cmap, type StoredValue } from './cmap.ts';

/** A node as `nodelist` names it. */
export interface ConfNode {
  readonly nodeId: NodeId;
  /** null when the file gives none; corosync then goes by the addresses. */
  readonly name: string | null;
  /** ring0_addr to ring7_addr, in that order; at least one. As written: a name or an address. */
  readonly addresses: readonly { readonly ring: number; readonly address: string }[];
  /** 1 when the file does not say (votequorum.c:votequorum_read_nodelist_configuration). */
  readonly quorumVotes: number;
}

/** A node in the nodelist of the running corosync. */
export interface RunningNode {
  /** Its ring0_addr. */
  readonly address: string;
  readonly nodeId: number | null;
  readonly isLocal: boolean;
}

/** The keys of one node, by their name inside the node's section. */
type NodeKeys = ReadonlyMap<string, StoredValue>;

/**
 * @returns the nodes in the file's order, or everything that is missing: the list itself, a node's id or address, or
 * two nodes with the same id. knet needs explicit ids (totemconfig.c: "Knet requires an explicit nodeid"), corosync-qdevice
 * needs the list.
 */
export const readNodes = (cmap: Cmap, running: readonly RunningNode[] = []): Result<readonly ConfNode[]> => {
  const entries = nodeEntries(cmap);
  if (entries.length === 0) return fail(error('nodelist_missing', 'nodelist'));
  const read = entries.map((keys, index) => readNode(keys, index, readId(keys, index, cmap, running)));
  const nodes = read.flatMap((node) => (node.ok ? [node.value] : []));
  const findings = [...read.flatMap((node) => node.findings), ...repeatedIds(nodes)];
  return findings.length === 0 ? succeed(nodes) : fail(...findings);
};

/** How many nodes votequorum counts: empty sections are ignored. */
export const countNodes = (cmap: Cmap): number => nodeEntries(cmap).length;

/** The votes of each node, readable even where the rest of the list is not. */
export const nodeVotes = (cmap: Cmap): readonly number[] => nodeEntries(cmap).map(votesOf);

const NODE_KEY = /^nodelist\.node\.(\d+)\.(.+)$/;

const nodeEntries = (cmap: Cmap): readonly NodeKeys[] => {
  const nodes = new Map<number, Map<string, StoredValue>>();
  for (const [path, value] of cmap) {
    const [, position, key] = NODE_KEY.exec(path) ?? [];
    if (position === undefined || key === undefined) continue;
    nodes.getOrInsert(Number(position), new Map()).set(key, value);
  }
  return [...nodes].sort(([a], [b]) => a - b).map(([, node]) => node);
};

const votesOf = (keys: NodeKeys): number => numberAt(keys, 'quorum_votes') ?? 1;

const firstLineOf = (keys: NodeKeys): number => Math.min(...[...keys.values()].map(({ line }) => line));

const readNode = (keys: NodeKeys, index: number, id: Result<NodeId>): Result<ConfNode> => {
  const addresses = readAddresses(keys);
  if (addresses.length === 0)
    return fail(error('node_address_missing', nodeName(index), { index, line: firstLineOf(keys) }));
  const wrong = [...keys].filter(([key, { text }]) => /^ring[0-7]_addr$/.test(key) && text && !mayResolve(text));
  if (wrong.length > 0)
    return fail(
      ...wrong.map(([key, { line }]) => error('node_address_not_allowed', `${nodeName(index)}.${key}`, { line })),
    );
  return id.ok
    ? succeed({ nodeId: id.value, name: keys.get('name')?.text ?? null, addresses, quorumVotes: votesOf(keys) })
    : id;
};

/** Corosync asks getaddrinfo(3), which also accepts leading zeros, an IPv6 zone, a final dot, and underscores in /etc/hosts. */
const mayResolve = (text: string): boolean =>
  ipAddress(text.replace(/\b0+(?=\d)/g, '')) !== null ||
  hostAddress(text.replace(/%[\w.-]+$|\.$/, '').replaceAll('_', 'x')).ok;

const readId = (keys: NodeKeys, index: number, cmap: Cmap, running: readonly RunningNode[]): Result<NodeId> => {
  const address = keys.get('ring0_addr')?.text ?? '';
  const runningId = running.find((node) => node.address === address)?.nodeId ?? null;
  const number = numberAt(keys, 'nodeid') ?? generatedId(address, cmap, runningId);
  const line = keys.get('nodeid')?.line ?? firstLineOf(keys);
  if (number === null)
    return fail(error('node_id_missing', nodeName(index), { index, line, ...(runningId !== null && { runningId }) }));
  const id = nodeId(number);
  return id === null ? fail(error('node_id_not_allowed', nodeName(index), { index, line })) : succeed(id);
};

/**
 * With udp and udpu, the IPv4 address serves as the id (totemconfig.c:generate_nodeid; the device does the same). Only the node
 * can resolve a host name, so then the running id counts.
 */
const generatedId = (address: string, cmap: Cmap, runningId: number | null): number | null => {
  if (!/^udpu?$/.test(cmap.get('totem.transport')?.text ?? '')) return null;
  const ip = ipAddress(address);
  if (ip === null) return runningId;
  const bits = cmap.get('totem.clear_node_high_bit')?.text === 'yes' ? 31 : 32;
  return ip.family === 4 ? Number(BigInt.asUintN(bits, ip.value)) : null;
};

const readAddresses = (keys: NodeKeys): ConfNode['addresses'] =>
  [0, 1, 2, 3, 4, 5, 6, 7].flatMap((ring) => {
    const address = keys.get(`ring${ring}_addr`)?.text;
    return address ? [{ ring, address }] : [];
  });

const repeatedIds = (nodes: readonly ConfNode[]): readonly Finding[] => {
  const ids = nodes.map((node) => node.nodeId);
  const repeated = new Set(ids.filter((id, index) => ids.indexOf(id) !== index));
  return [...repeated].map((id) => error('node_id_repeated', 'nodelist.node.nodeid', { id }));
};

const nodeName = (index: number): string => `nodelist.node.${index}`;

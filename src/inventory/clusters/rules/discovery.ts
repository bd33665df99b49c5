import { parse } from '../../../corosync/conf/parse.ts';
import type { ConfNode } from '../../../corosync/conf/read-nodes.ts';
import { readConf } from '../../../corosync/conf/read.ts';
import { isPveClusterStopped, pveClusterStopped } from '../../../corosync/facts/pve-cluster.ts';
import { peerKeysOf, ringOf } from '../../../corosync/facts/ring.ts';
import { answer, listing, type Sections } from '../../../corosync/facts/sections.ts';
import { error, fail, succeed, type Result } from '../../../kernel/finding.ts';
import type { Undiscovered } from '../../../kernel/findings/records.ts';
import { hostAddress } from '../../../kernel/names.ts';

/** Corosync allows 384 nodes (PROCESSOR_COUNT_MAX), but no clusters beyond 32 are known. */
export const MAX_NODES = 32;
/** Limits how many addresses one node can make the service try for each of the others. */
const MAX_CANDIDATES = 6;
/** These mean another machine to the service than to the node: loopback, unspecified and link-local addresses. */
const LOCAL = /^(localhost$|(::ffff:)?(127|0|169\.254)\.|::1?$|fe80:)/;

export interface ListedNode {
  readonly nodeId: number;
  readonly name: string | null;
  /** Where its sshd may be, most likely first. From the service, any of them may lead to another host. */
  readonly candidates: readonly string[];
  /** Whether the running corosync of the node that was asked has it as a member. */
  readonly isMember: boolean;
  /** The fingerprints of the SSH host keys that the node that was asked sees at its ring addresses. */
  readonly hostKeys: readonly string[];
}

export interface ListedCluster {
  readonly name: string;
  readonly kind: 'pve' | 'corosync';
  /** The id of the node that was asked. */
  readonly self: number;
  readonly nodes: readonly ListedNode[];
}

/** Reads the output of `discover-cluster.sh` on the node at this address. */
export const listedCluster = (
  sections: Sections,
  address: string,
  fingerprintOf: (base64: string) => string,
): Result<ListedCluster> => {
  const notFound = (obstacle: Undiscovered) => fail(error('cluster_not_discovered', address, obstacle));
  if (isPveClusterStopped(sections)) return fail(pveClusterStopped(address));
  const config = answer(sections, 'config') ?? '';
  if (config.length % 4 !== 0 || !/^[A-Za-z0-9+/]+={0,2}$/.test(config)) return notFound({ reason: 'no-config' });
  const conf = parse(atob(config));
  const view = conf.ok ? readConf(conf.value) : conf;
  if (!view.ok) return view;
  const { clusterName: name, nodes: listed } = view.value;
  if (listed.length < 2 || listed.length > MAX_NODES)
    return notFound({ reason: 'node-count', listed: listed.length, max: MAX_NODES });

  const pairs = ['members', 'resolved']
    .flatMap((part) => listing(sections, part).split('\n'))
    .map((line) => line.split(' '));
  const resolve = (host: string | null) => pairs.flatMap(([from, to]) => (from === host && to ? [to] : []));
  const own = [address, ...listing(sections, 'ownAddresses').trim().split(' ')];
  const ring = ringOf(sections);
  const found = listed.map((node) => ({
    nodeId: node.nodeId,
    name: node.name,
    candidates: candidatesOf(node, resolve),
    isMember: ring?.members.includes(node.nodeId) ?? false,
    hostKeys: peerKeysOf(sections, node.nodeId).map(fingerprintOf),
  }));
  const self =
    found.find(({ nodeId }) => nodeId === ring?.self) ??
    found.find(({ candidates }) => candidates.some((one) => own.includes(one)));
  if (!self) return notFound({ reason: 'not-listed' });

  // A wildcard in DNS gives several nodes the same address, which then identifies none of them.
  const isUnique = (one: string) =>
    !own.includes(one) && found.filter(({ candidates }) => candidates.includes(one)).length === 1;
  const nodes = found.map((node) => ({
    ...node,
    candidates: node === self ? [address] : node.candidates.filter(isUnique),
  }));
  return succeed({ name, kind: sections.has('members') ? 'pve' : 'corosync', self: self.nodeId, nodes });
};

/** A node's name usually resolves to its management address, while the rings may be networks of their own. */
const candidatesOf = ({ name, addresses }: ConfNode, resolve: (host: string | null) => string[]): string[] => {
  const rings = addresses.map(({ address }) => address);
  const all = [...[name, ...rings].flatMap(resolve), ...rings].map((one) => one.toLowerCase());
  return [...new Set(all)].filter((one) => hostAddress(one).ok && !LOCAL.test(one)).slice(0, MAX_CANDIDATES);
};

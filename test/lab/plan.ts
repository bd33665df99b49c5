/** What a cluster of the lab is made of. */
export interface ClusterSpec {
  name: string;
  nodes: number;
  /** Shaped like Proxmox VE: `/etc/pve`, `pvecm`, no `two_node`. */
  pve: boolean;
  /** corosync-qdevice is not installed. */
  bare: boolean;
  /** Runs Pacemaker and diskless sbd as Debian configures them. */
  sbd: boolean;
  /** The Debian release of its nodes, if it is not the default. */
  release?: Release;
  /** The kind of its own network, if it is not on the lab's. */
  site?: SiteKind;
  /** Its `cluster_name`, if that is not the default. */
  corosyncName?: string;
}

/**
 * A network behind a router that lets nothing in. `443` lets only that port out; `bastion` forwards one port to a jump host; `proxy`
 * lets the nodes out only to the arbiter's qnetd ports, and has a further host that may go anywhere.
 */
const SITE_KINDS = ['nat', '443', 'bastion', 'proxy'] as const;
export type SiteKind = (typeof SITE_KINDS)[number];

/** The Debian releases that a host can run. Each has a root tree (`roots.ts`). */
export const RELEASES = ['bookworm', 'trixie'] as const;
export type Release = (typeof RELEASES)[number];
export const DEFAULT_RELEASE: Release = 'bookworm';

/** Without the package, with it but without certificates, or as Debian's postinst leaves it. */
const ARBITER_STATES = ['bare', 'fresh', 'stock'] as const;
type ArbiterState = (typeof ARBITER_STATES)[number];
/** The arbiter's initial state, and its Debian release if that is not the default. */
export type ArbiterKind = ArbiterState | `${ArbiterState}:${Release}`;

/** A cluster with its place in the address plan: node j of cluster `index` is 10.77.`index`.j, or its router has that range. */
export interface PlannedCluster extends ClusterSpec {
  index: number;
}

export interface PlannedHost {
  name: string;
  address: string;
  /** Absent for the arbiter. */
  cluster?: PlannedCluster;
  /** Corosync's node id, from 1; absent for the arbiter. */
  nodeId?: number;
  /** The cluster in whose site it stands; absent on the lab's own network. */
  site?: string;
}

export const CONTROLLER_ADDRESS = '10.77.0.1';
export const ARBITER_ADDRESS = '10.77.0.2';
export const REPOSITORY_ADDRESS = '10.77.0.3';
export const SPARE_ARBITER_ADDRESS = '10.77.0.4';
/** All sites have the same private addresses and the same `cluster_name`, as real customers do. Node j is 192.168.1.(10 + j). */
export const SITE_NETWORK = '192.168.1.0/24';
export const SITE_GATEWAY = '192.168.1.1';
export const BASTION_ADDRESS = '192.168.1.2';
export const SITE_CLUSTER_NAME = 'office';
export const DEFAULT_CLUSTERS = ['duo:2', 'quad:4', 'trio:3', 'pve:2:pve'];

/** A switch port is named after its host and Linux allows 15 characters (IFNAMSIZ), of which the node number takes three. */
const CLUSTER_NAME = /^[a-z][a-z0-9-]{0,10}[a-z0-9]$|^[a-z]$/;
/** The longest port name of a site ends in `-jump`. */
const LONGEST_SITE_NAME = 10;
const RESERVED_NAMES = ['arbiter', 'spare', 'controller'];

const isRelease = (text: string): text is Release => (RELEASES as readonly string[]).includes(text);
const isSiteKind = (text: string): text is SiteKind => (SITE_KINDS as readonly string[]).includes(text);

/**
 * Reads `name:nodes[:pve][:bare][:release][:site]` or `name:nodes:sbd[:release]`, such as `duo:2`, `pve:2:pve:bare` or `new:2:trixie`.
 * A name such as `pve=acme-pve` gives the cluster another `cluster_name` than that of its hosts.
 * @throws Error that says what is wrong
 */
export function parseClusterSpec(text: string): ClusterSpec {
  const [names = '', count = '', ...options] = text.split(':');
  const [name = '', corosyncName] = names.split('=');
  if (!CLUSTER_NAME.test(name) || RESERVED_NAMES.includes(name)) {
    throw new Error(`"${name}" is not a valid cluster name: at most 12 of a-z, 0-9 and inner hyphens, a letter first`);
  }
  const nodes = Number(count);
  if (!/^\d+$/.test(count) || nodes < 1 || nodes > 99) throw new Error(`"${text}": 1 to 99 nodes, as in duo:2`);
  const known = ['pve', 'bare', 'sbd', ...RELEASES, ...SITE_KINDS];
  const unknown = options.find((option) => !known.includes(option));
  if (unknown !== undefined) throw new Error(`"${text}": unknown option "${unknown}", there are ${known.join(', ')}`);
  const [pve, bare, sbd] = ['pve', 'bare', 'sbd'].map((option) => options.includes(option)) as [
    boolean,
    boolean,
    boolean,
  ];
  const [release, secondRelease] = options.filter(isRelease);
  if (secondRelease) throw new Error(`"${text}": a release is one of ${RELEASES.join(', ')}`);
  if (sbd && options.length > (release ? 2 : 1))
    throw new Error(`"${text}": sbd cannot be combined with other options, except a release`);
  const [site, secondSite] = options.filter(isSiteKind);
  if (secondSite) throw new Error(`"${text}": a site is one of ${SITE_KINDS.join(', ')}`);
  if (site && name.length > LONGEST_SITE_NAME)
    throw new Error(`"${text}": the name of a site has at most ${LONGEST_SITE_NAME} characters`);
  return {
    name,
    nodes,
    pve,
    bare,
    sbd,
    ...(release && { release }),
    ...(site && { site }),
    ...(corosyncName && { corosyncName }),
  };
}

/** @throws Error if `text` is not a kind of arbiter */
export function parseArbiterKind(text: string): ArbiterKind {
  const kinds = ARBITER_STATES.flatMap((state) => [state, ...RELEASES.map((name) => `${state}:${name}` as const)]);
  const kind = kinds.find((candidate) => candidate === text);
  if (kind !== undefined) return kind;
  throw new Error(`"${text}": an arbiter is bare, fresh or stock, and may have a release, as in fresh:trixie`);
}

/**
 * Assigns address ranges to clusters, after those that already have one.
 * @throws Error if a name is taken twice or the address plan is full
 */
export function placeClusters(specs: readonly ClusterSpec[], placed: readonly PlannedCluster[] = []): PlannedCluster[] {
  const taken = new Set(placed.map((cluster) => cluster.index));
  const names = new Set(placed.map((cluster) => cluster.name));
  return specs.map((spec) => {
    if (names.has(spec.name)) throw new Error(`there are two clusters named ${spec.name}`);
    names.add(spec.name);
    let index = 1;
    while (taken.has(index)) index += 1;
    if (index > 254) throw new Error('the address plan 10.77.1.0 to 10.77.254.0 is full');
    taken.add(index);
    return { ...spec, index };
  });
}

/** The hosts of a cluster, `<cluster>-1` first. */
export function hostsOf(cluster: PlannedCluster): PlannedHost[] {
  return Array.from({ length: cluster.nodes }, (_, position) => {
    const nodeId = position + 1;
    const place = cluster.site
      ? { address: `192.168.1.${10 + nodeId}`, site: cluster.name }
      : { address: `10.77.${cluster.index}.${nodeId}` };
    return { name: `${cluster.name}-${nodeId}`, ...place, cluster, nodeId };
  });
}

export const bastionName = (site: string): string => `${site}-jump`;

/** The nodes of a cluster, and its bastion or proxy host if it has one. That has the arbiter's packages, which saves making a layer. */
export function hostsWithBastion(cluster: PlannedCluster): PlannedHost[] {
  const bastion = { name: bastionName(cluster.name), address: BASTION_ADDRESS, site: cluster.name };
  return cluster.site === 'bastion' || cluster.site === 'proxy' ? [...hostsOf(cluster), bastion] : hostsOf(cluster);
}

export function arbiterHost(): PlannedHost {
  return { name: 'arbiter', address: ARBITER_ADDRESS };
}

/** Another arbiter of the same kind, which no cluster of the lab uses, so it may be changed while they run. */
export function spareArbiterHost(): PlannedHost {
  return { name: 'spare', address: SPARE_ARBITER_ADDRESS };
}

export function otherHost(name: string, position: number): PlannedHost {
  return { name, address: `10.77.0.${10 + position}` };
}

/** A hardware address that stays the same across power cuts, so that no neighbour remembers a stale one. */
export function hardwareAddress(address: string): string {
  const bytes = address.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'));
  return ['02', '00', ...bytes].join(':');
}

/** A layer of a host's file system: what is done to it, and the release of the root tree at the bottom. */
export interface Layer {
  name: string;
  release: Release;
}

/** The layers of a host's file system, topmost first, without the root tree at the bottom. */
export function layersOf(host: PlannedHost, arbiter: ArbiterKind): Layer[] {
  const [kind = '', ofArbiter] = arbiter.split(':');
  const release = (host.cluster ? host.cluster.release : (ofArbiter as Release | undefined)) ?? DEFAULT_RELEASE;
  const names = host.cluster === undefined ? [`arbiter-${kind}`, 'base'] : nodeLayers(host.cluster);
  return names.map((name) => ({ name, release }));
}

function nodeLayers({ pve, bare, sbd }: ClusterSpec): string[] {
  if (sbd) return ['node-sbd', 'node', 'base'];
  const node = bare ? ['node-bare', 'node', 'base'] : ['node', 'base'];
  return pve ? [bare ? 'bare-pve' : 'pve', ...node] : node;
}

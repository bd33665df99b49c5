import type { NodeFacts, StorageSource, Storage } from '../evidence/evidence.ts';
import type { Loss } from './loss.ts';
import type { ReasonCode } from './reasons.ts';

/* The types are those of pve-storage 8 and 9. Any other comes from a plug-in. */
const CEPH = ['rbd', 'cephfs'];
const ON_SERVER = ['nfs', 'cifs', 'iscsi', 'iscsidirect', 'nvmeof', 'zfs', 'glusterfs'];
const MAY_BE_SHARED = ['dir', 'btrfs', 'lvm'];
const LOCAL = ['lvmthin', 'zfspool'];

/** Ceph stops writing when a pool has fewer copies than this, unless somebody has lowered its `min_size`. */
const CEPH_MIN_SIZE = 2;

export const isShared = ({ type, isDeclaredShared }: Storage): boolean =>
  CEPH.includes(type) || ON_SERVER.includes(type) || (MAY_BE_SHARED.includes(type) && isDeclaredShared);

/** Only its mark says that it is shared. */
export const isOnlyMarked = ({ type, isDeclaredShared, base }: Storage): boolean =>
  MAY_BE_SHARED.includes(type) && isDeclaredShared && base === null;

/** A node that measures storages at all lists `local`. */
export const isAvailableOn = (node: NodeFacts, { id, isDisabled, nodes }: Storage): boolean =>
  !isDisabled &&
  (nodes?.includes(node.name) ?? true) &&
  (node.activeStorages.length === 0 || node.activeStorages.includes(id));

type ServerState = 'up' | 'down' | 'unknown';

/** The state of each server that is not known to be outside the cluster. */
const serverStatesIn = ({ nodes, lost, guestsById }: Loss): ReadonlyMap<string, ServerState> => {
  const states = new Map<string, ServerState>();
  for (const server of nodes.flatMap(({ unresolvedServers }) => unresolvedServers)) states.set(server, 'unknown');
  for (const { server, guestId } of nodes.flatMap(({ guestServers }) => guestServers)) {
    const guest = guestsById.get(guestId);
    // HA may bring it back, but perhaps not before it gives up on the guests that need it.
    if (guest && lost.has(guest.node)) states.set(server, guest.ha ? 'unknown' : 'down');
  }
  const known = Map.groupBy(
    nodes.flatMap(({ serverAddresses = [] }) => serverAddresses),
    ({ address }) => address,
  );
  const owned = nodes.flatMap(({ name, ownServers, addresses = [] }) => {
    const others = addresses.flatMap((address) => known.get(address) ?? []).map(({ server }) => server);
    return [...new Set([...ownServers, ...others])].map((server) => ({ name, server }));
  });
  for (const [server, owners] of Map.groupBy(owned, (one) => one.server))
    // If several nodes have the address, as with localhost, something else must keep their data equal.
    states.set(server, owners.length > 1 ? 'unknown' : owners.some(({ name }) => lost.has(name)) ? 'down' : 'up');
  return states;
};

const cephProblem = (monitors: readonly ServerState[], isInCluster: boolean, loss: Loss): ReasonCode | null => {
  const isMajority = (...states: ServerState[]): boolean =>
    2 * monitors.filter((state) => states.includes(state)).length > monitors.length;
  if (monitors.length > 0 && !isMajority('up', 'unknown')) return 'ceph_without_majority';
  const remaining = loss.nodes.filter(({ name }) => !loss.lost.has(name));
  return isMajority('up') && (!isInCluster || remaining.length >= CEPH_MIN_SIZE) ? null : 'storage_unknown';
};

const serverProblem = (servers: readonly ServerState[]): ReasonCode | null => {
  if (servers.length > 0 && servers.every((state) => state === 'down')) return 'storage_needs_node';
  return servers.length > 0 && servers.every((state) => state === 'up') ? null : 'storage_unknown';
};

/** Says whether data outlives a loss. A mark in the configuration proves nothing, so it also asks where each node gets that data. */
export class DataSources {
  private readonly loss: Loss;
  private readonly states: ReadonlyMap<string, ServerState>;
  private readonly storages: ReadonlyMap<string, Storage>;
  private readonly sources: ReadonlyMap<string, StorageSource>;

  constructor(loss: Loss) {
    this.loss = loss;
    this.states = serverStatesIn(loss);
    this.storages = new Map(loss.setup.storages.map((storage) => [storage.id, storage]));
    this.sources = new Map(
      loss.nodes.flatMap(({ name, sources = [] }) => sources.map((one) => [`${name} ${one.id}`, one])),
    );
  }

  storage(id: string | null | undefined): Storage | undefined {
    return this.storages.get(id ?? '');
  }

  /** Why a node could not use a storage any more, or might not. */
  failureOf(storage: Storage, node: NodeFacts): ReasonCode | null {
    const base = this.storage(storage.base);
    if (storage.base !== null && (!base || !isAvailableOn(node, base))) return 'storage_unavailable';
    return this.ownFailureOf(storage) ?? (base ? this.ownFailureOf(base) : this.failureOfSource(storage.id, node));
  }

  /** Any of a node's block servers may provide a volume group, so one that fails is only a doubt. */
  failureOfSource(id: string, node: NodeFacts): ReasonCode | null {
    const { kind, servers = [] } = this.sourceOn(node, id) ?? {};
    if (kind === 'server') return serverProblem(this.statesOf(servers));
    return this.statesOf(servers).every((state) => state === 'up') ? null : 'storage_unknown';
  }

  /** Whether two nodes get the same data. @returns null if nothing shows that */
  isSameSource(id: string, home: NodeFacts, target: NodeFacts): boolean | null {
    const [one, other] = [this.sourceOn(home, id), this.sourceOn(target, id)];
    if (!one || one.kind !== other?.kind || one.kind === 'other') return null;
    if (one.kind === 'server') return one.servers.join() === other.servers.join() || null;
    return one.kind === 'disks' && one.disks === other.disks;
  }

  isLocalOn(node: NodeFacts, id: string): boolean {
    return this.sourceOn(node, id)?.kind === 'local';
  }

  private sourceOn({ name }: NodeFacts, id: string): StorageSource | undefined {
    return this.sources.get(`${name} ${id}`);
  }

  private statesOf(servers: readonly string[]): ServerState[] {
    return servers.map((server) => this.states.get(server) ?? 'up');
  }

  private ownFailureOf({ type, servers }: Storage): ReasonCode | null {
    const { setup, nodes } = this.loss;
    if (ON_SERVER.includes(type)) return serverProblem(this.statesOf(servers));
    if (!CEPH.includes(type)) return MAY_BE_SHARED.includes(type) || LOCAL.includes(type) ? null : 'storage_unknown';
    const isOnNodes = nodes.some(({ ownServers }) => ownServers.some((server) => servers.includes(server)));
    const monitors = servers.length > 0 ? servers : setup.cephMonitors;
    return cephProblem(this.statesOf(monitors), servers.length === 0 || isOnNodes, this.loss);
  }
}

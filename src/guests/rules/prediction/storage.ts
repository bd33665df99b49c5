import type { NodeFacts, Storage } from '../evidence/evidence.ts';
import type { Loss } from './loss.ts';
import type { ReasonCode } from './reasons.ts';

/* The types are those of pve-storage 8 and 9. Any other comes from a plug-in. */
const CEPH = ['rbd', 'cephfs'];
const ON_SERVER = ['nfs', 'cifs', 'iscsi', 'iscsidirect', 'zfs', 'glusterfs'];
const MAY_BE_SHARED = ['dir', 'btrfs', 'lvm'];
const LOCAL = ['lvmthin', 'zfspool'];

/** Ceph stops writing when a pool has fewer copies than this, unless somebody has lowered its `min_size`. */
const CEPH_MIN_SIZE = 2;

export const isShared = ({ type, isDeclaredShared }: Storage): boolean =>
  CEPH.includes(type) || ON_SERVER.includes(type) || (MAY_BE_SHARED.includes(type) && isDeclaredShared);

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
  const owned = nodes.flatMap(({ name, ownServers }) => ownServers.map((server) => ({ name, server })));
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

/** The storages that would fail together with the lost nodes, or might, by their ids. */
export const failingStorages = (loss: Loss): ReadonlyMap<string, ReasonCode> => {
  const { storages, cephMonitors } = loss.setup;
  const states = serverStatesIn(loss);
  const statesOf = (servers: readonly string[]): ServerState[] => servers.map((server) => states.get(server) ?? 'up');
  const ownCeph = cephProblem(statesOf(cephMonitors), true, loss);
  const problemOf = ({ type, servers }: Storage): ReasonCode | null => {
    if (CEPH.includes(type)) return servers.length > 0 ? cephProblem(statesOf(servers), false, loss) : ownCeph;
    if (ON_SERVER.includes(type)) return serverProblem(statesOf(servers));
    return MAY_BE_SHARED.includes(type) || LOCAL.includes(type) ? null : 'storage_unknown';
  };
  const own = new Map(storages.map((storage) => [storage.id, problemOf(storage)]));
  return new Map(
    storages.flatMap(({ id, base }) => {
      const problem = own.get(id) ?? own.get(base ?? '');
      return problem ? [[id, problem] as const] : [];
    }),
  );
};

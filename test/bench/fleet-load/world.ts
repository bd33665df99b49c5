import { addressOf, mostDays, NODES_OF_ONE, type Condition } from '../readings/fleet.ts';

/** The simulated fleet: its hosts, and each cluster's condition over time. */
export const CLUSTERS_OF_AN_INSTANCE = 200;
const MINUTE_MS = 60_000;

/** Where an arbiter is reached, by its number; no node has such an address. */
export const arbiterAddress = (instance: number): string =>
  `127.250.${Math.floor(instance / 250)}.${(instance % 250) + 1}`;

/**
 * A cluster's current condition, as its nodes and arbiter report it. It changes at most once a minute, at a per-cluster offset,
 * since real nodes do not all fail at the same instant.
 */
export const conditionNow = (cluster: number): Condition =>
  isOutage ? 'without-arbiter' : mostDays(cluster, Math.floor((Date.now() + phaseMs(cluster)) / MINUTE_MS));

let isOutage = false;
/** From now on no cluster of the whole fleet reaches its arbiter. */
export const beginOutage = (): void => {
  isOutage = true;
};

/** 37 is coprime to 60, so that neighbours are far apart. */
const phaseMs = (cluster: number): number => ((cluster * 37) % 60) * 1000;

export const secondOfDay = (): number => Math.floor(Date.now() / 1000) % 86_400;

/** The numbers of the clusters that an instance serves. */
export const clustersOf = (instance: number, clusters: number): readonly number[] => {
  const first = instance * CLUSTERS_OF_AN_INSTANCE;
  const count = Math.min(CLUSTERS_OF_AN_INSTANCE, clusters - first);
  return Array.from({ length: count }, (_, index) => first + index);
};

/** The host at an address. */
export type Host =
  | { readonly kind: 'arbiter'; readonly instance: number }
  | { readonly kind: 'node'; readonly cluster: number; readonly node: number };

export const hostsByAddress = (clusters: number): ReadonlyMap<string, Host> => {
  const hosts = new Map<string, Host>();
  for (let instance = 0; instance * CLUSTERS_OF_AN_INSTANCE < clusters; instance += 1)
    hosts.set(arbiterAddress(instance), { kind: 'arbiter', instance });
  for (let cluster = 0; cluster < clusters; cluster += 1)
    for (let node = 1; node <= NODES_OF_ONE; node += 1)
      hosts.set(addressOf(cluster, node), { kind: 'node', cluster, node });
  return hosts;
};

import { addressOf, mostDays, NODES_OF_ONE, type Condition } from '../readings/fleet.ts';

/** The simulated fleet: its hosts, and each cluster's condition over time. */
const CLUSTERS_OF_AN_INSTANCE = 200;
const CLUSTERS_OF_A_CUSTOMER = 20;
const MINUTE_MS = 60_000;

/** Where an arbiter is reached, by its number; no node has such an address. */
export const arbiterAddress = (arbiter: number): string =>
  `127.250.${Math.floor(arbiter / 250)}.${(arbiter % 250) + 1}`;

/**
 * A cluster's current condition, as its nodes and arbiter report it. It changes at most once a minute, at a per-cluster offset,
 * since real nodes do not all fail at the same instant.
 */
export const conditionNow = (cluster: number): Condition =>
  mostDays(cluster, Math.floor((Date.now() + phaseMs(cluster)) / MINUTE_MS));

/** 37 is coprime to 60, so that neighbours are far apart. */
const phaseMs = (cluster: number): number => ((cluster * 37) % 60) * 1000;

export const secondOfDay = (): number => Math.floor(Date.now() / 1000) % 86_400;

/** How the clusters are divided, in the order of their numbers. */
export interface Layout {
  readonly clusters: number;
  readonly clustersOfInstance: number;
  readonly clustersOfCustomer: number;
}

export const layoutOf = (clusters: number): Layout => ({
  clusters,
  clustersOfInstance: CLUSTERS_OF_AN_INSTANCE,
  clustersOfCustomer: CLUSTERS_OF_A_CUSTOMER,
});

/** The numbers of the clusters that an instance serves. */
export const clustersOf = (instance: number, { clusters, clustersOfInstance }: Layout): readonly number[] => {
  const first = instance * clustersOfInstance;
  const count = Math.min(clustersOfInstance, clusters - first);
  return Array.from({ length: count }, (_, index) => first + index);
};

/** Where the devices of a cluster dial, if each instance has an arbiter of its own. */
export const sharedQnetdOf = (cluster: number): string =>
  `${arbiterAddress(Math.floor(cluster / CLUSTERS_OF_AN_INSTANCE))}:5403`;

/** The host at an address. */
export type Host =
  | { readonly kind: 'arbiter'; readonly arbiter: number }
  | { readonly kind: 'node'; readonly cluster: number; readonly node: number };

export const hostsByAddress = (arbiters: number, clusters: number): ReadonlyMap<string, Host> => {
  const hosts = new Map<string, Host>();
  for (let arbiter = 0; arbiter < arbiters; arbiter += 1)
    hosts.set(arbiterAddress(arbiter), { kind: 'arbiter', arbiter });
  for (let cluster = 0; cluster < clusters; cluster += 1)
    for (let node = 1; node <= NODES_OF_ONE; node += 1)
      hosts.set(addressOf(cluster, node), { kind: 'node', cluster, node });
  return hosts;
};

/** What simulated hosts need to know in order to answer. */
export interface World {
  readonly hosts: ReadonlyMap<string, Host>;
  /** @param key what the scripts call the instance */
  clustersAt(arbiter: number, key: string): readonly number[];
  conditionOf(cluster: number): Condition;
  /** Must be the one on record, or Umpire rightly says that a disconnected cluster uses another qnetd. */
  qnetdOf(cluster: number): string;
}

/** Each arbiter has one shared qnetd, and a few clusters are always in trouble. */
export const everydayWorld = (clusters: number): World => ({
  hosts: hostsByAddress(Math.ceil(clusters / CLUSTERS_OF_AN_INSTANCE), clusters),
  clustersAt: (arbiter) => clustersOf(arbiter, layoutOf(clusters)),
  conditionOf: conditionNow,
  qnetdOf: sharedQnetdOf,
});

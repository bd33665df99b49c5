import { parseArbiterKind, parseClusterSpec, type ArbiterKind, type Release } from '../../lab/plan.ts';

/** The hosts that each end-to-end suite needs; every suite has a lab of its own. */
export interface WorldPlan {
  readonly clusters: readonly string[];
  readonly arbiter: ArbiterKind;
  readonly spareArbiter?: boolean;
  readonly otherHosts?: readonly string[];
  /** Packages of `test/lab/host/extra-packages`, each with the hosts that get it on top of their layers. */
  readonly extraPackages?: Readonly<Record<string, readonly string[]>>;
  /** What must be built or fetched before the lab starts, because the suite itself has no network. */
  readonly prepare?: () => Promise<unknown>;
  /** Roughly how long it takes, with one slice of its cases. The longest start first, so that all end at about the same time. */
  readonly minutes: number;
  /** Whether CI runs it: it proves a promise, or is the one suite for a kind of host or route. */
  readonly isQuick?: true;
  /**
   * For a suite that is a part of a sweep: the slices in which `npm run test:all` runs it (`test/runner/slice.ts`). By default it is
   * in all. Choose the slice that has the least to do.
   */
  readonly slices?: readonly number[];
}

export type Worlds = Readonly<Record<string, WorldPlan>>;

export const pairs = (letter: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${letter}${index + 1}:2`);

/** The same hosts on another Debian release, except those for which the world names one. */
export const onRelease = (world: WorldPlan, release: Release): WorldPlan => ({
  ...world,
  clusters: world.clusters.map((cluster) => (parseClusterSpec(cluster).release ? cluster : `${cluster}:${release}`)),
  arbiter: world.arbiter.includes(':') ? world.arbiter : parseArbiterKind(`${world.arbiter}:${release}`),
});

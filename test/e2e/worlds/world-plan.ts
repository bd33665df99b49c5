import type { ArbiterKind, Release } from '../../lab/plan.ts';

/** The hosts that each end-to-end suite needs; every suite has a lab of its own. */
export interface WorldPlan {
  readonly clusters: readonly string[];
  readonly arbiter: ArbiterKind;
  readonly spareArbiter?: boolean;
  readonly otherHosts?: readonly string[];
  /** Debian packages, each with the hosts that get it on top of their layers. */
  readonly extraPackages?: Readonly<Record<string, readonly string[]>>;
  /** Roughly how long it takes. The longest start first, so that all end at about the same time. */
  readonly minutes: number;
  /** Whether CI runs it: it proves a promise, or is the one suite for a kind of host, route or user. */
  readonly isQuick?: true;
}

export type Worlds = Readonly<Record<string, WorldPlan>>;

export const pairs = (letter: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${letter}${index + 1}:2`);

/** The same hosts on another Debian release. Bare hosts and those with sbd exist only on the machine's own. */
export const onRelease = (world: WorldPlan, release: Release): WorldPlan => ({
  ...world,
  clusters: world.clusters.map((cluster) => (/:\d+(:pve)?$/.test(cluster) ? `${cluster}:${release}` : cluster)),
  arbiter: world.arbiter === 'fresh' || world.arbiter === 'stock' ? `${world.arbiter}:${release}` : world.arbiter,
});

import { arbiterAddress, clustersOf, hostsByAddress, type Host, type Layout, type World } from '../fleet-load/world.ts';
import type { Condition } from '../readings/fleet.ts';

/** The port of the first customer's qnetd. The others follow. */
export const FIRST_PORT = 5404;

/** A device sends a heartbeat every 8 s, and gives up when the previous one has had no reply. */
const HEARTBEAT_MS = 8_000;
/** Devices reconnect within this time (docs/explanation/sizing.md). */
const RECONNECT_MS = 8_000;

/** `arbiter`: it drops all packets. `reboot`: the same, for two minutes. `uplink`: Umpire reaches no host, but all clusters have their vote. */
export const FAULTS = ['arbiter', 'reboot', 'uplink'] as const;
export type Fault = (typeof FAULTS)[number];

export const SILENT_HOSTS: Readonly<Record<Fault, readonly Host['kind'][]>> = {
  arbiter: ['arbiter'],
  reboot: ['arbiter'],
  uplink: ['arbiter', 'node'],
};

/** Few customers have many clusters each: 15 have 30, 150 have 300, and 500 have 3,000. */
export const layoutOf = (clusters: number): Layout => {
  const ofOne = Math.max(2, Math.ceil(clusters / 500));
  return { clusters, clustersOfInstance: ofOne, clustersOfCustomer: ofOne };
};

/** Where in its cycle each device of a cluster is, between 0 and 1. The factors are coprime to 100, so that neighbours are far apart. */
const phasesOf = (cluster: number): readonly number[] => [37, 61].map((factor) => ((cluster * factor) % 100) / 100);

const BY_DISCONNECTED: readonly Condition[] = ['well', 'one-disconnected', 'without-arbiter'];

/** One arbiter, with a qnetd for each customer. */
export class OutageWorld implements World {
  readonly hosts: ReadonlyMap<string, Host>;
  private readonly layout: Layout;
  private diedAt = Infinity;
  private returnedAt = Infinity;

  constructor(layout: Layout) {
    this.layout = layout;
    this.hosts = hostsByAddress(1, layout.clusters);
  }

  loseArbiter(): void {
    this.diedAt = Date.now();
  }

  restoreArbiter(): void {
    this.returnedAt = Date.now();
  }

  clustersAt(_arbiter: number, key: string): readonly number[] {
    return clustersOf(Number(key) - FIRST_PORT, this.layout);
  }

  qnetdOf(cluster: number): string {
    return `${arbiterAddress(0)}:${FIRST_PORT + Math.floor(cluster / this.layout.clustersOfInstance)}`;
  }

  conditionOf(cluster: number): Condition {
    const now = Date.now();
    const isDisconnected = (phase: number): boolean =>
      this.diedAt + HEARTBEAT_MS * (1 + phase) <= now && now < this.returnedAt + RECONNECT_MS * phase;
    return BY_DISCONNECTED[phasesOf(cluster).filter(isDisconnected).length] ?? 'well';
  }
}

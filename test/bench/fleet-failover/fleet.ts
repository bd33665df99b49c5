import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { offeredHostKey } from '../../../src/platform/ssh/host-key.ts';
import { parsedPrivateKey } from '../../../src/platform/ssh/ssh2-connector.ts';
import { SimulatedArbiter, type ArbiterState } from './arbiter.ts';
import { SimulatedCluster, type ClusterState, type Surroundings } from './cluster.ts';
import type { Costs } from './costs.ts';
import { SSH_PORT, SshServer, type SimulatedHost } from './ssh-server.ts';

export interface FleetState {
  readonly hostKeys: Map<string, string>;
  readonly clusters: readonly ClusterState[];
  readonly arbiters: readonly ArbiterState[];
}

/** The clusters, their arbiter, its standby and a fresh host. */
export class SimulatedFleet implements Surroundings, Disposable {
  costs: Costs | null = null;
  readonly clusters: readonly SimulatedCluster[];
  readonly arbiter: SimulatedArbiter;
  readonly standby: SimulatedArbiter;
  readonly fresh: SimulatedArbiter;
  #alive: readonly SimulatedArbiter[];
  readonly #hostKeys: Map<string, string>;
  readonly #servers = new Map<SimulatedHost, SshServer>();

  constructor(count: number, saved?: FleetState) {
    this.#hostKeys = saved?.hostKeys ?? new Map<string, string>();
    this.clusters = Array.from({ length: count }, (_, at) => new SimulatedCluster(at, this, saved?.clusters[at]));
    const hasClients = (place: string): boolean => this.clusters.some((cluster) => cluster.dials(place));
    const arbiterAt = (at: number) =>
      new SimulatedArbiter(`127.250.0.${at + 1}`, this, hasClients, saved?.arbiters[at]);
    [this.arbiter, this.standby, this.fresh] = [arbiterAt(0), arbiterAt(1), arbiterAt(2)];
    this.#alive = [this.arbiter, this.standby, this.fresh];
  }

  get state(): FleetState {
    const arbiters = [this.arbiter, this.standby, this.fresh].map(({ state }) => state);
    return { hostKeys: this.#hostKeys, clusters: this.clusters.map(({ state }) => state), arbiters };
  }

  async listen(): Promise<void> {
    for (const host of [...this.#alive, ...this.clusters.flatMap(({ hosts }) => hosts)]) {
      const key = this.#hostKeys.get(host.address) ?? (await generateSshKey('host')).privateKey.reveal();
      this.#hostKeys.set(host.address, key);
      const server = new SshServer(host, key);
      this.#servers.set(host, server);
      await server.listen();
    }
  }

  /** How a host is registered. */
  placeOf({ address }: SimulatedHost): { address: string; sshPort: number; hostKeyFingerprint: string } {
    const key = parsedPrivateKey(new Secret(this.#hostKeys.get(address) ?? ''))?.getPublicSSH();
    if (!key) throw new Error(`${address} has no host key`);
    return { address, sshPort: SSH_PORT, hostKeyFingerprint: offeredHostKey(key).fingerprint };
  }

  isServing(place: string): boolean {
    const [host, port = ''] = place.split(':');
    return this.#alive.some(({ address, state }) => address === host && state.running.has(port));
  }

  /** From now on scripts and packets take time. */
  slowDown(costs: Costs, roundTripMs: number): void {
    this.costs = costs;
    for (const server of this.#servers.values()) server.roundTripMs = roundTripMs;
  }

  loseArbiter(): void {
    this.#alive = [this.standby, this.fresh];
    this.#servers.get(this.arbiter)?.powerOff();
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers.values()) server.close();
  }
}

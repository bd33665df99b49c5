import assert from 'node:assert/strict';
import { instant, type Clock } from '../../src/kernel/time.ts';
import { SimulatedArbiter, type Qnetd } from './arbiter.ts';
import type { SimulatedCluster } from './cluster.ts';
import type { SimulatedHost } from './host.ts';

/**
 * The hosts of the pictures, the simulated demo and the benchmarks. The simulation's model cannot run jobs, so their scripts are those
 * of the feature tests' fakes. Their journals are the model's.
 */
export class SimulatedFleet<Cluster extends SimulatedCluster = SimulatedCluster> {
  readonly clock: Clock;
  readonly arbiters: SimulatedArbiter[] = [];
  readonly clusters: Cluster[] = [];
  /** By address. */
  readonly hosts = new Map<string, SimulatedHost>();

  constructor(clock: Clock = { now: () => instant(Date.now()) }) {
    this.clock = clock;
  }

  addArbiter(address: string): SimulatedArbiter {
    const arbiter = new SimulatedArbiter(address, this.clock);
    this.arbiters.push(arbiter);
    this.hosts.set(address, arbiter);
    return arbiter;
  }

  addCluster(cluster: Cluster): Cluster {
    this.clusters.push(cluster);
    for (const node of cluster.nodes) this.hosts.set(node.address, node);
    return cluster;
  }

  qnetdAt(address: string, port: number): Qnetd {
    const arbiter = this.arbiters.find((one) => one.address === address) ?? assert.fail(`no arbiter at ${address}`);
    return arbiter.qnetdOn(port);
  }
}

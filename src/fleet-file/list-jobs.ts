import { Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Scope } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import type { FleetJob } from './apply.schema.ts';
import type { JobChange } from './comparison.ts';

/** The jobs that the clusters of a file need, once all its records exist. */
@Injectable()
export class ListJobs {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
  ) {}

  /** A qnetd that several clusters need is started for the first of them. */
  async run(scope: Scope, changes: readonly JobChange[]): Promise<(JobChange & { jobs: FleetJob[] })[]> {
    const { read } = this.database;
    const instancesAt = new Map<string, Promise<Map<string | null, QnetdInstance>>>();
    const instancesOf = async (arbiterId: string) =>
      new Map((await this.arbiters.instancesOf(read, scope, arbiterId)).map((one) => [one.customerId, one]));
    const started = new Set<string>();
    return Array.fromAsync(changes, async (change) => {
      const cluster = await this.clusters.require(read, scope, change.cluster.id);
      const arbiterId = change.moveTo?.id ?? cluster.arbiterId;
      const instances = await instancesAt.getOrInsertComputed(arbiterId, instancesOf);
      const [shared, own] = [instances.get(null), instances.get(cluster.customerId)];
      const usable = [shared, own].filter((one) => change.moveTo ?? one?.id === cluster.instanceId);
      const options = usable.some((one) => one?.customerId === null) ? {} : { customerId: cluster.customerId };
      const qnetd = `${arbiterId} ${options.customerId}`;
      // A customer's qnetd is the provider's to start.
      const isLacking = scope.kind === 'all' && !started.has(qnetd) && usable.every((one) => one?.state !== 'prepared');
      if (isLacking) started.add(qnetd);
      const job: FleetJob = change.moveTo
        ? { kind: 'reconcile', clusterId: cluster.id, options: { toArbiterId: arbiterId } }
        : { kind: 'onboard', clusterId: cluster.id };
      return { ...change, jobs: isLacking ? [{ kind: 'prepare-arbiter' as const, arbiterId, options }, job] : [job] };
    });
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { RefuseOldHosts } from '../failover/refuse-old-hosts.ts';
import { TestResults } from '../failover/test-results.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { Database } from '../platform/database/database.ts';
import { ReadVotes } from '../votes/read/read-votes.ts';
import type { ConformanceSubject } from './conformance.store.ts';

/** Collects the clusters and arbiters to which something has happened, so that they are checked before their turn. */
@Injectable()
export class EarlyChecks implements OnModuleInit {
  /** The subjects of jobs that ended since the last run, by id. */
  private readonly soon = new Map<string, ConformanceSubject>();
  /** The clusters with a node that has restarted since the last run, by id. */
  private readonly restarted = new Map<string, Pick<ClusterWithNodes, 'instanceId' | 'restriction'>>();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly ends: JobEnds,
    private readonly tests: TestResults,
    private readonly refusals: RefuseOldHosts,
    private readonly readings: ReadVotes,
  ) {}

  onModuleInit(): void {
    this.readings.onRestart((cluster) => this.restarted.set(cluster.id, cluster));
    this.ends.listen((job) => this.checkSoon(job));
    for (const source of [this.tests, this.refusals])
      source.listen((arbiterId) => this.checkSoon({ arbiterId, clusterId: null }));
  }

  checkSoon({ clusterId, arbiterId }: Pick<Job, 'clusterId' | 'arbiterId'>): void {
    this.add({ kind: 'arbiter', id: arbiterId });
    if (clusterId !== null) this.add({ kind: 'cluster', id: clusterId });
  }

  add(subject: ConformanceSubject): void {
    this.soon.set(subject.id, subject);
  }

  /** Removes and returns those that have waited longest. */
  take(most: number, isIdle: (subject: ConformanceSubject) => boolean): ConformanceSubject[] {
    const taken = [...this.soon.values()].filter(isIdle).slice(0, most);
    for (const { id } of taken) this.soon.delete(id);
    return taken;
  }

  /** A node that was restored may accept a removed signer or a former host of its arbiter again (invariant 43). */
  async noteRestarts(): Promise<void> {
    for (const [id, { instanceId, restriction }] of this.restarted) {
      const instance = await this.arbiters.findInstance(this.database.read, instanceId);
      const hadTakeover = instance?.formerHosts.some(({ kind }) => kind === 'taken-over');
      if (restriction || hadTakeover) this.add({ kind: 'cluster', id });
      this.restarted.delete(id);
    }
  }
}

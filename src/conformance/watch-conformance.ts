import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import type { Repeat } from '../platform/clock/repeat.ts';
import { Loops } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { ConformanceChecks } from './conformance-checks.ts';
import { ConformanceStore, type ConformanceSubject } from './conformance.store.ts';
import { RefuseOldHosts } from '../failover/refuse-old-hosts.ts';
import { TestResults } from '../failover/test-results.ts';

/** Subjects per run, and how many of them are checked concurrently. Forty a minute are 14,400 in six hours. */
const BATCH = 40;
const CONCURRENT = 4;

/** Checks each cluster and arbiter that this process watches every six hours, and any of them soon after a job about it. */
@Injectable()
export class WatchConformance implements OnModuleInit {
  private readonly repeat: Repeat;
  /** The subjects of jobs that ended since the last run, by id. */
  private readonly soon = new Map<string, ConformanceSubject>();

  constructor(
    private readonly database: Database,
    private readonly results: ConformanceStore,
    private readonly checks: ConformanceChecks,
    private readonly ends: JobEnds,
    private readonly jobs: JobsStore,
    private readonly tests: TestResults,
    private readonly refusals: RefuseOldHosts,
    private readonly clusters: ClustersStore,
    private readonly watchers: Watchers,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('check-conformance', (signal) => this.run(signal));
  }

  onModuleInit(): void {
    this.ends.listen((job) => this.afterJob(job));
    for (const source of [this.tests, this.refusals])
      source.listen((arbiterId) => this.afterJob({ arbiterId, clusterId: null }));
  }

  private afterJob({ clusterId, arbiterId }: Pick<Job, 'clusterId' | 'arbiterId'>): void {
    this.soon.set(arbiterId, { kind: 'arbiter', id: arbiterId });
    if (clusterId !== null) this.soon.set(clusterId, { kind: 'cluster', id: clusterId });
  }

  /** A subject whose check failed stays due. */
  private async run(signal: AbortSignal): Promise<void> {
    await this.database.write((tx) => this.results.prune(tx));
    await this.repeat.each(await this.due(), CONCURRENT, async (subject) => {
      await this.checks.run(subject, signal);
    });
  }

  private async due(): Promise<ConformanceSubject[]> {
    const busy = await this.busyIds();
    const isIdle = ({ id }: ConformanceSubject): boolean => !busy.has(id);
    const soon = [...this.soon.values()].filter(isIdle).slice(0, BATCH);
    for (const { id } of soon) this.soon.delete(id);
    const due = await this.watchedAmong(await this.results.due(this.database.read, this.clock.now(), BATCH));
    return [...new Map([...soon, ...due.filter(isIdle)].map((subject) => [subject.id, subject])).values()];
  }

  /** In the middle of a job, hosts and records differ, and a check would alert at once. A firewall may still admit a former node, for example. */
  private async busyIds(): Promise<ReadonlySet<string | null | undefined>> {
    const running = (await this.jobs.open(this.database.read)).filter(({ state }) => state === 'running');
    return new Set(running.flatMap(({ clusterId, arbiterId, plan }) => [clusterId, arbiterId, plan.toArbiterId]));
  }

  private async watchedAmong(subjects: readonly ConformanceSubject[]): Promise<ConformanceSubject[]> {
    await this.watchers.refresh();
    const watched: ConformanceSubject[] = [];
    for (const subject of subjects) {
      const { kind, id } = subject;
      const arbiterId = kind === 'arbiter' ? id : await this.clusters.arbiterIdOf(this.database.read, EVERYTHING, id);
      if (arbiterId !== null && this.watchers.owns(arbiterId)) watched.push(subject);
    }
    return watched;
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, plus } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { ConformanceChecks } from './conformance-checks.ts';
import { ConformanceStore, type ConformanceSubject } from './conformance.store.ts';
import { EVERY_MS } from './rules/judge.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { RefuseOldHosts } from '../failover/refuse-old-hosts.ts';
import { TestResults } from '../failover/test-results.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ReadVotes } from '../votes/read/read-votes.ts';

/** Subjects per run, and how many of them are checked concurrently. Forty a minute are 14,400 in six hours. */
const BATCH = 40;
const CONCURRENT = 4;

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

/** Checks each cluster and arbiter that this process watches every six hours, and any of them soon after a job about it. */
@Injectable()
export class WatchConformance {
  private readonly repeat: Repeat;
  private isFirstRun = true;

  constructor(
    private readonly database: Database,
    private readonly results: ConformanceStore,
    private readonly checks: ConformanceChecks,
    private readonly jobs: JobsStore,
    private readonly clusters: ClustersStore,
    private readonly watchers: Watchers,
    private readonly early: EarlyChecks,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('check-conformance', (signal) => this.run(signal));
  }

  /** A subject whose check failed stays due. */
  private async run(signal: AbortSignal): Promise<void> {
    await this.database.write((tx) => this.results.prune(tx));
    if (this.isFirstRun) await this.noteEarlierJobs();
    await this.early.noteRestarts();
    await this.repeat.each(await this.due(), CONCURRENT, async (subject) => {
      await this.checks.run(subject, signal, 'unless-disturbed');
    });
  }

  /** The process before this one may have ended between a job and its check. After an older job, the regular check is due anyway. */
  private async noteEarlierJobs(): Promise<void> {
    const changed = await this.results.changedSinceCheck(this.database.read, plus(this.clock.now(), -EVERY_MS));
    for (const subject of await this.watchedAmong(changed)) this.early.add(subject);
    this.isFirstRun = false;
  }

  private async due(): Promise<ConformanceSubject[]> {
    const busy = await this.busyIds();
    const isIdle = ({ id }: ConformanceSubject): boolean => !busy.has(id);
    const soon = this.early.take(BATCH, isIdle);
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

import { Inject, Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { isInFuture } from '../kernel/clock-change.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { InstanceContents } from '../changes/steps/qnetd/instance-contents.ts';
import { isTestKind } from '../changes/rules/jobs/proof.ts';
import type { Sections } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import type { Recurrence } from '../kernel/schedule.ts';
import { MINUTE_MS, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { localRecurrence } from '../platform/clock/cron.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { ConnectionPool } from '../votes/read/connection-pool.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { RequestTest } from './request-test.ts';
import { RetiredCopies } from './retired-copies.ts';
import { RoutineTests, seriesKey } from './routine-tests.ts';
import { isDue, isRoutine, mayBeRestarting, testedOn, type TestKind } from './rules/test-result.ts';
import { TestResults } from './test-results.ts';
import { CampaignsStore } from '../campaigns/campaigns.store.ts';

const ARBITERS_AT_ONCE = 8;

/** What one run knows about an arbiter. */
interface Round {
  readonly arbiterId: string;
  readonly instances: readonly QnetdInstance[];
  /** The jobs of tests that have not ended, and the keys of the series that are running. */
  readonly open: readonly Job[];
  readonly series: ReadonlySet<string>;
  readonly stop: AbortSignal;
}

/** Begins the proofs and the tests of standbys when they are due, one at a time for each host. */
@Injectable()
export class TestArbiters implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;
  private readonly ended: Job[] = [];
  private readonly schedule: Recurrence | null;
  private readonly standbys: ConnectionPool;
  private startedAt: Instant;

  constructor(
    private readonly database: Database,
    private readonly tests: ArbiterTestsStore,
    private readonly arbiters: ArbitersStore,
    private readonly hosts: ReadHosts,
    private readonly contents: InstanceContents,
    private readonly jobs: JobsStore,
    private readonly request: RequestTest,
    private readonly routine: RoutineTests,
    private readonly retired: RetiredCopies,
    private readonly results: TestResults,
    private readonly ends: JobEnds,
    private readonly campaigns: CampaignsStore,
    private readonly freezes: FreezeStore,
    private readonly watchers: Watchers,
    private readonly views: NewestViews,
    reach: ReachHosts,
    @Inject(CONFIG) config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('test-arbiters', (signal) => this.run(signal));
    this.schedule = config.arbiterTestsCron === null ? null : localRecurrence(config.arbiterTestsCron);
    this.startedAt = clock.now();
    this.standbys = new ConnectionPool((host) => reach.connections([host]), clock, MINUTE_MS);
  }

  onApplicationBootstrap(): void {
    if (!this.repeat.runsHere) return;
    this.ends.listen((job) => {
      if (!isTestKind(job.kind)) return;
      this.ended.push(job);
      void this.repeat.again();
    });
  }

  wake(): void {
    void this.repeat.wake();
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.routine.ended();
    await this.standbys.closeAll();
  }

  private async run(stop: AbortSignal): Promise<void> {
    if (isInFuture(this.startedAt, this.clock.now())) this.startedAt = this.clock.now();
    const session = this.database.read;
    // First, because a series that ends may leave a job.
    const series = this.routine.keys();
    const open = (await this.jobs.open(session)).filter(({ kind }) => isTestKind(kind));
    const ended = this.ended.splice(0);
    for (const job of ended) await this.results.recordJob(job.id);
    await Promise.all([this.standbys.closeIdle(), this.watchers.refresh()]);
    if ((await this.freezes.find(session)).frozen) return;
    await this.database.write((tx) => this.tests.prune(tx));
    const byArbiter = Map.groupBy(await this.arbiters.preparedInstances(session), ({ arbiterId }) => arbiterId);
    // Its standby may still have the copy of the last qnetd.
    for (const { standbyFor } of await this.arbiters.all(session))
      if (standbyFor !== null && !byArbiter.has(standbyFor)) byArbiter.set(standbyFor, []);
    for (const arbiterId of await this.campaigns.beingRebuilt(session)) byArbiter.delete(arbiterId);
    await this.repeat.each([...byArbiter], ARBITERS_AT_ONCE, async ([arbiterId, instances]) => {
      // The process in which a test has ended begins the next one at once.
      if (!this.watchers.owns(arbiterId) && !ended.some((job) => job.arbiterId === arbiterId)) return;
      const round = { arbiterId, instances, open, series, stop };
      await this.beginNext('prove-arbiter', round, null);
      const standby = await this.arbiters.standbyOf(session, arbiterId);
      const seen = standby && (await this.look(standby, instances, stop));
      if (!seen) return;
      await this.beginNext('sync-standby', round, standby);
      await this.retired.delete(arbiterId, standby, seen, stop);
    });
  }

  /** A standby that has died is noticed within a minute, not at the next test. */
  private async look(
    standby: Arbiter,
    instances: readonly QnetdInstance[],
    stop: AbortSignal,
  ): Promise<Sections | null> {
    const read = await this.hosts.one(
      standby,
      stop,
      (host) => host.read(SCRIPTS.lookStandby),
      this.standbys.to(standby),
    );
    if (stop.aborted) return null;
    if (read.ok) return read.value;
    const [finding = null] = read.findings;
    for (const { id: instanceId, arbiterId } of instances)
      await this.results.record(arbiterId, { instanceId, kind: 'sync-standby', jobId: null, finding, tested: null });
    return null;
  }

  private async beginNext(
    kind: TestKind,
    { arbiterId, instances, open, series, stop }: Round,
    standby: Arbiter | null,
  ): Promise<void> {
    const jobs = open.filter((job) => job.kind === kind && instances.some(({ id }) => id === job.instanceId));
    if (series.has(seriesKey(arbiterId, kind)) || jobs.some(({ state }) => state !== 'frozen')) return;
    const results = await this.tests.of(this.database.read, instances);
    const routine: QnetdInstance[] = [];
    for (const instance of instances) {
      const last = results.find((test) => test.instanceId === instance.id && test.kind === kind) ?? null;
      const frozen = jobs.find(({ instanceId }) => instanceId === instance.id);
      if (frozen && last?.jobId !== frozen.id) await this.results.recordJob(frozen.id);
      // A qnetd that a job is changing may be down on purpose.
      if (frozen || instance.jobId !== null) continue;
      const toTest = standby && testedOn(standby.id, await this.contents.digestOf(instance));
      const situation = { last, toTest, schedule: this.schedule, startedAt: this.startedAt, now: this.clock.now() };
      if (!isDue(situation) || (await this.waitsForRestart(kind, instance))) continue;
      if (isRoutine(situation)) routine.push(instance);
      else if (await this.request.asJob(kind, instance)) return;
    }
    if (routine.length > 0) this.routine.start(arbiterId, kind, routine, stop);
  }

  private async waitsForRestart(kind: TestKind, { id: instanceId, arbiterId }: QnetdInstance): Promise<boolean> {
    const view = kind === 'prove-arbiter' ? await this.views.of({ kind: 'arbiter', instanceId, arbiterId }) : null;
    return (
      view !== null && view.content.reading.kind !== 'known' && mayBeRestarting(view.unchanged.from, this.clock.now())
    );
  }
}

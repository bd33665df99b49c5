import { Inject, Injectable, Logger } from '@nestjs/common';
import { instanceOptions } from '../changes/engine/plan/instance-of-job.ts';
import { RequestJob, type PlannedJob } from '../changes/engine/plan/request-job.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { ProveWithoutJob } from '../changes/proofs/prove-without-job.ts';
import { InstanceContents } from '../changes/steps/qnetd/instance-contents.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import { isInFuture } from '../kernel/clock-change.ts';
import { Refusal } from '../kernel/refusal.ts';
import type { Recurrence } from '../kernel/schedule.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { localRecurrence } from '../platform/clock/cron.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { isDue, isRoutine, mayBeRestarting, testedOn, type TestKind } from './rules/test-result.ts';
import { TestResults } from './test-results.ts';

const seriesKey = (arbiterId: string, kind: TestKind): string => `${kind} ${arbiterId}`;

/** What one round knows about an arbiter. */
interface Round {
  readonly arbiterId: string;
  readonly instances: readonly QnetdInstance[];
  /** The jobs of tests that have not ended, and the keys of the series that are running. */
  readonly open: readonly Job[];
  readonly series: ReadonlySet<string>;
  readonly stop: AbortSignal;
}

const storeAsJob = ({ job, steps, store }: PlannedJob) => store(job, steps).then(() => 'became-job' as const);

/**
 * Runs the tests of an arbiter that are due. Those that only the schedule asks for form a series without jobs, which can take an hour, so
 * nothing else waits for it. Each of the others is a job.
 */
@Injectable()
export class RunTests {
  private readonly log = new Logger('failover');
  private readonly running = new Map<string, Promise<void>>();
  private readonly schedule: Recurrence | null;
  private startedAt: Instant;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly requestJob: RequestJob,
    private readonly withoutJob: ProveWithoutJob,
    private readonly results: TestResults,
    private readonly watchers: Watchers,
    private readonly tests: ArbiterTestsStore,
    private readonly contents: InstanceContents,
    private readonly views: NewestViews,
    @Inject(CONFIG) config: Config,
    private readonly clock: Clock,
  ) {
    this.schedule = config.arbiterTestsCron === null ? null : localRecurrence(config.arbiterTestsCron);
    this.startedAt = clock.now();
  }

  /** @returns the keys of the series that are running now */
  beginRound(): ReadonlySet<string> {
    if (isInFuture(this.startedAt, this.clock.now())) this.startedAt = this.clock.now();
    return new Set(this.running.keys());
  }

  /** Resolves when those have ended. */
  async ended(): Promise<void> {
    await Promise.all(this.running.values());
  }

  async beginNext(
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
      else if ((await this.plan(kind, instance, storeAsJob)) === 'became-job') return;
    }
    if (routine.length > 0) this.startSeries(arbiterId, kind, routine, stop);
  }

  private async waitsForRestart(kind: TestKind, { id: instanceId, arbiterId }: QnetdInstance): Promise<boolean> {
    const view = kind === 'prove-arbiter' ? await this.views.of({ kind: 'arbiter', instanceId, arbiterId }) : null;
    return (
      view !== null && view.content.reading.kind !== 'known' && mayBeRestarting(view.unchanged.from, this.clock.now())
    );
  }

  private startSeries(arbiterId: string, kind: TestKind, due: readonly QnetdInstance[], stop: AbortSignal): void {
    const key = seriesKey(arbiterId, kind);
    const series = this.runSeries(arbiterId, kind, due, stop)
      .catch((thrown: unknown) => this.log.error(thrown))
      .finally(() => this.running.delete(key));
    this.running.set(key, series);
  }

  /** Ends early if a test becomes a job. The rest is still due when that has ended. */
  private async runSeries(
    arbiterId: string,
    kind: TestKind,
    due: readonly QnetdInstance[],
    stop: AbortSignal,
  ): Promise<void> {
    await using series = this.withoutJob.series(arbiterId, kind);
    for (const { id } of due) {
      if (stop.aborted || !this.watchers.owns(arbiterId)) return;
      // Read again, because the tests before this one took time.
      const instance = await this.arbiters.findInstance(this.database.read, id);
      if (instance?.state !== 'prepared' || instance.jobId !== null) continue;
      const end = await this.plan(kind, instance, async (planned) => {
        const end = await this.withoutJob.run(planned, series, stop);
        if (end === 'passed') await this.results.recordOutcome(planned.job, null);
        return end;
      });
      if (end === 'became-job' || end === 'conflict') return;
    }
  }

  /**
   * Plans a test in the name of the service. A plan that is refused counts as a failed test.
   * @returns `conflict` during a change freeze, or if the records have changed
   */
  private async plan<T>(
    kind: TestKind,
    instance: QnetdInstance,
    carryOut: (planned: PlannedJob) => Promise<T>,
  ): Promise<T | 'refused' | 'conflict'> {
    const { id: instanceId, arbiterId } = instance;
    try {
      const asked = { kind, arbiterId, options: instanceOptions(instance), dryRun: false };
      return await carryOut(await this.requestJob.withoutStoring(theServiceAsCaller(randomUUIDv7()), asked));
    } catch (thrown) {
      if (!(thrown instanceof Refusal)) throw thrown;
      const finding = thrown.findings.find(({ severity }) => severity === 'error');
      if (!finding || thrown.code !== 'refused') return 'conflict';
      await this.results.record(arbiterId, { instanceId, kind, jobId: null, finding, tested: null });
      return 'refused';
    }
  }
}

import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { isInFuture } from '../kernel/clock-change.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { instanceOptions } from '../changes/instance-of-job.ts';
import { JobEnds } from '../changes/job-ends.ts';
import type { Job } from '../changes/job.entity.ts';
import { JobsStore } from '../changes/jobs.store.ts';
import { InstanceContents } from '../changes/prepare-arbiter/instance-contents.ts';
import { ProveWithoutJob, type QuickResult } from '../changes/prove-arbiter/prove-without-job.ts';
import { RequestJob } from '../changes/request-job.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import { Refusal } from '../kernel/refusal.ts';
import type { Recurrence } from '../kernel/schedule.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { MINUTE_MS, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { localRecurrence } from '../platform/clock/cron.ts';
import { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { ConnectionPool } from '../votes/connection-pool.ts';
import { Watchers } from '../votes/watchers/watchers.ts';
import type { ArbiterTest } from './arbiter-test.entity.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import { isDue, TEST_KINDS, testedOn, type TestKind } from './rules/test-result.ts';
import { CampaignsStore } from '../renewal/campaigns/campaigns.store.ts';

const ARBITERS_AT_ONCE = 8;

/** Runs the proofs and the standby's jobs when they are due, one at a time for each host, and records how they end. */
@Injectable()
export class TestArbiters implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat = new Repeat({
    everyMs: MINUTE_MS,
    what: 'testing the arbiters',
    log: new Logger('failover'),
    run: (signal) => this.run(signal),
  });
  private readonly listeners: ((arbiterId: string) => void)[] = [];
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
    private readonly requestJob: RequestJob,
    private readonly withoutJob: ProveWithoutJob,
    private readonly ends: JobEnds,
    private readonly campaigns: CampaignsStore,
    private readonly freezes: FreezeStore,
    private readonly watchers: Watchers,
    reach: ReachHosts,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {
    this.schedule = config.arbiterTestsCron === null ? null : localRecurrence(config.arbiterTestsCron);
    this.startedAt = clock.now();
    this.standbys = new ConnectionPool((host) => reach.connections([host]), clock, MINUTE_MS);
  }

  onApplicationBootstrap(): void {
    if (this.config.role === 'api') return;
    this.repeat.start();
    this.ends.listen((job) => {
      if (!kindOf(job)) return;
      this.ended.push(job);
      void this.testDue();
    });
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.repeat.stop();
    await this.standbys.closeAll();
  }

  /** Never rejects. */
  testDue(): Promise<void> {
    return this.repeat.again();
  }

  /** Listeners hear which arbiter has a new result in this process. */
  listen(listener: (arbiterId: string) => void): void {
    this.listeners.push(listener);
  }

  private async run(stop: AbortSignal): Promise<void> {
    if (isInFuture(this.startedAt, this.clock.now())) this.startedAt = this.clock.now();
    const session = this.database.read;
    const open = (await this.jobs.open(session)).filter(kindOf);
    const ended = this.ended.splice(0);
    for (const job of ended) await this.recordJob(job);
    await Promise.all([this.standbys.closeIdle(), this.watchers.refresh()]);
    if ((await this.freezes.find(session)).frozen) return;
    await this.database.write((tx) => this.tests.prune(tx));
    const byArbiter = Map.groupBy(await this.arbiters.preparedInstances(session), ({ arbiterId }) => arbiterId);
    for (const arbiterId of await this.campaigns.beingRebuilt(session)) byArbiter.delete(arbiterId);
    await this.repeat.each([...byArbiter], ARBITERS_AT_ONCE, async ([arbiterId, instances]) => {
      // The process in which a test has ended begins the next one at once.
      if (!this.watchers.owns(arbiterId) && !ended.some((job) => job.arbiterId === arbiterId)) return;
      await this.beginNext('prove-arbiter', instances, null, open, stop);
      const standby = await this.arbiters.standbyOf(session, arbiterId);
      if (standby && (await this.answers(standby, instances, stop)))
        await this.beginNext('sync-standby', instances, standby, open, stop);
    });
  }

  /** A standby that has died is noticed within a minute, not at the next test. */
  private async answers(standby: Arbiter, instances: readonly QnetdInstance[], stop: AbortSignal): Promise<boolean> {
    const {
      ok,
      findings: [finding = null],
    } = await this.hosts.one(standby, stop, (host) => host.read(SCRIPTS.lookLogin), this.standbys.to(standby));
    if (ok || stop.aborted) return ok;
    for (const { id: instanceId, arbiterId } of instances)
      await this.record(arbiterId, { instanceId, kind: 'sync-standby', jobId: null, finding, tested: null });
    return false;
  }

  private async beginNext(
    kind: TestKind,
    instances: readonly QnetdInstance[],
    standby: Arbiter | null,
    open: readonly Job[],
    stop: AbortSignal,
  ): Promise<void> {
    const jobs = open.filter((job) => job.kind === kind && instances.some(({ id }) => id === job.instanceId));
    if (jobs.some(({ state }) => state !== 'frozen')) return;
    const results = await this.tests.of(this.database.read, instances);
    for (const instance of instances) {
      const last = results.find((test) => test.instanceId === instance.id && test.kind === kind) ?? null;
      const frozen = jobs.find(({ instanceId }) => instanceId === instance.id);
      if (frozen && last?.jobId !== frozen.id) await this.recordJob(frozen);
      // A qnetd that a job is changing may be down on purpose.
      if (frozen || instance.jobId !== null) continue;
      const toTest = standby && testedOn(standby.id, await this.contents.digestOf(instance));
      const { schedule, startedAt } = this;
      if (!isDue({ last, toTest, schedule, startedAt, now: this.clock.now() })) continue;
      const needsJob = standby !== null || Boolean(last?.finding) || (await this.prove(instance)) === 'needs-job';
      if (stop.aborted || (needsJob && (await this.request(kind, instance)))) return;
    }
  }

  private async prove({ id: instanceId, arbiterId }: QnetdInstance): Promise<QuickResult> {
    // Read again, because the proofs before this one took time.
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, arbiterId);
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    if (!arbiter || instance?.state !== 'prepared' || instance.jobId !== null) return 'postponed';
    const result = await this.withoutJob.run(arbiter, instance);
    if (result === 'passed')
      await this.record(arbiterId, { instanceId, kind: 'prove-arbiter', jobId: null, finding: null, tested: null });
    return result;
  }

  /** @returns whether a job has begun */
  private async request(kind: TestKind, instance: QnetdInstance): Promise<boolean> {
    const { id: instanceId, arbiterId } = instance;
    try {
      const job = { kind, arbiterId, options: instanceOptions(instance), dryRun: false };
      await this.requestJob.run(theServiceAsCaller(randomUUIDv7()), job);
      return true;
    } catch (thrown) {
      if (!(thrown instanceof Refusal)) throw thrown;
      const finding = thrown.findings.find(({ severity }) => severity === 'error');
      if (finding && thrown.code === 'refused')
        await this.record(arbiterId, { instanceId, kind, jobId: null, finding, tested: null });
      return false;
    }
  }

  private async recordJob(ended: Job): Promise<void> {
    const job = await this.jobs.find(this.database.read, EVERYTHING, ended.id);
    const kind = job && kindOf(job);
    if (!job?.instanceId || !kind || job.state === 'cancelled') return;
    const { id: jobId, instanceId, finding, plan } = job;
    // A test of a host that was promoted since says nothing about the present standby.
    const standby = await this.arbiters.standbyOf(this.database.read, job.arbiterId);
    if (plan.otherHost && plan.otherHost.address !== standby?.address) return;
    const tested = plan.toArbiterId === undefined ? null : testedOn(plan.toArbiterId, plan.copyOf ?? '');
    await this.record(job.arbiterId, { instanceId, kind, jobId, finding, tested });
  }

  private async record(arbiterId: string, test: Omit<ArbiterTest, 'at'>): Promise<void> {
    const before = await this.tests.of(this.database.read, [{ id: test.instanceId }]);
    const last = before.find(({ kind }) => kind === test.kind);
    await this.database.write((tx) => this.tests.put(tx, { ...test, at: this.clock.now() }));
    if (last?.jobId !== test.jobId || last.finding?.code !== test.finding?.code)
      for (const listener of this.listeners) listener(arbiterId);
  }
}

const kindOf = ({ kind }: Job): TestKind | undefined => TEST_KINDS.find((test) => test === kind);

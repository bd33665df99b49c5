import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, Logger, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { FollowRestoredHosts } from '../certificates/follow-restored-hosts.ts';
import { isInFuture } from '../kernel/clock-change.ts';
import { NOTHING_REMEMBERED } from './rules/progress.ts';
import { Clock, DAY_MS, MINUTE_MS, plus, type Instant } from '../kernel/time.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import { Loops } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { WorkQueue } from '../platform/queue/queue.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { RequestRotation } from './request-rotation.ts';
import { CertificatesInUseStore, type NewTarget } from './certificates-in-use.store.ts';
import { EvaluateRenewal } from './evaluate-renewal.ts';
import type { Renewal } from './renewal.entity.ts';
import { RenewalsStore } from './renewals.store.ts';

const WATCH = 'watch-renewals';
const FLEET = 'fleet';
/**
 * Evaluating a target blocks the event loop for about 1.3 ms. Five batches a pass leave most of each minute to others, and still get
 * through ten thousand clusters whose CA is retiring within ten minutes. The rest stays due and comes first in the next pass.
 */
const BATCH = 200;
const BATCHES = 5;
/** Each commit blocks the event loop, so new targets are added in small groups. */
const ADDED_AT_ONCE = 20;
const ADDED_PER_PASS = 1000;
/** Rows are committed a little after their timestamps, so the last pass's final minutes are read again. */
const COMMIT_DELAY_MS = 2 * MINUTE_MS;
/** On SQLite, targets that are evaluated side by side share a commit. */
const EVALUATED_AT_ONCE = 4;
/** Nobody waits for evaluations, so other work gets the thread in between. */
const PAUSE_MS = 20;
/** Planning a rotation waits for its hosts, some of which may not answer. */
const REQUESTED_AT_ONCE = 8;

/**
 * Each minute, evaluates the targets that may have changed and requests rotations for those that are due. All state is in the database,
 * so the next run makes up for one that was missed.
 */
@Injectable()
export class WatchRenewals implements OnModuleInit, OnApplicationBootstrap {
  private readonly log = new Logger('renewal');
  /** CAs that began to retire before this have been handled. The first pass goes back a day, to cover a restart. */
  private retiringSince: Instant;
  private current: Promise<void> | null = null;

  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
    private readonly inUse: CertificatesInUseStore,
    private readonly evaluate: EvaluateRenewal,
    private readonly requestRotation: RequestRotation,
    private readonly freezes: FreezeStore,
    private readonly ends: JobEnds,
    private readonly restored: FollowRestoredHosts,
    private readonly audit: AuditStore,
    private readonly queue: WorkQueue,
    private readonly clock: Clock,
    private readonly loops: Loops,
  ) {
    this.retiringSince = plus(clock.now(), -DAY_MS);
  }

  onModuleInit(): void {
    this.queue.register({
      name: WATCH,
      concurrency: 1,
      process: (_, { signal }) => this.pass(signal).then(() => 'done'),
    });
    this.ends.listen((job) => void this.afterJob(job.clusterId ?? job.instanceId ?? ''));
    // A window may be over before a waiting renewal is evaluated again.
    this.audit.follow(async (tx, { kind, data }) => {
      if (kind !== 'maintenance.planned') return;
      const { clusterId, arbiterId } = data;
      await this.renewals.recheckSchedule(tx, { clusterId, arbiterId, customerId: null }, this.clock.now());
    });
    this.restored.listen(async (tx, targetId) => {
      await this.renewals.recheck(tx, targetId, this.clock.now());
      tx.afterCommit(
        () => void this.loops.runEarly(WATCH, this.queue, FLEET).catch((thrown: unknown) => this.log.warn(thrown)),
      );
    });
  }

  async onApplicationBootstrap(): Promise<void> {
    await this.loops.schedule(WATCH, this.queue, FLEET);
  }

  /** Runs one pass, or waits for the one that is under way. */
  pass(signal: AbortSignal = new AbortController().signal): Promise<void> {
    this.current ??= this.run(signal).finally(() => (this.current = null));
    return this.current;
  }

  private async run(signal: AbortSignal): Promise<void> {
    await this.addNewTargets();
    await this.recheckChanged();
    await this.evaluateDue(signal);
    if ((await this.freezes.find(this.database.read)).frozen) return;
    await this.requestReady(signal);
  }

  private async addNewTargets(): Promise<void> {
    const now = this.clock.now();
    const yielder = new EventLoopYielder();
    for (let added = 0; added < ADDED_PER_PASS; added += ADDED_AT_ONCE) {
      const targets = await this.inUse.unwatched(this.database.read, ADDED_AT_ONCE);
      if (targets.length === 0) return;
      const rows = targets.map((target) => newRow(target, now));
      try {
        await this.database.write((tx) => this.renewals.insert(tx, ...rows));
      } catch (thrown) {
        // Another process may have added some of them at the same moment. The next pass adds the rest.
        this.log.warn(thrown);
        return;
      }
      await yielder.yieldIfDue();
    }
  }

  /** Polls for revoked certificates and replaced CAs, because nothing reports them here. */
  private async recheckChanged(): Promise<void> {
    const now = this.clock.now();
    if (isInFuture(this.retiringSince, now)) this.retiringSince = plus(now, -DAY_MS);
    await this.database.write(async (tx) => {
      await this.renewals.recheckRevoked(tx, plus(now, -DAY_MS), now);
      await this.renewals.recheckRetiring(tx, this.retiringSince, now);
    });
    this.retiringSince = plus(now, -COMMIT_DELAY_MS);
  }

  private async evaluateDue(signal: AbortSignal): Promise<void> {
    for (let batch = 0; batch < BATCHES; batch += 1) {
      const rows = await this.renewals.toEvaluate(this.database.read, this.clock.now(), BATCH);
      let failed = 0;
      for (let from = 0; from < rows.length && !signal.aborted; from += EVALUATED_AT_ONCE) {
        const some = rows.slice(from, from + EVALUATED_AT_ONCE).map((row) => this.evaluate.run(row));
        failed += this.logFailures(await Promise.allSettled(some));
        await wait(PAUSE_MS);
      }
      // Targets that failed are still due, and would come first in the next batch as well.
      if (rows.length < BATCH || failed > 0 || signal.aborted) return;
    }
  }

  private async requestReady(signal: AbortSignal): Promise<void> {
    const chosen = await this.requestRotation.choose(BATCH);
    for (let from = 0; from < chosen.length && !signal.aborted; from += REQUESTED_AT_ONCE) {
      const some = chosen.slice(from, from + REQUESTED_AT_ONCE).map((row) => this.requestRotation.run(row));
      this.logFailures(await Promise.allSettled(some));
    }
  }

  /** @returns how many failed */
  private logFailures(outcomes: readonly PromiseSettledResult<unknown>[]): number {
    const failed = outcomes.filter((outcome) => outcome.status === 'rejected');
    for (const { reason } of failed) this.log.error(reason);
    return failed.length;
  }

  /** Evaluates the target at once: a finished rotation makes room for the next one. */
  private async afterJob(targetId: string): Promise<void> {
    try {
      await this.database.write((tx) => this.renewals.recheck(tx, targetId, this.clock.now()));
      await this.loops.runEarly(WATCH, this.queue, FLEET);
    } catch (thrown) {
      this.log.warn(thrown);
    }
  }
}

const newRow = (target: NewTarget, now: Instant): Renewal => ({
  ...target,
  state: 'resting',
  reason: null,
  since: null,
  dueAt: null,
  message: null,
  serials: [],
  dueCount: 0,
  rank: 2,
  endsAt: null,
  lastCallAt: null,
  windowMs: DAY_MS,
  waitsFor: null,
  readyAt: null,
  ...NOTHING_REMEMBERED,
  nextCheckAt: now,
  jobId: null,
  askedAt: null,
  version: 1,
  updatedAt: now,
});

import { Inject, Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { hasElapsed, isTrusted } from '../kernel/clock-change.ts';
import { Clock, SECOND_MS, DAY_MS, HOUR_MS, plus, type Instant } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { AttemptDelivery } from './attempt-delivery.ts';
import { ClaimDeliveries } from './claim-deliveries.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Channel, Delivery } from './delivery.entity.ts';
import type { AttemptOutcome } from './rules/answer.ts';

/** Concurrent attempts of this process for each channel. They mostly wait, so hundreds may hang before others queue behind them. */
const AT_ONCE = 500;
/** Concurrent attempts for a target that answered last time; any other target gets one at a time. */
const AT_ONCE_PER_TARGET = 8;
/** Deliveries claimed in one transaction. */
const BATCH = 50;
/** How long a shutdown waits for attempts. Interrupted attempts are repeated after the restart. */
const GRACE_MS = 3_000;
const SHORT_PAUSE_MS = 10 * SECOND_MS;
const KEPT_MS = 30 * DAY_MS;
/** Few enough that other writers hardly wait for the transaction. */
const PRUNED_AT_ONCE = 200;

/**
 * Sends due deliveries: those enqueued by this process at once, retries and those of other processes within a second. The database
 * says what is due, so a crash loses nothing, and a claim keeps two processes from sending the same delivery.
 */
@Injectable()
export class DeliverNotices implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly loop: Repeat;
  private readonly cutOff = new AbortController();
  private readonly underWay = new Map<Promise<void>, Delivery>();
  /** Targets that answered last time, with whatever status. */
  private readonly answering = new Set<string>();
  private isStarted = false;
  private isWokenAgain = false;
  private prunedAt: Instant | null = null;

  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly claims: ClaimDeliveries,
    private readonly attempts: AttemptDelivery,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.loop = loops.add('deliver-notices', (signal) => this.startDue(signal));
  }

  async onApplicationBootstrap(): Promise<void> {
    if (!this.loop.runsHere) return;
    // Only one process can use the embedded database, so every existing claim belongs to a dead one.
    if (this.config.databaseUrl === null) {
      await this.database.write((tx) => this.deliveries.releaseAll(tx, this.clock.now()));
    }
    this.isStarted = true;
    this.loop.start();
  }

  /** The database is closed after this. */
  async beforeApplicationShutdown(): Promise<void> {
    await this.loop.stop();
    const timer = setTimeout(() => this.cutOff.abort(), GRACE_MS);
    await Promise.all(this.underWay.keys());
    clearTimeout(timer);
  }

  /** Call this when a delivery was stored. Other processes find it within a second. */
  wake(): void {
    if (!this.isStarted) return;
    this.isWokenAgain = true;
    void this.loop.now();
  }

  private async startDue(signal: AbortSignal): Promise<void> {
    do {
      this.isWokenAgain = false;
      for (const channel of ['webhook', 'mail'] as const) {
        const atLimit = new Set<string>();
        while (await this.startBatch(channel, atLimit));
      }
      await this.prune();
    } while (this.isWokenAgain && !signal.aborted);
  }

  /**
   * @param atLimit the targets that got nothing in an earlier batch; this batch adds to them
   * @returns whether more may be due
   */
  private async startBatch(channel: Channel, atLimit: Set<string>): Promise<boolean> {
    const busy = [...this.underWay.values()].filter((one) => one.channel === channel);
    const free = Math.min(AT_ONCE - busy.length, BATCH);
    if (free <= 0) return false;
    const current = Map.groupBy(busy, ({ targetId }) => targetId);
    const full = [...current.keys()].filter((targetId) => this.freeSlots(targetId, current) <= 0);
    const due = await this.deliveries.due(this.database.read, channel, this.clock.now(), [...full, ...atLimit], free);
    const byTarget = Map.groupBy(due, ({ targetId }) => targetId);
    const chosen = due.filter(
      (one) => (byTarget.get(one.targetId) ?? []).indexOf(one) < this.freeSlots(one.targetId, current),
    );
    if (chosen.length === 0) return false;
    const claimed = await this.claims.run(chosen);
    for (const one of claimed) this.start(one);
    if (claimed.length > 0) return true;
    for (const { targetId } of chosen) atLimit.add(targetId);
    // All mail shares one limit.
    return channel === 'webhook';
  }

  private start(delivery: Delivery): void {
    const attempt = this.attempts
      .run(delivery, this.cutOff.signal)
      .then((outcome) => this.noteOutcome(delivery, outcome))
      .catch((thrown: unknown) => this.loop.logFailure(thrown))
      .finally(() => {
        this.underWay.delete(attempt);
        this.wake();
      });
    this.underWay.set(attempt, delivery);
  }

  private noteOutcome({ targetId }: Delivery, outcome: AttemptOutcome | null): void {
    if (outcome === null || outcome.status === null) this.answering.delete(targetId);
    else this.answering.add(targetId);
    // The next regular round could come up to a second late, which would double a pause of one second.
    const pauseMs = outcome?.retryAfterMs;
    if (pauseMs && pauseMs <= SHORT_PAUSE_MS) setTimeout(() => this.wake(), pauseMs).unref();
  }

  /** How many more attempts a target may get at the same time. */
  private freeSlots(targetId: string, current: ReadonlyMap<string, readonly Delivery[]>): number {
    return (this.answering.has(targetId) ? AT_ONCE_PER_TARGET : 1) - (current.get(targetId)?.length ?? 0);
  }

  /** Deletes old notices at most once an hour, or again at once while there are more. */
  private async prune(): Promise<void> {
    const now = this.clock.now();
    if (!isTrusted(this.clock) || (this.prunedAt !== null && !hasElapsed(this.prunedAt, HOUR_MS, now))) return;
    const deleted = await this.database.write((tx) => this.deliveries.prune(tx, plus(now, -KEPT_MS), PRUNED_AT_ONCE));
    if (deleted < PRUNED_AT_ONCE) this.prunedAt = now;
  }
}

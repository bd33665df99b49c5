import { Inject, Injectable, type BeforeApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import { hasElapsed } from '../../../kernel/clock-change.ts';
import { Clock, instant, MINUTE_MS, SECOND_MS, type Instant } from '../../../kernel/time.ts';
import { withinMs } from '../../../platform/clock/within.ts';
import { CONFIG, type Config } from '../../../platform/config/config.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database } from '../../../platform/database/database.ts';
import { limitsOf } from '../../rules/cadence.ts';
import type { Source } from '../source.ts';
import { SharedTime } from './shared-time.ts';
import { SharedTimesStore, type SharingTable } from './shared-times.store.ts';

/** Other processes see only what is stored. */
const STORE_FOR_OTHERS_MS = 2 * SECOND_MS;
/** A state is extended or released this long before it expires, so that the stored time of all others stays in the future. */
const EXPIRING_MS = 5 * SECOND_MS;
/** A database that hangs must not hold up the stop. That then counts as a crash. */
const RELEASE_MS = 3 * SECOND_MS;

/**
 * Lets a check that finds nothing new write nothing. The times that it moves stay in memory, and three stored times stand for all of them.
 * A crash loses the progress since these were stored, so views expire early, never late.
 */
@Injectable()
export class SharedTimes implements OnModuleInit, BeforeApplicationShutdown {
  private readonly arbiters: SharedTime;
  private readonly nodes: SharedTime;
  private readonly states: SharedTime;
  private storedAt: Instant = instant(0);
  /** Only a process that runs `WatchFreshness` stores its shared times. */
  private isSharing: boolean;
  private lastWork: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly database: Database,
    private readonly store: SharedTimesStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {
    this.arbiters = this.create('readings');
    this.nodes = this.create('readings');
    this.states = this.create('vote_states');
    this.isSharing = config.role !== 'api';
  }

  /** After a crash, rows still refer to the times of the process before. */
  async onModuleInit(): Promise<void> {
    for (const { id, at } of await this.store.all(this.database.read)) this.database.timesInMemory.set(id, () => at);
  }

  async beforeApplicationShutdown(): Promise<void> {
    this.isSharing = false;
    await withinMs(RELEASE_MS, this.releaseAll()).catch(() => undefined);
  }

  /** @returns null if repeated readings must be stored at once. The answer to an agent says that its report is stored. */
  forReadings(kind: Source['kind']): SharedTime | null {
    return this.isSharing ? { arbiter: this.arbiters, node: this.nodes, push: null }[kind] : null;
  }

  /** @returns null if the time must be stored in the state's own row */
  forState(freshUntil: Instant): SharedTime | null {
    return this.isSharing && !this.isExpiring(freshUntil) ? this.states : null;
  }

  /** When this process has last read the content of a row, if that is not stored in the row. */
  lastAtOf(readingId: string): Instant | undefined {
    return this.arbiters.timeOf(readingId) ?? this.nodes.timeOf(readingId);
  }

  /** The ids of the clusters whose states `run` will release unless they are extended first. */
  expiringStates(): string[] {
    return this.states.idsWhere((freshUntil) => this.isExpiring(freshUntil));
  }

  /**
   * Whatever changes views or shared times runs in here, one at a time. So no state is extended by a view that then fails to be stored.
   */
  exclusively<T>(work: () => Promise<T>): Promise<T> {
    const result = this.lastWork.then(work);
    this.lastWork = result.catch(() => undefined);
    return result;
  }

  /** Releases the rows that would hold the others back, and stores the shared times if that is due. */
  run(): Promise<void> {
    return this.exclusively(async () => {
      const now = this.clock.now();
      const { arbiterFreshMs, nodeFreshMs } = limitsOf(this.config.cadence);
      await this.release(this.arbiters, (at) => Math.abs(now - at) > arbiterFreshMs / 2);
      await this.release(this.nodes, (at) => Math.abs(now - at) > nodeFreshMs / 2);
      await this.release(this.states, (at) => this.isExpiring(at));
      await this.storeIfDue(now);
    });
  }

  releaseAll(): Promise<void> {
    return this.exclusively(async () => {
      for (const time of this.all) await this.release(time, () => true);
    });
  }

  private get all(): readonly SharedTime[] {
    return [this.states, this.arbiters, this.nodes];
  }

  private create(table: SharingTable): SharedTime {
    const time = new SharedTime(randomUUIDv7(), table, this.store);
    this.database.timesInMemory.set(time.id, (rowId) => time.timeOf(rowId));
    return time;
  }

  private isExpiring(freshUntil: Instant): boolean {
    return freshUntil - this.clock.now() <= EXPIRING_MS;
  }

  private async release(time: SharedTime, matches: (at: Instant) => boolean): Promise<void> {
    const ids = time.idsWhere(matches);
    if (ids.length > 0) await this.database.write((tx) => time.release(tx, ids));
  }

  private async storeIfDue(now: Instant): Promise<void> {
    const aloneMs = Math.min(MINUTE_MS, this.config.cadence.nodesEveryMs);
    if (!hasElapsed(this.storedAt, this.database.isShared ? STORE_FOR_OTHERS_MS : aloneMs, now)) return;
    const moved = this.all.filter(({ hasMoved }) => hasMoved);
    if (moved.length === 0) return;
    await this.database.write(async (tx) => {
      for (const time of moved) await time.put(tx);
    });
    this.storedAt = now;
  }
}

import { Injectable, Inject, type BeforeApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import { hasElapsed } from '../../../kernel/clock-change.ts';
import { Clock, instant, MINUTE_MS, SECOND_MS, type Instant } from '../../../kernel/time.ts';
import { withinMs } from '../../../platform/clock/within.ts';
import { CONFIG, type Config } from '../../../platform/config/config.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database, type Transaction, type Session } from '../../../platform/database/database.ts';
import { limitsOf } from '../../rules/cadence.ts';
import type { Source } from '../source.ts';
import { SharedTimesStore, type SharingTable, type Extension } from './shared-times.store.ts';
import { FreshnessStore } from '../freshness.store.ts';

/** Other processes see only what is stored. */
const STORE_FOR_OTHERS_MS = 2 * SECOND_MS;
/** A state is extended or released this long before it expires, so that the stored time of all others stays in the future. */
const EXPIRING_MS = 5 * SECOND_MS;
/** A database that hangs must not hold up the stop. That then counts as a crash. */
const RELEASE_MS = 3 * SECOND_MS;

/**
 * One stored time that stands for the times of many rows, which are only in memory. It is the earliest of them, so it never claims too much
 * for any row. So a row must be in memory for the whole time that it refers to the shared time.
 */
export class SharedTime {
  private readonly rows = new Map<string, Extension>();
  private storedAt: Instant | null = null;

  constructor(
    readonly id: string,
    private readonly table: SharingTable,
    private readonly store: SharedTimesStore,
  ) {}

  timeOf(rowId: string): Instant | undefined {
    return this.rows.get(rowId)?.at;
  }

  idsWhere(matches: (at: Instant) => boolean): string[] {
    return [...this.rows.values()].filter(({ at }) => matches(at)).map(({ id }) => id);
  }

  /** Whether `put` would change the stored time. */
  get hasMoved(): boolean {
    return this.rows.size > 0 && this.earliest() !== this.storedAt;
  }

  /**
   * Extends rows in memory. The database says which rows refer to this time, because another process may have written them.
   * @returns those that need `attach`: they do not refer to this time, or their own has gone back
   */
  async extend(session: Session, extensions: readonly Extension[]): Promise<Extension[]> {
    const toAttach = await this.unattached(session, extensions);
    this.remember(extensions);
    return toAttach;
  }

  /** Extends and attaches rows because of what the transaction stores. If that fails, they keep their times. */
  async extendOnCommit(tx: Transaction, extensions: readonly Extension[]): Promise<void> {
    const toAttach = new Set(await this.unattached(tx, extensions));
    this.remember([...toAttach]);
    await this.attach(tx, [...toAttach]);
    tx.afterCommit(() => this.remember(extensions.filter((one) => !toAttach.has(one))));
  }

  async attach(tx: Transaction, extensions: readonly Extension[]): Promise<void> {
    if (extensions.length === 0) return;
    await this.store.attach(tx, this.table, this.id, extensions);
    await this.put(tx);
  }

  /** Stores the times of these rows in the rows themselves. Ignores those that are not in memory. */
  async release(tx: Transaction, ids: readonly string[]): Promise<void> {
    const rows = ids.flatMap((id) => this.rows.get(id) ?? []);
    await this.store.release(tx, this.table, this.id, rows);
    tx.afterCommit(() => rows.forEach(({ id }) => this.rows.delete(id)));
  }

  async put(tx: Transaction): Promise<void> {
    const at = this.earliest();
    await this.store.put(tx, { id: this.id, at });
    tx.afterCommit(() => (this.storedAt = at));
  }

  private async unattached(session: Session, extensions: readonly Extension[]): Promise<Extension[]> {
    if (extensions.length === 0) return [];
    const ids = extensions.map(({ id }) => id);
    const referring = new Set(await this.store.referring(session, this.table, this.id, ids));
    return extensions.filter(({ id, at }) => !referring.has(id) || at < (this.timeOf(id) ?? Infinity));
  }

  private remember(extensions: readonly Extension[]): void {
    for (const { id, at, looks = 0 } of extensions)
      this.rows.set(id, { id, at, looks: looks + (this.rows.get(id)?.looks ?? 0) });
  }

  private earliest(): Instant {
    return [...this.rows.values()].reduce((first, { at }) => Math.min(first, at), Infinity) as Instant;
  }
}

export interface ExtendedState {
  readonly clusterId: string;
  readonly freshUntil: Instant | null;
  /** Whether this process watches the cluster, and so will extend its state again. */
  readonly isWatchedHere: boolean;
}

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
    private readonly freshness: FreshnessStore,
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

  /** Moves the expiry of states that have not changed, in memory where it can. */
  async extendStates(tx: Transaction, states: readonly ExtendedState[]): Promise<void> {
    const byTime = Map.groupBy(states, ({ freshUntil, isWatchedHere }) =>
      isWatchedHere && freshUntil !== null && this.isSharing && !this.isExpiring(freshUntil) ? this.states : null,
    );
    for (const [time, some] of byTime) {
      const rows = some.flatMap(({ clusterId: id, freshUntil: at }) => (at === null ? [] : { id, at }));
      if (time) await time.extendOnCommit(tx, rows);
      else await this.freshness.putFreshUntil(tx, some);
    }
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

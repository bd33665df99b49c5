import { setImmediate as turn, setTimeout as wait } from 'node:timers/promises';
import type { DataSource, EntityManager } from 'typeorm';
import { troubleOf } from './trouble.ts';

type Work<T> = (manager: EntityManager) => Promise<T>;

interface Waiting {
  readonly work: Work<unknown>;
  readonly resolve: (value: never) => void;
  readonly reject: (reason: unknown) => void;
  /** When it first found the database locked by another program. */
  lockedSince?: number;
}

/** How many units of work may share a commit, so that the first one does not wait too long. */
const AT_MOST = 100;
/** After this long the commit admits no further work, so that it does not block the thread. */
const AT_MOST_MS = 8;
/** How long a unit of work waits for another program's write lock. SQLite's own waiting would block the thread. */
const LOCK_WAIT_MS = 5_000;
const LOCK_RETRY_MS = 20;

/**
 * Gives units of work the connection one at a time, in order of arrival. Those that are waiting share one transaction and so one fsync,
 * which is most of what a small write costs. Each runs in its own savepoint, so it fails alone, and none resolves before the commit.
 */
export class SharedCommit {
  private waiting: Waiting[] = [];
  private readonly between: (() => Promise<void>)[] = [];
  private isRunning = false;

  constructor(private readonly source: DataSource) {}

  /** Whether work is waiting for another program's write lock. */
  get isLocked(): boolean {
    return this.waiting[0]?.lockedSince !== undefined;
  }

  /** @returns the work's result once it is durable; rejects, with its rows rolled back, if the work or the commit fails */
  pass<T>(work: Work<T>): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    this.waiting.push({ work, resolve, reject });
    if (!this.isRunning) void this.work();
    return promise;
  }

  /** Runs a statement that cannot run within a transaction, between two of them. */
  ask<T>(sql: string): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    this.between.push(() => this.source.query<T>(sql).then(resolve, reject));
    if (!this.isRunning) void this.work();
    return promise;
  }

  private async work(): Promise<void> {
    this.isRunning = true;
    while (this.waiting.length + this.between.length > 0) {
      for (const ask of this.between.splice(0)) await ask();
      if (this.waiting.length > 0) await this.commitOnce();
      // On SQLite this only waits for the disk, so constant work would block the thread.
      if (this.waiting.length > 0) await (this.isLocked ? wait(LOCK_RETRY_MS) : turn());
    }
    this.isRunning = false;
  }

  private async commitOnce(): Promise<void> {
    const done: { readonly one: Waiting; readonly value: unknown }[] = [];
    const begun = performance.now();
    const isRoom = (): boolean => done.length < AT_MOST && performance.now() - begun < AT_MOST_MS;
    let failed: { readonly one: Waiting; readonly reason: unknown } | null = null;
    let isBegun = false;
    try {
      await this.source.transaction(async (manager) => {
        await beginToWrite(manager);
        isBegun = true;
        if (this.isLocked) for (const one of this.waiting) one.lockedSince = undefined;
        for (let one = this.waiting.shift(); one; one = isRoom() ? this.waiting.shift() : undefined) {
          const outcome = await attempt(manager, one.work);
          if ('value' in outcome) done.push({ one, value: outcome.value });
          else failed = { one, reason: outcome.reason };
          // Some faults (disk full, I/O) make SQLite roll the whole transaction back, and a savepoint would begin another one
          // unseen (sqlite.org, "Response To Errors Within A Transaction"): after a failure nothing more joins this commit.
          if (failed) break;
        }
      });
      for (const { one, value } of done) one.resolve(value as never);
    } catch (reason) {
      for (const { one } of done) one.reject(reason);
      if (!isBegun) this.failToBegin(reason);
    }
    await this.leaveTransaction();
    rejectFailed(failed);
  }

  private failToBegin(reason: unknown): void {
    if (troubleOf(reason) !== 'locked') return this.waiting.shift()?.reject(reason);
    const now = performance.now();
    for (const one of this.waiting) one.lockedSince ??= now;
    const overdue = this.waiting.findLastIndex(({ lockedSince = now }) => now - lockedSince >= LOCK_WAIT_MS) + 1;
    for (const one of this.waiting.splice(0, overdue)) one.reject(reason);
  }

  /**
   * If SQLite has rolled back automatically, TypeORM's ROLLBACK fails and TypeORM still assumes an open transaction. Later work would
   * run in savepoints of a transaction that is never committed: acknowledged, but lost.
   */
  private async leaveTransaction(): Promise<void> {
    const runner = this.source.createQueryRunner();
    if (!runner.isTransactionActive) return;
    // Gives each ROLLBACK something to undo, as deep as commitOnce nests. Opening a level twice fails or is harmless.
    for (const begin of ['BEGIN', 'SAVEPOINT typeorm_1']) await runner.query(begin).catch(() => undefined);
    while (runner.isTransactionActive) await runner.rollbackTransaction();
  }
}

/**
 * TypeORM begins a deferred transaction. If another process restarts SQLite's log before the first write, that write fails ("database
 * is locked", SQLITE_BUSY_SNAPSHOT) regardless of the timeout. So the write lock is taken at once.
 */
const beginToWrite = async (manager: EntityManager): Promise<void> => {
  await manager.query('ROLLBACK');
  await manager.query('BEGIN IMMEDIATE');
};

const rejectFailed = (failed: { readonly one: Waiting; readonly reason: unknown } | null): void =>
  failed?.one.reject(failed.reason);

const attempt = async (
  manager: EntityManager,
  work: Work<unknown>,
): Promise<{ readonly value: unknown } | { readonly reason: unknown }> => {
  try {
    // A transaction inside one is a savepoint.
    return { value: await manager.transaction(work) };
  } catch (reason) {
    return { reason };
  }
};

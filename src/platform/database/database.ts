import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import type { DataSource, EntityManager } from 'typeorm';
import { isDiskFull } from './constraint.ts';
import type { TimesInMemory } from './latest-time.ts';
import type { Session, Transaction } from './session.ts';
import { SharedCommit } from './shared-commit.ts';

export type { Session, Transaction } from './session.ts';

/** The connections to a database. */
export interface DataSources {
  readonly writer: DataSource;
  readonly reader: DataSource;
  /**
   * TypeORM has ONE connection on better-sqlite3. Two transactions at once would share it, and rolling one back would also undo
   * acknowledged rows of the other. So writes run one at a time there. On PostgreSQL each transaction has its own connection.
   */
  readonly oneWriter: boolean;
  /** What SQLite's `latest_time` reads. */
  readonly timesInMemory?: TimesInMemory;
}

/** A small write may still succeed on a full disk, so only time clears the failure of another. */
const FULL_FOR_MS = 60_000;

/** Long enough for a backup to end, which reads the log. */
const LOG_TRIES = 1_000;
const LOG_PAUSE_MS = 100;

/** The service's database: reads at any time, writes in units of work. */
export class Database {
  readonly timesInMemory: TimesInMemory;
  private readonly shared: SharedCommit;
  private readonly inside = new AsyncLocalStorage<true>();
  private readonly underWay = new Set<Promise<unknown>>();
  private fullUntil = 0;
  private isClosed = false;

  constructor(private readonly sources: DataSources) {
    this.timesInMemory = sources.timesInMemory ?? new Map();
    this.shared = new SharedCommit(sources.writer);
  }

  /** Whether other processes may write to it too, so that anything cached may be outdated. */
  get isShared(): boolean {
    return !this.sources.oneWriter;
  }

  /** Whether PostgreSQL has lately refused a write because its disk was full. */
  get wasFullRecently(): boolean {
    return performance.now() < this.fullUntil;
  }

  /** Whether writes are waiting for another program's lock on SQLite. */
  get isLocked(): boolean {
    return this.shared.isLocked;
  }

  /** Reads committed data and never waits for a writer. */
  get read(): Session {
    return { manager: this.sources.reader.manager };
  }

  /**
   * Runs a unit of work. When the promise resolves, all its rows are durable (WAL with synchronous=FULL, or PostgreSQL's
   * synchronous_commit); when it rejects, none of them was written.
   * Never wait for the network inside one: that would block every other writer.
   */
  async write<T>(work: (tx: Transaction) => Promise<T>): Promise<T> {
    if (this.inside.getStore())
      throw new Error('a unit of work cannot start inside another one: pass the transaction on');
    if (this.isClosed) throw new Error('the database is closed');
    const writing = this.transact(work);
    this.underWay.add(writing);
    try {
      return await writing;
    } catch (thrown) {
      if (isDiskFull(thrown)) this.fullUntil = performance.now() + FULL_FOR_MS;
      throw thrown;
    } finally {
      this.underWay.delete(writing);
    }
  }

  private async transact<T>(work: (tx: Transaction) => Promise<T>): Promise<T> {
    const afterCommit: (() => void)[] = [];
    const run = (manager: EntityManager): Promise<T> =>
      this.inside.run(true, async () => {
        const beforeCommit: (() => Promise<void>)[] = [];
        const value = await work({
          manager,
          afterCommit: (action) => afterCommit.push(action),
          beforeCommit: (action) => beforeCommit.push(action),
        });
        for (const action of beforeCommit) await action();
        return value;
      });
    const result = await (this.sources.oneWriter ? this.shared.pass(run) : this.sources.writer.transaction(run));
    for (const action of afterCommit) action();
    return result;
  }

  /**
   * Runs a unit of work and leaves no trace of deleted data in the files. SQLite always overwrites it (`secure_delete`); here its log, which
   * holds old pages, is emptied too. On PostgreSQL the bytes stay until VACUUM FULL rewrites the tables.
   */
  async shred<T>(work: (tx: Transaction) => Promise<T>): Promise<T> {
    if (!this.sources.oneWriter) return this.write(work);
    try {
      return await this.write(work);
    } finally {
      await this.emptyLog();
    }
  }

  /** A reader can block this, but never for long. */
  private async emptyLog(): Promise<void> {
    for (let tries = 0; tries < LOG_TRIES; tries += 1) {
      const [result] = await this.shared.ask<{ busy: number }[]>('PRAGMA wal_checkpoint(TRUNCATE)');
      if (result?.busy === 0) return;
      await wait(LOG_PAUSE_MS);
    }
  }

  /** Resolves if the database can be read and written. */
  async ping(): Promise<void> {
    await this.sources.reader.query(this.isShared ? 'SELECT 1' : this.lastRowOfEachTable());
    await this.write(async (tx) => {
      // Changes nothing, but a read-only database refuses it.
      await tx.manager.query('UPDATE migrations SET name = name WHERE id < 0');
    });
  }

  /** New rows go to the last page of their table, so damage there would go unnoticed until an alarm needs that page. */
  private lastRowOfEachTable(): string {
    const tables = this.sources.reader.entityMetadatas.filter(({ withoutRowid }) => !withoutRowid);
    return `SELECT ${tables.map(({ tableName }) => `(SELECT max(rowid) FROM ${tableName})`).join(', ')}`;
  }

  /** Waits for running units of work, then closes the connections. */
  async close(): Promise<void> {
    while (this.underWay.size > 0) await Promise.allSettled(this.underWay);
    // Work that began now would lose its connection in the middle of its transaction.
    this.isClosed = true;
    if (this.sources.reader !== this.sources.writer) await this.sources.reader.destroy();
    await this.sources.writer.destroy();
  }
}

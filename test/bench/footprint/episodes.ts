import { EventEmitter, once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import type Sqlite from 'better-sqlite3';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { Service } from '../../e2e/service.ts';
import { until } from '../../lab/waiting.ts';
import { openStored } from '../fleet-load/seed.ts';
import { ownOutputBytes, writtenBytesOf } from './process-figures.ts';
import { HISTORY_TABLES, type Episode, type Row } from './sample.ts';

/** Readings and notices follow within this time. */
const AFTERMATH_MS = 3 * SECOND_MS;

const UNFINISHED = [
  "jobs WHERE state IN ('queued', 'running')",
  "vote_states WHERE state <> 'ok'",
  "alerts WHERE state = 'open'",
  "incidents WHERE state = 'open'",
  "deliveries WHERE state = 'pending'",
];

/** Runs a service, and notes what it stores and writes for each thing that happens. */
export class Episodes {
  readonly service: Service;
  readonly file: Sqlite.Database;
  private readonly answers: EventEmitter;
  private nodeLogins = 0;

  private constructor(service: Service, answers: EventEmitter, arbiterAddress: string) {
    this.service = service;
    this.answers = answers;
    this.file = openStored(service.dataDirectory);
    answers.on('login', (address: string) => (this.nodeLogins += address === arbiterAddress ? 0 : 1));
  }

  static async start(env: Readonly<Record<string, string>>, arbiterAddress: string): Promise<Episodes> {
    const answers = new EventEmitter();
    const main = new URL('./sample-service.ts', import.meta.url).pathname;
    const listener = (report: unknown): boolean => answers.emit(...(report as [event: string, detail?: string]));
    return new Episodes(await Service.start({ env, main, listener }), answers, arbiterAddress);
  }

  /** Includes all that follows from it, until everything is healthy and every message is sent. */
  async record(name: string, happen: () => Promise<unknown>): Promise<Episode> {
    const before = new Set(this.rows().map(({ key }) => key));
    this.checkpoint();
    const begunAt = Date.now();
    const written = writtenBytesOf(this.service.pid);
    this.nodeLogins = 0;
    await happen();
    await this.doDueWork();
    await this.until('all is quiet', () => UNFINISHED.every((rows) => !this.has(rows)));
    await wait(AFTERMATH_MS);
    const writtenBytes = writtenBytesOf(this.service.pid) - written + this.checkpoint();
    const added = Map.groupBy(
      this.rows().filter(({ key }) => !before.has(key)),
      ({ table }) => table,
    );
    const rows = Object.fromEntries([...added].map(([table, all]) => [table, all.map(({ row }) => row)]));
    const counts = [...added].map(([table, all]) => `${all.length} ${table}`);
    console.log(
      `  ${name}: ${[`${Math.round(writtenBytes / 1000)} kB written`, `${this.nodeLogins} logins to nodes`, ...counts].join(', ')}`,
    );
    return { begunAt, rows, writtenBytes, nodeLogins: this.nodeLogins };
  }

  /** The middle one of three rounds, because one of them may also pay for what watching writes once a minute. */
  async recordRoutine(name: string, happen: () => Promise<unknown>): Promise<Episode> {
    const rounds = [await this.record(name, happen), await this.record(name, happen), await this.record(name, happen)];
    return rounds.toSorted((a, b) => a.writtenBytes - b.writtenBytes)[1] as Episode;
  }

  async doDueWork(): Promise<void> {
    const done = once(this.answers, 'done');
    this.service.tell({});
    await done;
  }

  has(rows: string): boolean {
    return this.file.prepare(`SELECT 1 FROM ${rows}`).get() !== undefined;
  }

  async until(what: string, isSo: () => boolean): Promise<void> {
    await until(what, () => Promise.resolve(isSo()), { withinMs: 5 * MINUTE_MS, everyMs: 500 });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.file.close();
    await this.service.stop();
  }

  /**
   * SQLite writes each page twice: to its log, and later to the database. Here every episode pays for that alone, although hundreds share it.
   * @returns the bytes that this has written
   */
  private checkpoint(): number {
    const before = ownOutputBytes();
    this.file.pragma('wal_checkpoint(FULL)');
    return ownOutputBytes() - before;
  }

  private rows(): { table: string; key: string; row: Row }[] {
    return HISTORY_TABLES.flatMap((table) => {
      const keys = this.file
        .prepare<[string], string>('SELECT name FROM pragma_table_info(?) WHERE pk > 0')
        .pluck()
        .all(table);
      if (keys.length === 0) return [];
      const rows = this.file.prepare<[], Row>(`SELECT * FROM ${table} ORDER BY ${keys.join(', ')}`).all();
      return rows.map((row) => ({ table, key: JSON.stringify([table, ...keys.map((key) => row[key])]), row }));
    });
  }
}

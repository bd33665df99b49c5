import { setTimeout as wait } from 'node:timers/promises';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { until } from '../../lab/waiting.ts';
import { figureOf, type MeasuredService } from '../harness/measured-service.ts';
import type { Row } from '../harness/seed.ts';
import { HISTORY_TABLES, type Episode } from './sample.ts';

/** Readings and notices follow within this time. */
const AFTERMATH_MS = 3 * SECOND_MS;

const UNFINISHED = [
  "jobs WHERE state IN ('queued', 'running')",
  "vote_states WHERE state <> 'ok'",
  "alerts WHERE state = 'open'",
  "incidents WHERE state = 'open'",
  "deliveries WHERE state = 'pending'",
];

/** Notes what `sample-service.ts` stores and writes for each thing that happens. */
export class Episodes {
  private readonly service: MeasuredService;

  constructor(service: MeasuredService) {
    this.service = service;
  }

  /** Includes all that follows from it, until everything is healthy and every message is sent. */
  async record(name: string, happen: () => Promise<unknown>): Promise<Episode> {
    const before = new Set(this.rows().map(({ key }) => key));
    this.checkpoint();
    const begunAt = Date.now();
    const spent = await this.service.spentOn(async () => {
      await happen();
      await this.service.ask();
      await this.until('all is quiet', () => UNFINISHED.every((rows) => this.service.count(rows) === 0));
      await wait(AFTERMATH_MS);
    });
    const writtenBytes = spent.writtenBytes + this.checkpoint();
    const added = Map.groupBy(
      this.rows().filter(({ key }) => !before.has(key)),
      ({ table }) => table,
    );
    const rows = Object.fromEntries([...added].map(([table, all]) => [table, all.map(({ row }) => row)]));
    console.log(`${name}: ${Math.round(writtenBytes / 1000)} kB written`);
    return { begunAt, rows, writtenBytes };
  }

  /** The middle one of three rounds, because one of them may also pay for what watching writes once a minute. */
  async recordRoutine(name: string, happen: () => Promise<unknown>): Promise<Episode> {
    const rounds = [await this.record(name, happen), await this.record(name, happen), await this.record(name, happen)];
    return rounds.toSorted((a, b) => a.writtenBytes - b.writtenBytes)[1] as Episode;
  }

  async until(what: string, isSo: () => boolean): Promise<void> {
    await until(what, isSo, { withinMs: 5 * MINUTE_MS, everyMs: 500 });
  }

  /**
   * SQLite writes each page twice: to its log, and later to the database. Here every episode pays for that alone, although hundreds share it.
   * @returns the bytes that this has written
   */
  private checkpoint(): number {
    const before = figureOf(process.pid, 'io', 'wchar');
    this.service.file.pragma('wal_checkpoint(FULL)');
    return figureOf(process.pid, 'io', 'wchar') - before;
  }

  private rows(): { table: string; key: string; row: Row }[] {
    return HISTORY_TABLES.flatMap((table) => {
      const keys = this.service.file
        .prepare<[string], string>('SELECT name FROM pragma_table_info(?) WHERE pk > 0')
        .pluck()
        .all(table);
      if (keys.length === 0) return [];
      const rows = this.service.file.prepare<[], Row>(`SELECT * FROM ${table} ORDER BY ${keys.join(', ')}`).all();
      return rows.map((row) => ({ table, key: JSON.stringify([table, ...keys.map((key) => row[key])]), row }));
    });
  }
}

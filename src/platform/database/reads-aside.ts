import type { Lane, LongReads, Session } from './session.ts';
import { plainRows, type PlainRow } from './plain-rows.ts';
import type { Bound } from './prepared.ts';
import { Reader } from './reader.ts';

/**
 * A read that takes this long blocks other requests noticeably. Somebody is waiting for a read in the fast lane, and on a busy machine
 * handing it to another thread costs more than a short read itself.
 */
const LONG_MS: Readonly<Record<Lane, number>> = { fast: 25, slow: 3 };

/**
 * Runs long reads on SQLite in separate threads. The driver is synchronous: reading the rows of 10,000 clusters would block the thread that
 * answers requests for 40 ms and more. Statements that were quick the last time run in place, so small installations rarely start a thread.
 */
export class ReadsAside implements LongReads {
  private readonly long = new Set<string>();
  private readonly readers: Readonly<Record<Lane, Reader>>;
  private isStopped = false;

  /** @param file the database, open in WAL mode, so that readers and writers do not block each other */
  constructor(file: string) {
    const reader = (): Reader => new Reader(file, () => this.long.clear());
    this.readers = { fast: reader(), slow: reader() };
  }

  /** Whether to read it here. Never after `stop`, because a new thread would open a file that is being closed. */
  isLong(sql: string): boolean {
    return !this.isStopped && this.long.has(sql);
  }

  /** A statement that was slow only because the machine stalled must not stay aside forever. */
  took(sql: string, ms: number, lane: Lane = 'fast'): void {
    if (ms >= LONG_MS[lane]) this.long.add(sql);
    else if (lane === 'fast') this.long.delete(sql);
    if (this.isLong(sql)) this.readers[lane].prepare();
  }

  /** @throws SQLite's error, or if the thread failed; the next read then runs without it */
  async read(sql: string, values: readonly Bound[], lane: Lane = 'fast'): Promise<unknown[]> {
    const { rows, ms } = await this.readers[lane].read(sql, values);
    this.took(sql, ms, lane);
    return rows;
  }

  /** Finishes pending reads, and resolves once the threads have closed the file. */
  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(Object.values(this.readers).map((reader) => reader.stop()));
  }
}

/** Like `plainRows`, for statements that read rows of the whole fleet: while one is slow, it runs in a separate thread. */
export const rowsAside = async <Row extends PlainRow>(
  session: Session,
  sql: string,
  values: readonly Bound[],
  lane: Lane = 'fast',
): Promise<Row[]> => {
  const { aside } = session;
  if (aside?.isLong(sql)) return (await aside.read(sql, values, lane)) as Row[];
  const begun = performance.now();
  const rows = await plainRows<Row>(session, sql, values);
  aside?.took(sql, performance.now() - begun, lane);
  return rows;
};

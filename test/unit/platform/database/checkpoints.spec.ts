import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import Sqlite from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Checkpoints, KEPT_BYTES } from '../../../../src/platform/database/checkpoints.ts';

const MB = 1e6;
let directory: string;
let file: string;
let database: Sqlite.Database;
let checkpoints: Checkpoints | null = null;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'umpire-checkpoints-'));
  file = join(directory, 'db.sqlite');
  database = new Sqlite(file);
  database.pragma('journal_mode = WAL');
  // Commits must not run checkpoints themselves.
  database.pragma('wal_autocheckpoint = 0');
  database.pragma(`journal_size_limit = ${KEPT_BYTES}`);
  database.exec('CREATE TABLE rows (id INTEGER PRIMARY KEY, text TEXT)');
});
afterEach(async () => {
  await checkpoints?.stop();
  checkpoints = null;
  database.close();
  rmSync(directory, { recursive: true, force: true });
});

const logBytes = (): number => statSync(`${file}-wal`).size;
const databaseBytes = (): number => statSync(file).size;
const insert = (): void => {
  database.prepare('INSERT INTO rows (text) VALUES (?)').run('x'.repeat(50_000));
};

const threads = (): number => readdirSync('/proc/self/task').length;

/** Writes a megabyte every 50 ms for the given time. */
const write = async (megabytes: number): Promise<void> => {
  for (let written = 0; written < megabytes; written += 1) {
    for (let row = 0; row < 20; row += 1) insert();
    await wait(50);
  }
};

describe('SQLite’s write-ahead log', () => {
  it('grows with every commit without checkpoints', async () => {
    await write(20);
    expect(logBytes()).toBeGreaterThan(18 * MB);
    expect(databaseBytes()).toBeLessThan(MB);
  });

  it('is checkpointed and restarted by a separate thread while commits continue', async () => {
    checkpoints = new Checkpoints(file);
    await write(80);
    await expect.poll(databaseBytes, { timeout: 10_000 }).toBeGreaterThan(70 * MB);
    expect(logBytes()).toBeLessThan(60 * MB);
    expect(database.prepare('SELECT COUNT(*) AS rows FROM rows').get()).toEqual({ rows: 1_600 });
  });

  it('is left alone while it is small: a small installation needs no thread for it', async () => {
    checkpoints = new Checkpoints(file);
    await write(2);
    await wait(1_500);
    expect(databaseBytes()).toBeLessThan(MB);
  });

  it.each([10, 20, 30, 40, 50, 60])(
    'leaves no thread behind if the service stops %i ms after the thread started',
    async (sinceMs) => {
      await write(5);
      const before = threads();
      checkpoints = new Checkpoints(file);
      await wait(1_000 + sinceMs);
      await checkpoints.stop();
      expect(threads()).toBe(before);
    },
  );
});

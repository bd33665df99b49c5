import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import type { EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ReadsAside, rowsAside } from '../../../../src/platform/database/reads-aside.ts';

const COUNT = 'SELECT COUNT(*) AS n FROM votes WHERE cast_by <> ?';

describe('long reads of SQLite', () => {
  let directory: string;
  let file: Sqlite.Database;
  let aside: ReadsAside;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'umpire-aside-'));
    const path = join(directory, 'votes.sqlite');
    file = new Sqlite(path);
    file.pragma('journal_mode = WAL');
    file.exec("CREATE TABLE votes (cast_by TEXT); INSERT INTO votes VALUES ('node-1'), ('node-2')");
    aside = new ReadsAside(path);
  });
  afterEach(async () => {
    await aside.stop();
    file.close();
    rmSync(directory, { recursive: true });
  });

  it('run in a separate thread, which sees the latest commit', async () => {
    expect(await aside.read(COUNT, ['node-1'])).toEqual([{ n: 1 }]);
    file.exec("INSERT INTO votes VALUES ('qdevice')");
    expect(await Promise.all([aside.read(COUNT, ['node-1']), aside.read(COUNT, ['nobody'])])).toEqual([
      [{ n: 2 }],
      [{ n: 3 }],
    ]);
  });

  it('do not wait for the slow lane', async () => {
    const ended: string[] = [];
    await Promise.all([aside.read(COUNT, ['']), aside.read(COUNT, [''], 'slow')]);
    const slow = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3e6) SELECT MAX(i) FROM n';
    await Promise.all([
      aside.read(slow, [], 'slow').then(() => ended.push('slow')),
      aside.read(COUNT, ['']).then(() => ended.push('fast')),
    ]);
    expect(ended).toEqual(['fast', 'slow']);
  });

  it('report SQLite’s errors and keep working', async () => {
    await expect(aside.read('SELECT * FROM nowhere', [])).rejects.toThrow('no such table: nowhere');
    await expect(aside.read('DELETE FROM votes', [])).rejects.toThrow(/readonly|does not return data/);
    expect(await aside.read(COUNT, [''])).toEqual([{ n: 2 }]);
  });

  it('are those that were slow before; all others run in place', async () => {
    // On a busy machine, any read may be slow.
    using _clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const driver = { databaseConnection: file };
    const manager = { connection: { options: { type: 'better-sqlite3' }, driver } } as unknown as EntityManager;
    expect(await rowsAside({ manager, aside }, COUNT, ['node-1'])).toEqual([{ n: 1 }]);
    expect(aside.isLong(COUNT)).toBe(false);
    aside.took(COUNT, 100);
    expect(aside.isLong(COUNT)).toBe(true);
    // If it had run in place, it would see uncommitted rows.
    file.exec("BEGIN; INSERT INTO votes VALUES ('node-3')");
    expect(await rowsAside({ manager, aside }, COUNT, ['node-1'])).toEqual([{ n: 1 }]);
    file.exec('COMMIT');
    aside.took(COUNT, 1);
    expect(aside.isLong(COUNT)).toBe(false);
  });

  it('fail if the thread fails, and the next one runs in place', async () => {
    const nowhere = new ReadsAside(join(directory, 'nowhere.sqlite'));
    nowhere.took(COUNT, 100);
    await expect(nowhere.read(COUNT, [''])).rejects.toThrow('unable to open database file');
    expect(nowhere.isLong(COUNT)).toBe(false);
    // That thread's exit must not affect the next thread.
    await expect(nowhere.read(COUNT, [''])).rejects.toThrow('unable to open database file');
  });

  it('finish on close, and start no thread afterwards', async () => {
    aside.took(COUNT, 100);
    const left = aside.read(COUNT, ['']);
    await aside.stop();
    expect(await left).toEqual([{ n: 2 }]);
    aside.took(COUNT, 100);
    expect(aside.isLong(COUNT)).toBe(false);
  });
});

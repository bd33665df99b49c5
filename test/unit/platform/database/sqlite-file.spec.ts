import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { describe, expect, it, onTestFinished } from 'vitest';
import { copyFileTo, openFile } from '../../../../src/platform/database/sqlite-file.ts';

/** An open database whose only row is still in its log. */
const databaseInUse = (): { directory: string; path: string } => {
  const directory = mkdtempDisposableSync(join(tmpdir(), 'umpire-copy-'));
  const path = join(directory.path, 'db.sqlite');
  const database = new Sqlite(path);
  onTestFinished(() => {
    database.close();
    directory.remove();
  });
  database.pragma('journal_mode = WAL');
  database.exec("CREATE TABLE notes (text TEXT); INSERT INTO notes VALUES ('committed')");
  return { directory: directory.path, path };
};

describe('copying a SQLite file', () => {
  it('includes what is only in the log', async () => {
    const { directory, path } = databaseInUse();
    await copyFileTo(path, join(directory, 'copy'));
    using copy = openFile(join(directory, 'copy'));
    expect(copy.prepare('SELECT text FROM notes').all()).toEqual([{ text: 'committed' }]);
  });

  it('fails with the words of SQLite', async () => {
    const { directory, path } = databaseInUse();
    await expect(copyFileTo(path, join(directory, 'missing', 'copy'))).rejects.toThrow(/unable to open database/);
  });
});

import { once } from 'node:events';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import Sqlite from 'better-sqlite3';
import type { Bound } from './prepared.ts';

const COPY_WORKER = new URL(`./copy-worker.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url);

export const sqliteFileIn = (dataDirectory: string): string => join(dataDirectory, 'umpire.sqlite');

/** Opens an SQLite file that no service is using. */
export const openFile = (path: string): Sqlite.Database & Disposable => {
  const file = new Sqlite(path, { fileMustExist: true });
  return Object.assign(file, { [Symbol.dispose]: () => void file.close() });
};

/** Writes a consistent and compact copy, even while a service is writing. It takes seconds, so a thread does the work. */
export const copyFileTo = async (path: string, target: string): Promise<void> => {
  await once(new Worker(COPY_WORKER, { workerData: { path, target } }), 'exit');
};

/** The tables with data, each after those that it refers to. */
export const tablesIn = (file: Sqlite.Database): string[] => {
  const column = (sql: string, ...values: Bound[]) =>
    file
      .prepare<Bound[], string>(sql)
      .pluck()
      .all(...values);
  const ordered = new Set<string>();
  const add = (table: string): void => {
    for (const referred of column('SELECT "table" FROM pragma_foreign_key_list(?)', table))
      if (referred !== table) add(referred);
    ordered.add(table);
  };
  column(
    `SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name <> 'migrations'`,
  ).forEach(add);
  return [...ordered];
};

/** Runs a statement on a table, unless the file is of a version without it. */
export const changeIfThere = (path: string, table: string, sql: string, values: readonly Bound[]): void => {
  using file = openFile(path);
  if (tablesIn(file).includes(table)) file.prepare(sql).run(...values);
};

/** Checks every page of the file. @returns the names of its migrations @throws if it is damaged or has none */
export const migrationsIn = (path: string): string[] => {
  using file = openFile(path);
  const verdict = String(file.pragma('integrity_check(1)', { simple: true }));
  if (verdict !== 'ok') throw new Error(verdict);
  return file.prepare<[], string>('SELECT name FROM migrations').pluck().all();
};

import type Sqlite from 'better-sqlite3';

/** For the id of a shared time, how to find the time of a row that refers to it. */
export type TimesInMemory = Map<string, (rowId: string) => number | undefined>;

/**
 * Defines `latest_time(own time, id of a shared time, id of the row)`, the later of the two times. On PostgreSQL a migration has defined
 * it, and it reads the table `shared_times`. Only one process uses an SQLite file, so here it can ask that process's memory.
 */
export const defineLatestTime = (connection: Sqlite.Database, times: TimesInMemory): void => {
  connection.function('latest_time', (own: number | null, sharedTimeId: string | null, rowId: string) => {
    const shared = sharedTimeId === null ? undefined : times.get(sharedTimeId)?.(rowId);
    return shared === undefined ? own : Math.max(own ?? shared, shared);
  });
};

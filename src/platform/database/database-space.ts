import { stat } from 'node:fs/promises';
import type { Config } from '../config/config.ts';
import { isFull, spaceAt } from '../files/disk-space.ts';
import type { Database } from './database.ts';
import { connectToTables } from './postgres-schema.ts';
import { sqliteFileIn } from './sqlite-file.ts';

type DatabaseSettings = Pick<Config, 'dataDirectory' | 'databaseUrl'>;

/** An idle service writes almost nothing, so the disk itself is asked where that is possible. PostgreSQL tells only by refusing a write. */
export const isDatabaseFull = async (
  database: Database,
  { dataDirectory, databaseUrl }: DatabaseSettings,
): Promise<boolean> => {
  if (databaseUrl !== null) return database.wasFullRecently;
  const space = await spaceAt(dataDirectory);
  return space !== null && isFull(space);
};

/** The most that a backup takes while it is made. One of PostgreSQL is written twice. */
export const bytesForBackup = async ({ dataDirectory, databaseUrl }: DatabaseSettings): Promise<number> => {
  if (databaseUrl === null) return (await stat(sqliteFileIn(dataDirectory))).size;
  await using client = await connectToTables(databaseUrl);
  const { rows } = await client.query<{ size: string }>('SELECT pg_database_size(current_database()) AS size');
  return 2 * Number(rows[0]?.size);
};

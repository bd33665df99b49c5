import 'reflect-metadata';
import type { Database } from '../../../src/platform/database/database.ts';

/** Node cannot run decorators, so modules of the service are the compiled ones. The types are those of their sources. */
export const built = <T>(path: string): Promise<T> =>
  import(new URL(`../../../compiled/${path}`, import.meta.url).href) as Promise<T>;

/** Opens a database for plain SQL, and creates its tables. @param url null for SQLite in the data directory */
export const openMigrated = async (url: string | null, dataDirectory: string): Promise<Database> => {
  const { openDatabase } = await built<typeof import('../../../src/platform/database/open-database.ts')>(
    'src/platform/database/open-database.js',
  );
  const { MIGRATIONS } = await built<typeof import('../../../migrations/migrations.ts')>('migrations/migrations.js');
  return openDatabase({ url, dataDirectory, entities: [], migrations: MIGRATIONS });
};

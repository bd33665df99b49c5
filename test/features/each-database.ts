import { afterAll, describe, inject } from 'vitest';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import { startApp, type TestApp, type TestOptions } from './app.ts';
import { MIGRATED } from './prepared-databases.ts';

export type Start = (options?: TestOptions) => Promise<TestApp>;

/**
 * Runs guarantees of the service on the embedded database and on a real PostgreSQL, an empty one for each start. `npm test` runs
 * them on PostgreSQL only: all other tests, the end-to-end ones included, use the embedded one.
 */
export const onEachDatabase = (what: string, guarantees: (start: Start) => void): void => {
  describe(`${what}, on SQLite`, { tags: 'thorough' }, () => guarantees(startApp));

  describe(`${what}, on PostgreSQL`, () => {
    onPostgres(() => {
      const server = PostgresServer.running(inject('postgresFolder') ?? '');
      afterAll(() => server.dropCreatedDatabases());
      guarantees((options) => {
        const config = { databaseUrl: server.createDatabase(MIGRATED), ...options?.config };
        return startApp({ ...options, config });
      });
    });
  });
};

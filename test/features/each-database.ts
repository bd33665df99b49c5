import { afterAll, describe, inject } from 'vitest';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import { startApp, type TestApp, type TestOptions } from './app.ts';
import { MIGRATED } from './prepared-databases.ts';

export type Start = (options?: TestOptions) => Promise<TestApp>;

/**
 * Runs guarantees of the service on SQLite and on a real PostgreSQL, with an empty database for each start.
 * @param quick the only one that CI uses.
 */
const onBoth =
  (quick: 'SQLite' | 'PostgreSQL') =>
  (what: string, guarantees: (start: Start) => void): void => {
    const on = (database: typeof quick, body: () => void): void => {
      describe(`${what}, on ${database}`, { tags: database === quick ? [] : ['thorough'] }, body);
    };

    on('SQLite', () => guarantees(startApp));

    on('PostgreSQL', () => {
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

/** CI uses SQLite, because a start on PostgreSQL costs several times as much. */
export const onEachDatabase = onBoth('SQLite');

/** For suites that try many queries after a single start. CI uses PostgreSQL. */
export const onEachDatabasePreferringPostgres = onBoth('PostgreSQL');

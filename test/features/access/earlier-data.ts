import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, inject } from 'vitest';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import type { Transaction } from '../../../src/platform/database/database.ts';
import { openDatabase } from '../../../src/platform/database/open-database.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp, type TestApp, type TestOptions } from '../app.ts';

type Row = Readonly<Record<string, string | number | boolean | null>>;
export type Insert = (table: string, row: Row) => Promise<void>;
type Fill = (insert: Insert, dataDirectory: string) => Promise<void>;

/** Fills the tables as they were before a migration, and starts today's service on them. */
export type Upgrade = (migration: (typeof MIGRATIONS)[number], fill: Fill, options?: TestOptions) => Promise<TestApp>;

const inserting =
  ({ manager }: Transaction): Insert =>
  async (table, row) => {
    const literals = Object.values(row).map((value) =>
      typeof value === 'string' ? `'${value.replaceAll("'", "''")}'` : String(value),
    );
    await manager.query(`INSERT INTO ${table} ("${Object.keys(row).join('", "')}") VALUES (${literals.join(', ')})`);
  };

const upgradeOf =
  (newDatabase: () => string | null): Upgrade =>
  async (migration, fill, options) => {
    const dataDirectory = mkdtempSync(join(tmpdir(), 'umpire-test-'));
    const url = newDatabase();
    const migrations = MIGRATIONS.slice(0, MIGRATIONS.indexOf(migration));
    const database = await openDatabase({ url, dataDirectory, entities: [], migrations });
    await database.write((tx) => fill(inserting(tx), dataDirectory)).finally(() => database.close());
    return startApp({ ...options, dataDirectory, config: { ...options?.config, databaseUrl: url } });
  };

export const onEachEarlierDatabase = (what: string, guarantees: (upgrade: Upgrade) => void): void => {
  describe(`${what}, on SQLite`, () => guarantees(upgradeOf(() => null)));

  describe(`${what}, on PostgreSQL`, () => {
    onPostgres(() => {
      const server = PostgresServer.running(inject('postgresFolder') ?? '');
      afterAll(() => server.dropCreatedDatabases());
      guarantees(upgradeOf(() => server.createDatabase()));
    });
  });
};

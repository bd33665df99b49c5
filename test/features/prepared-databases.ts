import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { ENTITIES } from '../../src/entities.ts';
import { openDatabase } from '../../src/platform/database/open-database.ts';
import { bullOnPostgres } from '../../src/platform/queue/bull-on-postgres.ts';
import { findPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';

/**
 * Databases that are migrated once and copied by each test, because migrating takes a third of a start.
 * The migrations themselves are tested in `schema.spec.ts`, and at each start of a built service.
 */
declare module 'vitest' {
  export interface ProvidedContext {
    /** An SQLite file. */
    readonly migratedFile: string;
    /** The directory of PostgreSQL's socket, or null if it is not installed. The database `MIGRATED` is the template. */
    readonly postgresFolder: string | null;
  }
}

export const MIGRATED = 'migrated';

export default async ({ provide }: TestProject): Promise<() => Promise<void>> => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-migrated-'));
  await migrate({ url: null, dataDirectory: folder });
  provide('migratedFile', join(folder, 'umpire.sqlite'));
  const server = findPostgres() === null ? null : await PostgresServer.start();
  if (server) {
    server.sql('postgres', `CREATE DATABASE ${MIGRATED}`);
    await migrate({ url: server.urlOf(MIGRATED), dataDirectory: folder });
    await (await bullOnPostgres(server.urlOf(MIGRATED))).close();
  }
  provide('postgresFolder', server?.folder ?? null);
  return async () => {
    await server?.stop();
    rmSync(folder, { recursive: true, force: true });
  };
};

const migrate = async (where: { url: string | null; dataDirectory: string }): Promise<void> => {
  const database = await openDatabase({ ...where, entities: ENTITIES, migrations: MIGRATIONS });
  await database.close();
};

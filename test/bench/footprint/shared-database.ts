import { join } from 'node:path';
import { PostgresServer } from '../../unit/platform/postgres-server.ts';
import { built, openMigrated } from './built.ts';

const WRITTEN = `
  SELECT pg_current_wal_lsn() - '0/0', tup_inserted + tup_updated + tup_deleted FROM pg_stat_database WHERE datname = current_database()`;

/** A PostgreSQL with the rows of an SQLite database. */
export class SharedDatabase {
  readonly env: { readonly DATABASE_URL: string; readonly UMPIRE_KEK_FILE: string };
  private readonly server: PostgresServer;

  private constructor(server: PostgresServer, dataDirectory: string) {
    this.server = server;
    this.env = { DATABASE_URL: server.createDatabase(), UMPIRE_KEK_FILE: join(dataDirectory, 'kek') };
  }

  static async copyOf(dataDirectory: string): Promise<SharedDatabase> {
    const database = new SharedDatabase(await PostgresServer.start({ durable: true }), dataDirectory);
    try {
      await database.fill(join(dataDirectory, 'umpire.sqlite'));
      return database;
    } catch (thrown) {
      await database[Symbol.asyncDispose]();
      throw thrown;
    }
  }

  get bytes(): number {
    return Number(this.sql('SELECT pg_database_size(current_database())'));
  }

  /** The bytes are those of the write-ahead log. */
  written(): { readonly bytes: number; readonly rows: number } {
    const [bytes = NaN, rows = NaN] = this.sql(WRITTEN).split('|').map(Number);
    return { bytes, rows };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.server.stop();
  }

  private sql(statement: string): string {
    return this.server.sql(new URL(this.env.DATABASE_URL).pathname.slice(1), statement);
  }

  private async fill(path: string): Promise<void> {
    const { copyToPostgres } = await built<typeof import('../../../src/platform/database/postgres-copies.ts')>(
      'src/platform/database/postgres-copies.js',
    );
    const url = this.env.DATABASE_URL;
    await (await openMigrated(url, '')).close();
    await copyToPostgres(path, url);
    this.sql('VACUUM ANALYZE');
    this.sql('CHECKPOINT');
  }
}

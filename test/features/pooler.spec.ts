/**
 * @module-tag pgbouncer
 * @module-tag thorough
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'pg';
import { afterAll, afterEach, beforeEach, describe, expect, inject, it } from 'vitest';
import { MIGRATIONS } from '../../migrations/migrations.ts';
import { runVerify } from '../../src/audit/verify-command.ts';
import { runBackup, runRestore } from '../../src/backups/backup-commands.ts';
import { ENTITIES } from '../../src/entities.ts';
import { openDatabase } from '../../src/platform/database/open-database.ts';
import { directoryForEachTest } from '../runner/set-up.ts';
import { startPgBouncer } from '../unit/platform/pgbouncer.ts';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import { startApp, type TestApp, type TestOptions } from './app.ts';
import { MachineClock } from './changes/built-jobs.ts';
import { eventually } from './changes/jobs-app.ts';
import { MIGRATED } from './prepared-databases.ts';

const POOL_SIZE = 3;

const connected = async (url: string): Promise<Client> => {
  const client = new Client(url).on('error', () => undefined);
  await client.connect();
  return client;
};

/** Runs a statement once on every server connection of the pooler. @returns the rows of all */
const onEachConnection = async (url: string, statement: string): Promise<unknown[]> => {
  const clients = await Promise.all(Array.from({ length: POOL_SIZE }, () => connected(url)));
  const rows: unknown[] = [];
  for (const client of clients) await client.query('BEGIN');
  for (const client of clients) rows.push(...[await client.query(statement)].flat().flatMap((result) => result.rows));
  for (const client of clients) await client.query('COMMIT').then(() => client.end());
  return rows;
};

/** Other clients that keep taking the pooler's server connections, so that Umpire gets another one each time. */
const keepBusy = (url: string, statement: string): AsyncDisposable => {
  const stop = new AbortController();
  const loops = Array.from({ length: POOL_SIZE }, async () => {
    const client = await connected(url);
    while (!stop.signal.aborted) await client.query(`${statement}; SELECT pg_sleep(0.003)`).then(() => sleep(3));
    await client.end();
  });
  return {
    [Symbol.asyncDispose]: async () => {
      stop.abort();
      await Promise.all(loops);
    },
  };
};

const customersOf = async (app: TestApp): Promise<string[]> =>
  ((await app.admin.get('/v1/customers').expect(200)).body.items as { name: string }[]).map(({ name }) => name);

describe('The tables in PostgreSQL', () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    let url: string;
    let running: TestApp[];
    const directory = directoryForEachTest();
    beforeEach(() => {
      url = server.createDatabase(MIGRATED);
      running = [];
    });
    afterEach(() => stopAll());
    afterAll(() => server.dropCreatedDatabases());

    const sql = (statement: string): string => server.sql(new URL(url).pathname.slice(1), statement);
    const schemasWithTables = (): string[] =>
      sql("SELECT schemaname FROM pg_tables WHERE tablename = 'customers' ORDER BY 1").split('\n');
    const start = async (databaseUrl: string, config: TestOptions['config'] = {}): Promise<TestApp> => {
      const dataDirectory = join(directory, 'data');
      // The loops and schedules use the pooler too.
      const options = { dataDirectory, clock: new MachineClock(), loops: 'all' } as const;
      const app = await startApp({ ...options, config: { databaseUrl, ...config } });
      running.push(app);
      return app;
    };
    const stopAll = async (): Promise<void> => {
      for (const app of running.splice(0)) await app.stop();
    };
    const settingsFor = (databaseUrl: string) => ({ UMPIRE_DATA: join(directory, 'data'), DATABASE_URL: databaseUrl });
    const poolerInTransactionMode = () => startPgBouncer(server, 'transaction', [`default_pool_size = ${POOL_SIZE}`]);

    /** Opens the database as each start does. @returns the schema that it uses */
    const schemaAt = async (databaseUrl: string): Promise<unknown> => {
      const database = await openDatabase({
        url: databaseUrl,
        dataDirectory: '',
        entities: [],
        migrations: MIGRATIONS,
      });
      const [row] = await database.read.manager.query<{ schema: string }[]>('SELECT current_schema() AS schema');
      await database.close();
      return row?.schema;
    };
    const withSearchPath = (schema: string): string =>
      `${url}&options=${encodeURIComponent(`-c search_path=${schema}`)}`;

    it('stay one set behind a busy pooler whose connections have foreign settings, and hold the queue', async () => {
      await (await start(url)).customer('Bakery');
      await stopAll();
      await using pooler = await poolerInTransactionMode();
      const pooled = pooler.urlOf(url);
      const foreign = 'SET search_path TO bullmq; SET synchronous_commit TO off';
      await onEachConnection(pooled, foreign);
      await using _ = keepBusy(pooled, foreign);

      const api = await start(pooled, { role: 'api' });
      await start(pooled, { role: 'worker' });
      await api.customer('Dairy');
      for (let round = 0; round < 12; round += 1) expect(await customersOf(api)).toEqual(['Dairy', 'Bakery']);
      const commit = await api.database.write((tx) => tx.manager.query<unknown>('SHOW synchronous_commit'));
      expect(commit).toEqual([{ synchronous_commit: 'on' }]);
      const report = { kind: 'certificates', format: 'json', from: '2026-01-01T00:00:00Z', to: '2026-02-01T00:00:00Z' };
      const asked = await api.admin.post('/v1/reports').send(report).expect(202);
      await eventually(
        () => api.admin.get(`/v1/reports/${asked.body.id}`),
        ({ body }) => body.state === 'done',
      );

      const [file = ''] = (await runBackup([join(directory, 'backups')], settingsFor(pooled))).lines;
      expect(await runRestore([file], settingsFor(pooled), ENTITIES)).toMatchObject({ exitCode: 1 });
      await stopAll();
      const restored = await runRestore([file], settingsFor(pooled), ENTITIES);
      expect([restored.exitCode, restored.lines[0]]).toEqual([0, 'customers: 2, arbiters: 0, clusters: 0']);
      expect(schemasWithTables()).toEqual(['public']);
    });

    it('are created and used without leaving anything in a session', async () => {
      url = server.createDatabase();
      await using pooler = await poolerInTransactionMode();
      const pooled = pooler.urlOf(url);
      await using _ = keepBusy(pooled, 'SELECT 1');
      await (await start(pooled)).customer('Bakery');
      // The pooler itself sets the name of each client, and tracks it.
      const state = `SELECT name FROM pg_settings WHERE source = 'session' AND name <> 'application_name'
        UNION ALL SELECT pg_listening_channels() UNION ALL SELECT name FROM pg_prepared_statements
        UNION ALL SELECT name FROM pg_cursors
        UNION ALL SELECT relname FROM pg_class WHERE relpersistence = 't'
        UNION ALL SELECT locktype FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()`;
      expect(await onEachConnection(pooled, state)).toEqual([]);
      expect(sql('SELECT COUNT(*) > 0 FROM bullmq.scheduler')).toBe('t');
      await stopAll();
    });

    it('are refused by the service and the commands if the queue has a copy, until the advice is followed', async () => {
      const first = await start(url);
      await first.customer('Bakery');
      const { vkey } = (await first.admin.get('/v1/audit/key').expect(200)).body as { vkey: string };
      const [file = ''] = (await runBackup([join(directory, 'backups')], settingsFor(url))).lines;
      await stopAll();
      for (const table of ['qnetd_instances', 'customers', 'clusters', 'arbiters', 'audit_events'])
        sql(`CREATE TABLE bullmq.${table} (LIKE public.${table})`);

      const message = await start(url).then(
        () => 'it started',
        (thrown: Error) => thrown.message,
      );
      expect(message).toContain('schema "bullmq": customers: 0, clusters: 0, arbiters: 0, last audit event: none');
      expect(message).toMatch(/schema "public": customers: 1, clusters: 0, arbiters: 0, last audit event: 2\d{3}-/);
      await expect(schemaAt(`${url}&schema=public`)).rejects.toThrow(message);
      for (const { exitCode, lines } of [
        await runBackup([join(directory, 'more')], settingsFor(url)),
        await runRestore([file], settingsFor(url), ENTITIES),
        await runVerify(['--postgres', '--key', vkey], url),
      ]) {
        expect(exitCode).not.toBe(0);
        expect(lines.join('\n')).toContain(message);
      }

      sql(/ALTER SCHEMA .*;/.exec(message)?.[0] ?? '');
      expect(message).toContain('schema=umpire_copy or schema=public');
      expect(await customersOf(await start(`${url}&schema=public`))).toEqual(['Bakery']);
    });

    it('are found in another schema, however the search path led there', async () => {
      sql('ALTER SCHEMA public RENAME TO "Our tables"; CREATE SCHEMA public');
      expect(await schemaAt(url)).toBe('Our tables');
      sql('ALTER SCHEMA "Our tables" RENAME TO ours');
      expect(await schemaAt(withSearchPath('ours'))).toBe('ours');
      sql('CREATE ROLE operator LOGIN IN ROLE umpire; ALTER ROLE operator SET search_path TO ours');
      expect(await schemaAt(url.replace('umpire@', 'operator@'))).toBe('ours');
      await expect(schemaAt(`${url}&schema=uors`)).rejects.toThrow('names the schema "uors", which does not exist');
      expect(schemasWithTables()).toEqual(['ours']);
    });

    it('of several installations are told apart by their owners, or by the schema in the URL', async () => {
      sql('CREATE ROLE neighbour LOGIN; CREATE SCHEMA AUTHORIZATION neighbour; CREATE SCHEMA staging');
      expect(await schemaAt(url.replace('umpire@', 'neighbour@'))).toBe('neighbour');
      expect(await schemaAt(url)).toBe('public');
      expect(await schemaAt(withSearchPath('staging'))).toBe('staging');
      await expect(schemaAt(url)).rejects.toThrow('schema=public or schema=staging');
      expect(await schemaAt(`${url}&schema=public`)).toBe('public');
      expect(await schemaAt(url.replace('umpire@', 'neighbour@'))).toBe('neighbour');
    });
  });
});

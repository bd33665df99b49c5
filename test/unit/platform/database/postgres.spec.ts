import type { MigrationInterface, QueryRunner } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { SystemClock } from '../../../../src/platform/clock/clock.ts';
import type { Database } from '../../../../src/platform/database/database.ts';
import { openDatabase } from '../../../../src/platform/database/open-database.ts';
import { openQueue } from '../../../../src/platform/queue/open-queue.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { startPgBouncer } from '../pgbouncer.ts';
import { onPostgres, PostgresServer } from '../postgres-server.ts';
import { Note, Notes1700000000000 } from './open-test-database.ts';

const timeoutOf = async (asked: Pick<QueryRunner, 'query'> | Database['read']['manager']): Promise<unknown> =>
  ((await asked.query('SHOW statement_timeout')) as { statement_timeout: string }[])[0]?.statement_timeout;

/** Records under which timeout it ran, and takes longer than the database's own. */
class Slow1700000001000 implements MigrationInterface {
  name = 'Slow1700000001000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query('SELECT pg_sleep(1.5)');
    await runner.query('INSERT INTO notes VALUES ($1, $2)', ['timeout', await timeoutOf(runner)]);
  }

  down(): Promise<void> {
    return Promise.resolve();
  }
}

describe('PostgreSQL', () => {
  onPostgres(() => {
    const server = forAllTests(() => PostgresServer.start());

    /** Starts two processes at once, of which one has to wait for the other's migration. */
    const expectMigratedOnce = async (url: string): Promise<void> => {
      const options = { url, dataDirectory: '', entities: [Note], migrations: [Notes1700000000000, Slow1700000001000] };
      const both = await Promise.all([openDatabase(options), openDatabase(options)]);
      for (const database of both) {
        expect(await database.read.manager.find(Note)).toEqual([{ id: 'timeout', words: '0' }]);
        await database.close();
      }
    };
    const queueAt = (databaseUrl: string) =>
      openQueue({ redisUrl: null, databaseUrl, isShared: true, clock: new SystemClock() }, () => undefined);

    it('cancels neither a migration nor the wait for it, whatever its own limits are', async () => {
      const url = server.createDatabase();
      server.sql('postgres', `ALTER DATABASE ${new URL(url).pathname.slice(1)} SET lock_timeout TO 500`);
      await expectMigratedOnce(url);
    });

    it('cancels any other statement after 30 s', async () => {
      const options = { url: server.createDatabase(), dataDirectory: '', entities: [], migrations: [] };
      const database = await openDatabase(options);
      expect(await timeoutOf(database.read.manager)).toBe('30s');
      await database.close();
    });

    it.each(['session', 'transaction'] as const)(
      'holds data and queue behind PgBouncer in %s mode',
      { tags: 'pgbouncer' },
      async (mode) => {
        await using pooler = await startPgBouncer(server, mode);
        const url = pooler.urlOf(server.createDatabase());
        await expectMigratedOnce(url);
        const queue = await queueAt(url);
        expect(await queue.wake('poll', 'a')).toMatchObject({ ok: true });
        await queue.close();
      },
    );
  });
});

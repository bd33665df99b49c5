/** @module-tag thorough */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Finding } from '../../../../src/kernel/finding.ts';
import { SystemClock } from '../../../../src/platform/clock/clock.ts';
import { MemoryQueue } from '../../../../src/platform/queue/memory-queue.ts';
import { openQueue } from '../../../../src/platform/queue/open-queue.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../postgres-server.ts';

describe('opening the queue in PostgreSQL', () => {
  onPostgres(() => {
    let url: string;
    let database: string;

    const server = forAllTests(() => PostgresServer.start());
    beforeAll(() => {
      url = server.createDatabase();
      database = new URL(url).pathname.slice(1);
      server.sql(database, 'CREATE ROLE guest LOGIN');
      url = url.replace('umpire@', 'guest@');
    });

    const open = (isShared: boolean, reported: Finding[] = []) =>
      openQueue({ redisUrl: null, databaseUrl: url, isShared, clock: new SystemClock() }, (finding) =>
        reported.push(finding),
      );

    it('says what is missing when the user may not create a schema', async () => {
      await expect(open(true)).rejects.toThrow(`GRANT CREATE ON DATABASE ${database} TO guest`);
    });

    it('falls back to memory in that case if one process does everything', async () => {
      const reported: Finding[] = [];
      expect(await open(false, reported)).toBeInstanceOf(MemoryQueue);
      expect(reported).toMatchObject([{ code: 'queue_not_shared', severity: 'warning' }]);
    });

    it('needs the privilege only to create the schema', async () => {
      server.sql(database, `GRANT CREATE ON DATABASE ${database} TO guest`);
      await (await open(true)).close();
      server.sql(database, `REVOKE CREATE ON DATABASE ${database} FROM guest`);
      const queue = await open(true);
      expect(await queue.ping()).toMatchObject({ ok: true });
      expect(await queue.wake('poll', 'a')).toMatchObject({ ok: true });
      await queue.close();
    });
  });
});

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { onPostgres, type PostgresServer } from '../postgres-server.ts';
import { guaranteesOf, sharedGuaranteesOf } from './conformance.ts';
import { findRedis } from './redis-server.ts';
import { inMemory, inPostgres, inRedis, startPostgres } from './stores.ts';

const REDIS_MISSING = 'redis-server is not installed (Debian: apt install redis-server)';

describe('the queue in memory', () => guaranteesOf(inMemory));

describe('the queue in PostgreSQL', () => {
  onPostgres(() => {
    let server: PostgresServer;
    beforeAll(async () => {
      server = await startPostgres();
    });
    afterAll(() => server.stop());
    sharedGuaranteesOf(() => inPostgres(server));
  });
});

describe('the queue in Redis', () => {
  if (findRedis() !== null) sharedGuaranteesOf(inRedis);
  else if (process.env['CI'] === undefined) it.skip(`skipped: ${REDIS_MISSING}`, () => undefined);
  else {
    it('is tested against a real server', () => {
      expect.fail(REDIS_MISSING);
    });
  }
});

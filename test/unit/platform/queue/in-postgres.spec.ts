import { afterAll, beforeAll, describe } from 'vitest';
import { onPostgres, type PostgresServer } from '../postgres-server.ts';
import { sharedGuaranteesOf } from './conformance.ts';
import { inPostgres, startPostgres } from './stores.ts';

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

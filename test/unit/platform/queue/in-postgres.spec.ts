import { describe } from 'vitest';
import { forAllTests } from '../../../runner/set-up.ts';
import { onPostgres } from '../postgres-server.ts';
import { sharedGuaranteesOf } from './conformance.ts';
import { inPostgres, startPostgres } from './stores.ts';

describe('the queue in PostgreSQL', () => {
  onPostgres(() => {
    const server = forAllTests(startPostgres);
    sharedGuaranteesOf(() => inPostgres(server));
  });
});

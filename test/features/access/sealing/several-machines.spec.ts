import { copyFileSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, inject, it } from 'vitest';
import { onPostgres, PostgresServer } from '../../../unit/platform/postgres-server.ts';
import { startApp, type TestApp } from '../../app.ts';
import { MIGRATED } from '../../prepared-databases.ts';
import { closedTo, fillSealedColumns, freshKek, putKeys } from './sealed-rows.ts';

describe('a new key-encryption key for several machines', () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    let one: TestApp;
    let other: TestApp;
    let old: { readonly line: string };
    const next = freshKek();

    beforeEach(async () => {
      const databaseUrl = server.createDatabase(MIGRATED);
      one = await startApp({ config: { databaseUrl, webhookAllow: ['127.0.0.0/8'] } });
      await fillSealedColumns(one);
      old = { line: readFileSync(one.config.kekFile, 'utf8') };
      const kekFile = join(one.config.dataDirectory, 'kek-of-the-other');
      copyFileSync(one.config.kekFile, kekFile);
      other = await startApp({ config: { databaseUrl, kekFile }, clock: one.clock });
    });
    afterEach(async () => {
      await other.close();
      await one.close();
    });

    it('reseals nothing while one of them lacks the key', async () => {
      putKeys(one, next, old);
      const before = await closedTo(one, next.kek);
      const { body } = await one.admin.post('/v1/sealing/rekey').expect(409);
      expect(body).toMatchObject({ code: 'kek_not_everywhere', detail: expect.stringContaining(hostname()) });
      expect(await closedTo(one, next.kek)).toEqual(before);
      putKeys(other, old, next);
      await other.tick('record-sealing-keys');
      await one.admin.post('/v1/sealing/rekey').expect(200);
      expect(await closedTo(one, next.kek)).toEqual([]);
    });

    it('does not wait for a stopped process', async () => {
      putKeys(one, next, old);
      await other.stop();
      await one.admin.post('/v1/sealing/rekey').expect(200);
    });
  });
});

/** @module-tag thorough */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { directoryForAllTests, forAllTests } from '../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import { buildService, Run } from './built-service.ts';

const ADMIN = 'an-admin-token-of-this-test-that-is-long-enough';

const guarantees = (): void => {
  let runs: Run[];

  const folder = directoryForAllTests();
  const build = forAllTests(buildService);
  const postgres = forAllTests(() => PostgresServer.start());
  beforeAll(() => {
    const shared = {
      UMPIRE_ADMIN_TOKEN: ADMIN,
      UMPIRE_RATE_LIMIT_PER_MINUTE: '1000000',
      UMPIRE_KEK_FILE: join(folder, 'kek'),
      UMPIRE_DATA: join(folder, 'data'),
      DATABASE_URL: postgres.createDatabase(),
    };
    runs = ['api', 'api', 'worker'].map((role) => new Run(build, { ...shared, UMPIRE_ROLE: role }));
  });

  afterAll(async () => {
    for (const run of runs) await run.end('SIGKILL');
  });

  const url = (index: number): Promise<string> => {
    const run = runs[index];
    return run ? run.listening() : Promise.reject(new Error('no such process'));
  };

  const adminOf = async (index: number) => supertest.agent(await url(index)).auth(ADMIN, { type: 'bearer' });

  it('all start at once on an empty database, and are ready', async () => {
    for (const index of [0, 1, 2]) {
      const ready = await supertest(await url(index)).get('/readyz');
      expect(ready.status, ready.text).toBe(200);
      expect(ready.body).toMatchObject({ checked: ['database', 'queue', 'alarms'] });
    }
  });

  it('the API processes serve the same data, and one token works on both', async () => {
    const made = await (await adminOf(0)).post('/v1/customers').send({ name: 'A' });
    expect(made.status).toBe(201);
    const read = await (await adminOf(1)).get(made.headers['location'] ?? '');
    expect(read.body).toEqual(made.body);
  });

  it('an Idempotency-Key applies across them', async () => {
    const post = async (index: number) =>
      (await adminOf(index)).post('/v1/customers').set('Idempotency-Key', 'across').send({ name: 'Once' });
    const first = await post(0);
    const second = await post(1);
    expect(second.text).toBe(first.text);
    expect(second.headers['idempotent-replayed']).toBe('true');
  });

  it('the worker serves nothing but its health', async () => {
    await (await adminOf(2)).get('/v1/customers').expect(404);
    await supertest(await url(2))
      .get('/metrics')
      .expect(200);
  });

  it('nothing is embedded: neither a database nor a queue on the disk', () => {
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    expect(files.filter((name) => name.includes('sqlite') && !name.startsWith('data/backups/'))).toEqual([]);
  });

  it('each exits with 0 when stopped', async () => {
    expect(await Promise.all(runs.map((run) => run.end('SIGTERM')))).toEqual([0, 0, 0]);
  });
};

describe('processes that share a database', () => onPostgres(guarantees));

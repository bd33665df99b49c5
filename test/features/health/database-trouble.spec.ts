import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Response } from 'supertest';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Pool } from '../../../src/platform/database/postgres-client.ts';
import { openFile, sqliteFileIn } from '../../../src/platform/database/sqlite-file.ts';
import { User } from '../../cli/user.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';

const HOLD_LOCK = `
  const database = new (require('node:sqlite').DatabaseSync)(process.argv[1], { timeout: 60_000 });
  database.exec('BEGIN IMMEDIATE');
  console.log('locked');
  process.stdin.on('end', () => database.close()).resume();`;

/** Another process holds the write lock. @returns what releases it */
const lock = async ({ config }: TestApp): Promise<() => Promise<unknown>> => {
  const holder = spawn(process.execPath, ['-e', HOLD_LOCK, sqliteFileIn(config.dataDirectory)]);
  onTestFinished(() => void holder.kill());
  await once(holder.stdout, 'data');
  return () => {
    holder.stdin.end();
    return once(holder, 'exit');
  };
};

const addCustomer = ({ admin }: TestApp, name: string): Promise<Response> =>
  Promise.resolve(admin.post('/v1/customers').set('Idempotency-Key', name).send({ name }));

const customersOf = async ({ admin }: TestApp): Promise<string[]> =>
  ((await admin.get('/v1/customers').expect(200)).body.items as { name: string }[]).map(({ name }) => name).toSorted();

const expectTrouble = ({ status, body, text }: Response, words: string): void => {
  expect([status, body.code, body.detail]).toEqual([503, 'database_unavailable', expect.stringContaining(words)]);
  expect(body.findings).toMatchObject([{ subject: 'database', message: body.detail }]);
  expect(text).not.toMatch(/\bbug\b/i);
};

const expectCommandsToSay = async ({ url }: TestApp, words: string): Promise<void> => {
  using user = new User({ UMPIRE_URL: url, UMPIRE_TOKEN: ADMIN_TOKEN });
  for (const { exitCode, out, err } of await Promise.all([user.run('status'), user.run('check')])) {
    expect(out + err).toContain(words);
    expect(exitCode).not.toBe(0);
  }
};

const started = async (options?: Parameters<typeof startApp>[0]): Promise<TestApp> => {
  const app = await startApp(options);
  onTestFinished(() => app.close());
  return app;
};

describe('an SQLite database', () => {
  it('that another program has locked stops only the writes, which all get their answer, and then recovers', async () => {
    const app = await started();
    await app.customer('Before');
    const release = await lock(app);
    const answers: Response[] = [];
    const writes = Array.from({ length: 200 }, async (_, index) => answers.push(await addCustomer(app, `No ${index}`)));
    await app.nobody.get('/healthz').expect(200);
    expect(await customersOf(app)).toEqual(['Before']);
    // Waiting for one write after the other would exceed the time of this test.
    await Promise.all(writes);
    for (const answer of answers) expectTrouble(answer, 'has locked');
    await expectCommandsToSay(app, 'has locked');
    await release();
    expect((await addCustomer(app, 'No 0')).status).toBe(201);
    expect(await customersOf(app)).toEqual(['Before', 'No 0']);
    await app.nobody.get('/readyz').expect(200);
  });

  it('that is locked for a moment is waited for, while timers go on', async () => {
    const app = await started();
    const release = await lock(app);
    const write = app.database.write((tx) => tx.manager.query('DELETE FROM customers'));
    // If the write blocked the thread, it would fail before this timer could release the lock.
    await sleep(500);
    await Promise.all([release(), write]);
    expect((await addCustomer(app, 'After')).status).toBe(201);
  });

  it('that cannot be written is named', async () => {
    const app = await started();
    await app.database.write((tx) => tx.manager.query('PRAGMA query_only = ON'));
    expectTrouble(await addCustomer(app, 'Aurora'), 'read-only');
    await expectCommandsToSay(app, 'read-only');
  });

  it('with a damaged page is named', async () => {
    const before = await startApp();
    await before.stop();
    const path = sqliteFileIn(before.config.dataDirectory);
    {
      using file = openFile(path);
      const size = Number(file.pragma('page_size', { simple: true }));
      const roots = file.prepare<[], number>("SELECT rootpage FROM sqlite_master WHERE tbl_name = 'incidents'").pluck();
      const descriptor = openSync(path, 'r+');
      for (const page of roots.all()) writeSync(descriptor, Buffer.alloc(size), 0, size, (page - 1) * size);
      closeSync(descriptor);
    }
    const app = await started({ dataDirectory: before.config.dataDirectory });
    expectTrouble(await app.admin.get('/v1/incidents'), 'damaged');
    await expectCommandsToSay(app, 'damaged');
    // Before any alarm needs that page.
    expect((await app.nobody.get('/readyz').expect(503)).text).toContain('damaged');
  });
});

describe('a PostgreSQL server', () => {
  onPostgres(() => {
    let server: PostgresServer;
    let app: TestApp;
    beforeAll(async () => {
      server = await PostgresServer.start();
      app = await startApp({ config: { databaseUrl: server.urlOf('postgres') } });
    });
    afterAll(async () => {
      await app.close();
      await server.stop();
    });

    const AWAY = 'does not answer';
    const recovery = (name: string) => expect.poll(async () => (await addCustomer(app, name)).status).toBe(201);

    /** Keeps a unit of work open until the result is disposed of. */
    const holding = async (statement: string): Promise<AsyncDisposable> => {
      const [begun, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      const work = app.database.write(async (tx) => {
        await tx.manager.query(statement);
        begun.resolve();
        await ended.promise;
      });
      await Promise.race([begun.promise, work]);
      return { [Symbol.asyncDispose]: () => (ended.resolve(), work.catch(() => undefined)) };
    };

    it.each(['SIGINT', 'SIGQUIT'] as const)('that stops on %s is named, also during a request', async (signal) => {
      const before = await customersOf(app);
      {
        await using _ = await holding('LOCK TABLE customers');
        const underWay = addCustomer(app, `During ${signal}`);
        const waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'customers'::regclass";
        await expect.poll(() => server.sql('postgres', waiting)).not.toBe('0');
        await server.halt(signal);
        expectTrouble(await underWay, AWAY);
      }
      expectTrouble(await app.admin.get('/v1/clusters'), AWAY);
      await app.nobody.get('/healthz').expect(200);
      await expectCommandsToSay(app, AWAY);
      await server.restart();
      await recovery(signal);
      expect(await customersOf(app)).toEqual([...before, signal]);
    });

    it('that has no free connection is named', async () => {
      const { options } = (app.database.read.manager.connection.driver as unknown as { master: Pool }).master;
      const { max, connectionTimeoutMillis } = options;
      expect(connectionTimeoutMillis).toBeGreaterThan(0);
      {
        await using held = new AsyncDisposableStack();
        for (let count = 0; count < max; count += 1) held.use(await holding('SELECT 1'));
        options.connectionTimeoutMillis = 100;
        expectTrouble(await app.admin.get('/v1/clusters'), AWAY);
        options.connectionTimeoutMillis = connectionTimeoutMillis;
      }
      await recovery('With connections');
    });

    it('that is read-only is named', async () => {
      server.sql('postgres', 'ALTER SYSTEM SET default_transaction_read_only = on');
      await server.halt('SIGINT');
      await server.restart();
      await expect.poll(async () => (await app.admin.get('/v1/clusters')).status).toBe(200);
      expectTrouble(await addCustomer(app, 'Aurora'), 'read-only');
      await expectCommandsToSay(app, 'read-only');
    });
  });
});

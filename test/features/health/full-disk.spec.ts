import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import files from 'node:fs/promises';
import { createServer } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { QueryFailedError } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { makeBackup } from '../../../src/backups/make-backup.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { isDatabaseFull } from '../../../src/platform/database/database-space.ts';
import { reportFailure } from '../../../src/platform/webhook/heartbeat.ts';
import { User } from '../../cli/user.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, TestClock } from '../app.ts';

/** On a disk of 20 GiB. */
const leaveFree = (mib: number): void => {
  vi.spyOn(files, 'statfs').mockResolvedValue({ bsize: 2 ** 20, blocks: 20_480, bfree: mib, bavail: mib } as never);
  syncBuiltinESMExports();
};

const startWatcher = async () => {
  const heard: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => response.end(void heard.push(`${request.url} ${body}`)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { heard, url, [Symbol.dispose]: () => server.close().closeAllConnections() };
};

const CHECK = '/ping/5bf66975-d4c7-4bf5-bcc8-b8d8a82ea278';

describe('a disk that fills up', () => {
  afterEach(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });

  it('opens one incident that says what is large, refuses backups, and resolves when there is room', async () => {
    leaveFree(5_000);
    const app = await startAlertsApp();
    const { dataDirectory } = app.config;
    const incidents = async () => (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items as object[];
    await app.pass(60);
    expect(await app.alerts()).toEqual([]);
    for (const mib of [2_000, 1_500, 900]) {
      leaveFree(mib);
      await app.pass(600);
    }
    expect(await app.alerts()).toMatchObject([{ rule: 'disk_low', subject: { kind: 'service' } }]);
    expect(await incidents()).toHaveLength(1);
    expect(JSON.stringify(await incidents())).toContain(`Umpire stores ${dataDirectory}: `);
    expect(JSON.stringify(await incidents())).toContain('(2.0 GiB free when this was noticed)');
    expect((await app.admin.get('/metrics')).text).toContain(`umpire_disk_free_bytes{of="data"} ${900 * 2 ** 20}\n`);
    expect(app.notices.map(({ event }) => event)).toEqual(['alert.opened']);
    const backups = join(dataDirectory, 'backups');
    await expect(makeBackup(app.config, backups, app.clock.now())).rejects.toThrow('only 900 MiB are free');
    expect(readdirSync(backups)).toEqual([]);
    leaveFree(5_000);
    for (const seconds of [60, 300, 300]) await app.pass(seconds);
    expect(await incidents()).toEqual([]);
    await app.close();
  });

  it('ends readiness and the heartbeat, which says why, until there is room', async () => {
    leaveFree(0);
    using watcher = await startWatcher();
    const heartbeat = { url: new Secret(watcher.url + CHECK), watcher: 'ping', everyMs: 15_000 } as const;
    const app = await startApp({ config: { heartbeat } });
    expect((await app.nobody.get('/readyz').expect(503)).text).toContain('The disk of the database is full');
    await expect.poll(() => watcher.heard[0]).toContain(`${CHECK}/fail Umpire: The disk of the database is full`);
    leaveFree(5_000);
    await app.nobody.get('/readyz').expect(200);
    await app.tick('evaluate-alerts', 'send-heartbeat');
    expect(watcher.heard.at(-1)).toBe(`${CHECK} `);

    const onPostgres = { ...app.config, databaseUrl: 'postgres://db/umpire' };
    expect(await isDatabaseFull(app.database, onPostgres)).toBe(false);
    const refusal = new QueryFailedError('INSERT', [], Object.assign(new Error('no space'), { code: '53100' }));
    await expect(app.database.write(() => Promise.reject(refusal))).rejects.toBe(refusal);
    expect(await isDatabaseFull(app.database, onPostgres)).toBe(true);
    await app.close();
  });

  it('is named by the command, and by a request that cannot be stored', async () => {
    const app = await startApp();
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('status')).exitCode).toBe(0);
    leaveFree(0);
    expect(await user.run('status')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('disk of the database is full'),
    });
    expect(await user.run('check')).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/^UMPIRE WARNING - .*disk of the database is full/),
    });
    // SQLite answers as on a full disk, and never sets this limit below the present size.
    await app.database.write((tx) => tx.manager.query('PRAGMA max_page_count = 1'));
    let answer = await app.admin.post('/v1/customers').send({ name: 'Customer 0' });
    for (let count = 1; answer.status === 201 && count < 1_000; count += 1)
      answer = await app.admin.post('/v1/customers').send({ name: `Customer ${count}` });
    expect([answer.status, answer.body.code]).toEqual([507, 'database_full']);
    await app.close();
  });

  it.each([
    ['ping', '/api/push/abc?status=up&msg=OK', ['/api/push/abc?status=down&msg=full ']],
    ['alertmanager', '/api/v2/alerts', [expect.stringMatching(/"UmpireFailing".*"summary":"full"/)]],
    ['ping', '/unknown', []],
  ] as const)('is reported to the watcher %s at %s only in a way that is no beat', async (kind, path, heard) => {
    using watcher = await startWatcher();
    const heartbeat = { url: new Secret(watcher.url + path), watcher: kind, everyMs: 100 };
    await reportFailure(heartbeat, 'full', new TestClock().now(), new AbortController().signal);
    expect(watcher.heard).toEqual(heard);
  });
});

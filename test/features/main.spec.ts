/** @module-tag thorough */
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import supertest from 'supertest';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { COMMAND, User } from '../cli/user.ts';
import { buildService, Run, type Build } from './built-service.ts';

const ADMIN = 'an-admin-token-of-this-test-that-is-long-enough';
const SIGNAL_AT_SPAWN = join(import.meta.dirname, '../machine/signal-at-spawn.ts');

describe('the service as a process', () => {
  let build: Build;
  let data: string;
  let runs: Run[];

  beforeAll(() => {
    build = buildService();
  });
  afterAll(() => build[Symbol.dispose]());

  beforeEach(() => {
    data = mkdtempSync(join(tmpdir(), 'umpire-main-'));
    runs = [];
  });
  afterEach(async () => {
    for (const run of runs) await run.end('SIGKILL');
    rmSync(data, { recursive: true, force: true });
  });

  const start = (env: Record<string, string> = {}): Run => {
    const run = new Run(build, { UMPIRE_DATA: data, UMPIRE_ADMIN_TOKEN: ADMIN, ...env });
    runs.push(run);
    return run;
  };
  const customers = (url: string, token = ADMIN) => supertest(url).get('/v1/customers').auth(token, { type: 'bearer' });
  const logOf = (run: Run) =>
    run.stderr
      .trim()
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line) as { level: number; msg: string });

  it('prints one line with its actual port when ready, and logs JSON on stderr', async () => {
    const run = start();
    const url = await run.listening();
    expect(run.stdout).toBe(`listening on ${url}\n`);
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:[1-9]\d+$/);
    await supertest(url).get('/readyz').expect(200);
    await customers(url).expect(200);
    expect(await run.end('SIGTERM')).toBe(0);
    expect(logOf(run).map(({ msg }) => msg)).toContain('GET /v1/customers 200');
    expect(run.stderr).not.toContain(ADMIN);
  });

  it('listens on IPv6, and prints a URL that a browser accepts', async () => {
    const url = await start({ UMPIRE_LISTEN: '[::1]:0' }).listening();
    expect(url).toMatch(/^http:\/\/\[::1\]:\d+$/);
    await supertest(url).get('/healthz').expect(200);
  });

  it.each(['SIGTERM', 'SIGINT'] as const)('exits with 0 on %s, and releases everything', async (signal) => {
    const run = start();
    await run.listening();
    expect(await run.end(signal)).toBe(0);
    expect(readdirSync(data).filter((name) => name.endsWith('-wal'))).toEqual([]);
    const again = start();
    await again.listening();
    expect(await again.end('SIGTERM')).toBe(0);
  });

  it('finishes the current request before it exits', async () => {
    const run = start();
    const url = await run.listening();
    const posting = Array.from({ length: 20 }, (_, index) =>
      supertest(url)
        .post('/v1/customers')
        .auth(ADMIN, { type: 'bearer' })
        .send({ name: `C${index}` }),
    ).map((request) => request.then(({ status }) => status).catch(() => 'refused'));
    await Promise.race(posting);
    const code = await run.end('SIGTERM');
    const outcomes = await Promise.all(posting);
    expect(code).toBe(0);
    expect(outcomes.every((outcome) => outcome === 201 || outcome === 'refused')).toBe(true);
    const acknowledged = outcomes.filter((outcome) => outcome === 201).length;
    const { items } = (await customers(await start().listening()).query({ limit: 500 })).body as { items: object[] };
    expect(items.length).toBeGreaterThanOrEqual(acknowledged);
  });

  it('keeps what it acknowledged after kill -9 (invariants 8 and 24)', async () => {
    const run = start();
    const url = await run.listening();
    const answer = await supertest(url).post('/v1/customers').auth(ADMIN, { type: 'bearer' }).send({ name: 'Kept' });
    expect(await run.end('SIGKILL')).toBe('SIGKILL');
    expect(answer.status).toBe(201);
    const again = supertest(await start().listening()).get(`/v1/customers/${answer.body.id}`);
    expect((await again.auth(ADMIN, { type: 'bearer' }).expect(200)).body).toEqual(answer.body);
  });

  it('reports every configuration problem, one per line, and exits with 78', async () => {
    const run = start({ UMPIRE_LISTEN: 'nowhere', UMPIRE_ADMIN_TOKEN: 'short-secret', UMPIRE_ROLE: 'boss' });
    expect(await run.ended).toBe(78);
    const lines = run.stderr
      .trim()
      .split('\n')
      .map((line) => line.split(' ')[0]);
    expect(lines.sort()).toEqual(['UMPIRE_ADMIN_TOKEN', 'UMPIRE_LISTEN', 'UMPIRE_ROLE']);
    expect(run.stderr).not.toContain('short-secret');
    expect(run.stdout).toBe('');
    expect(readdirSync(data)).toEqual([]);
  });

  it('exits with 75 if another process uses the same data; a killed one leaves no lock', async () => {
    const first = start();
    const url = await first.listening();
    const second = start();
    expect(await second.ended).toBe(75);
    expect(second.stderr.trim()).toBe(
      `process ${first.process.pid} of Umpire is already using the data directory ${data}. Stop it first.`,
    );
    await customers(url).expect(200);
    await first.end('SIGKILL');
    await start().listening();
  });

  it('ends with "umpire serve", even if that is killed', async () => {
    using user = new User({ UMPIRE_DATA: data, UMPIRE_LISTEN: '127.0.0.1:0' });
    const serving = user.start('serve');
    await serving.says(/listening on/);
    // This waits for all that write to its error output, and so for the service.
    await serving.stop('SIGKILL');
    expect(readdirSync(data).filter((name) => /-wal$|\.pid$/.test(name))).toEqual([]);
  });

  it('gets a signal that reaches "umpire serve" while it starts the service', async () => {
    const command = [process.execPath, '--import', SIGNAL_AT_SPAWN, COMMAND];
    using user = new User({ UMPIRE_DATA: data, UMPIRE_LISTEN: '127.0.0.1:0' }, command);
    const serving = user.start('serve');
    // Its input stays open, so only the signal can end it.
    await serving.ended();
    expect(serving.process.signalCode).toBeNull();
  });

  it('reports a port that is in use and exits instead of hanging', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const run = start({ UMPIRE_LISTEN: `127.0.0.1:${port}` });
    expect(await run.ended).toBe(70);
    expect(run.stderr).toContain('EADDRINUSE');
    expect(run.stdout).not.toContain('listening');
    server.close();
  });

  it('creates an admin token if there is none, and shows it once', async () => {
    const first = start({ UMPIRE_ADMIN_TOKEN: '' });
    const url = await first.listening();
    const token = /^admin token, shown this once: (ump_\S+)$/m.exec(first.stdout)?.[1] ?? '';
    await customers(url, token).expect(200);
    await first.end('SIGTERM');
    expect(first.stderr).not.toContain(token);
    const second = start({ UMPIRE_ADMIN_TOKEN: '' });
    await customers(await second.listening(), token).expect(200);
    expect(second.stdout).not.toContain('ump_');
  });

  describe('and its key-encryption key', () => {
    const credential = (url: string) =>
      supertest(url)
        .post('/v1/ssh-credentials')
        .auth(ADMIN, { type: 'bearer' })
        .send({ name: 'n', user: 'root', generate: true });

    it('is created at first boot, for the owner only and with a warning, and then reused', async () => {
      const first = start();
      await first.listening();
      await first.end('SIGTERM');
      const kek = join(data, 'kek');
      expect(statSync(kek).mode & 0o777).toBe(0o600);
      expect(logOf(first).filter(({ level }) => level === 40)).toEqual([
        expect.objectContaining({ msg: expect.stringContaining(kek) as string }),
      ]);
      const key = readFileSync(kek, 'utf8');
      const second = start();
      await second.listening();
      await second.end('SIGTERM');
      expect(readFileSync(kek, 'utf8')).toBe(key);
      expect(logOf(second).filter(({ level }) => level >= 40)).toEqual([]);
      expect(first.stderr + second.stderr).not.toContain(key.trim());
    });

    it('is used with a warning if others can read it', async () => {
      const first = start();
      await first.listening();
      await first.end('SIGTERM');
      chmodSync(join(data, 'kek'), 0o644);
      const second = start();
      await second.listening();
      await second.end('SIGTERM');
      expect(second.stderr).toContain('chmod 600');
    });

    it('stops the boot with 78 if invalid', async () => {
      writeFileSync(join(data, 'kek'), 'some-secret-but-no-key', { mode: 0o600 });
      const run = start();
      expect(await run.ended).toBe(78);
      expect(run.stderr).toContain(join(data, 'kek'));
      expect(run.stderr).not.toContain('some-secret');
    });

    it('is not recreated if it is missing and secrets need it: 78, and nothing changes', async () => {
      const first = start();
      await credential(await first.listening()).expect(201);
      await first.end('SIGTERM');
      rmSync(join(data, 'kek'));
      const second = start();
      expect(await second.ended).toBe(78);
      expect(second.stderr).toContain('is missing');
      expect(existsSync(join(data, 'kek'))).toBe(false);
    });

    it('stops the boot with 78 if the secrets were sealed with another key', async () => {
      const first = start();
      await credential(await first.listening()).expect(201);
      await first.end('SIGTERM');
      writeFileSync(join(data, 'kek'), Buffer.alloc(32, 7).toString('base64'), { mode: 0o600 });
      const second = start();
      expect(await second.ended).toBe(78);
      expect(second.stderr).toContain('lacks the key');
    });
  });
});

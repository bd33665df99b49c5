import { randomBytes } from 'node:crypto';
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runBackup, runReset, runRestore } from '../../../src/backups/backup-commands.ts';
import { Authorities } from '../../../src/certificates/authorities.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { authoritiesOf, fillSealedColumns } from '../access/sealing/sealed-rows.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase, type Start } from '../each-database.ts';

let app: TestApp;
let directory: string;

beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'umpire-backups-'))));
afterEach(async () => {
  await app.close();
  rmSync(directory, { recursive: true });
});

const settings = () => ({ UMPIRE_DATA: app.config.dataDirectory, DATABASE_URL: app.config.databaseUrl ?? '' });
const restore = (...args: string[]) => runRestore(args, settings(), ENTITIES);
const customers = async (): Promise<string[]> =>
  ((await app.admin.get('/v1/customers').expect(200)).body.items as { name: string }[]).map(({ name }) => name);

/** Starts a service with a customer and a secret, and backs it up. @returns the file */
const backedUp = async (start: Start): Promise<string> => {
  app = await start();
  await app.customer('Before');
  await created(app.admin, '/v1/ssh-credentials', { name: 'c', user: 'root', generate: true });
  const { exitCode, lines } = await runBackup([directory], settings());
  expect(exitCode, lines.join('\n')).toBe(0);
  await app.customer('After');
  return lines[0] ?? '';
};

const restart = async (): Promise<void> => {
  app = await startApp({ dataDirectory: app.config.dataDirectory, config: app.config });
};

onEachDatabase('A backup', (start) => {
  it('is private, lacks the key, and passes a drill that changes nothing', async () => {
    const file = await backedUp(start);
    const bytes = readFileSync(file);
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(bytes.includes(readFileSync(app.config.kekFile, 'utf8').trim())).toBe(false);
    const { exitCode, lines } = await restore('--drill', file);
    expect([exitCode, lines[0]]).toEqual([0, 'customers: 1, arbiters: 0, clusters: 0']);
    expect(lines.join('\n')).toContain('WARNING: this backup has no arbiter and no cluster');
    expect(lines.join('\n')).not.toContain('can be restored');
    expect(readFileSync(file).equals(bytes)).toBe(true);
    expect(await customers()).toHaveLength(2);
    expect((await app.admin.get('/v1/freeze')).body).toMatchObject({ frozen: false });
  });

  it('is restored only into a stopped service, which then starts frozen (invariant 25)', async () => {
    const file = await backedUp(start);
    expect(await restore(file)).toMatchObject({ exitCode: 1 });
    await app.stop();
    const { exitCode, lines } = await restore(file);
    expect([exitCode, lines.join('\n')]).toEqual([0, expect.stringContaining('previous database: ')]);
    await restart();
    expect(await customers()).toEqual(['Before']);
    expect((await app.admin.get('/v1/freeze')).body).toMatchObject({ frozen: true });
    await expect
      .poll(async () => (await app.admin.get('/v1/restore')).body as unknown)
      .toMatchObject({ cause: 'backup', comparedAt: expect.any(String) as string });
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await app.customer('Later');
    await app.stop();
    await restart();
    expect((await app.admin.get('/v1/freeze')).body).toMatchObject({ frozen: false });
  });

  it('is restored where there is no data directory yet', async () => {
    const file = await backedUp(start);
    await app.stop();
    const elsewhere = { ...settings(), UMPIRE_DATA: join(directory, 'new/data'), UMPIRE_KEK_FILE: app.config.kekFile };
    expect(await runRestore([file], elsewhere, ENTITIES)).toMatchObject({ exitCode: 0 });
    expect(statSync(elsewhere.UMPIRE_DATA).mode & 0o777).toBe(0o700);
  });

  it('is made on a schedule, and deleted when it is too old', async () => {
    app = await start({ config: { backups: { directory, everyHours: 24, days: 2 } } });
    const daysAfter = async (ms: number): Promise<string[]> => {
      app.clock.advance(ms);
      await app.tick('make-backups');
      return readdirSync(directory).map((name) => name.replace(/^umpire-2026-11-(\d\d).*/, '$1'));
    };
    writeFileSync(join(directory, 'notes'), '');
    expect(await daysAfter(0)).toEqual(['notes', '22']);
    expect(await daysAfter(DAY_MS - HOUR_MS)).toEqual(['notes', '22']);
    expect(await daysAfter(HOUR_MS)).toEqual(['notes', '22', '23']);
    expect(await daysAfter(DAY_MS)).toEqual(['notes', '22', '23', '24']);
    expect(await daysAfter(DAY_MS)).toEqual(['notes', '23', '24', '25']);
    const lastAt = iso(app.clock.now());
    app.clock.advance(HOUR_MS);
    await app.admin.get('/v1/backups').expect(200, { state: 'ok', everyHours: 24, lastAt });
  });

  describe('after a change that must not be lost', () => {
    const config = () => ({ backups: { directory, everyHours: 24, days: 14 } });
    const addKey = (name: string) => created(app.admin, '/v1/ssh-credentials', { name, user: 'root', generate: true });
    const filesAfter = async (ms: number): Promise<string[]> => {
      app.clock.advance(ms);
      await app.tick('make-backups');
      return readdirSync(directory).toSorted();
    };

    it('follows within minutes, once, and not after other changes', async () => {
      app = await start({ config: config() });
      const first = await filesAfter(0);
      await created(app.admin, '/v1/tokens', { name: 'monitoring', scopes: ['read'] });
      expect(await filesAfter(HOUR_MS)).toEqual(first);
      await app.customer('ACME');
      const files = await filesAfter(MINUTE_MS);
      expect(files).toEqual([...first, expect.stringMatching(/Z-extra\.sqlite$/)]);
      expect((await restore('--drill', join(directory, files[1] ?? ''))).lines[0]).toMatch(/^customers: 1,/);
      await app.admin.get('/v1/backups').expect(200, { state: 'ok', everyHours: 24, lastAt: iso(app.clock.now()) });
      expect(await filesAfter(HOUR_MS)).toEqual(files);
    });

    it('follows a revocation within minutes', async () => {
      app = await start({ config: config() });
      const tokenId = await created(app.admin, '/v1/tokens', { name: 'monitoring', scopes: ['read'] });
      const first = await filesAfter(HOUR_MS);
      await app.admin.delete(`/v1/tokens/${tokenId}`).set('If-Match', '*').expect(204);
      expect(await filesAfter(5 * MINUTE_MS)).toEqual([...first, expect.stringMatching(/Z-extra\.sqlite$/)]);
    });

    it('follows the new links of a status page, because a restore would make the replaced ones work again', async () => {
      app = await start({ config: config() });
      const path = `/v1/customers/${await app.customer('ACME')}/status-page`;
      await app.admin.post(path).expect(201);
      const first = await filesAfter(HOUR_MS);
      await app.admin.post(path).expect(201);
      expect(await filesAfter(5 * MINUTE_MS)).toEqual([...first, expect.stringMatching(/Z-extra\.sqlite$/)]);
    });

    it('follows each of 300 maintenance windows of an evening within five minutes, and no more often', async () => {
      app = await start({ config: config() });
      await filesAfter(0);
      const customerId = await app.customer('ACME');
      const regular = await filesAfter(DAY_MS);
      const made = new Set(regular);
      const ages: number[] = [];
      for (let minute = 0; minute < 100; minute += 1) {
        const now = app.clock.now();
        const window = { customerId, from: iso(now), reason: 'patch day' };
        for (const hours of [1, 2, 3])
          await created(app.admin, '/v1/maintenance-windows', { ...window, to: iso(plus(now, hours * HOUR_MS)) });
        for (const name of await filesAfter(MINUTE_MS)) made.add(name);
        ages.push(app.clock.now() - Date.parse((await app.admin.get('/v1/backups')).body.lastAt));
      }
      expect(Math.max(...ages)).toBeLessThan(5 * MINUTE_MS);
      expect(made.size - regular.length).toBe(20);
      expect((await filesAfter(0)).slice(0, -3)).toEqual(regular);
    });

    it('is made after a restart too', async () => {
      app = await start({ config: config() });
      await filesAfter(0);
      await addKey('new');
      expect(await filesAfter(0)).toHaveLength(1);
      await app.stop();
      app = await startApp({ dataDirectory: app.config.dataDirectory, config: app.config, clock: app.clock });
      expect(await filesAfter(MINUTE_MS)).toHaveLength(2);
    });

    it('replaces older ones of its kind, and neither deletes nor postpones a regular one', async () => {
      app = await start({ config: config() });
      await filesAfter(0);
      const regular = await filesAfter(DAY_MS);
      for (let hour = 0; hour < 5; hour += 1) {
        await addKey(`key ${hour}`);
        await filesAfter(HOUR_MS);
      }
      const files = await filesAfter(0);
      expect(files.filter((name) => !name.includes('extra'))).toEqual(regular);
      expect(files).toHaveLength(regular.length + 3);
      expect((await filesAfter(19 * HOUR_MS)).slice(files.length)).toEqual([expect.stringMatching(/Z\.sqlite$/)]);
    });
  });
});

onEachDatabase('After the key file is lost', (start) => {
  const reset = (...args: string[]) => runReset(args, settings(), ENTITIES);
  const listed = async (path: string) =>
    (await app.admin.get(path).expect(200)).body.items as Record<string, unknown>[];

  it('a reset replaces every kind of secret, and keeps the records and the audit log', async () => {
    const checkpointDirectory = join(directory, 'checkpoints');
    mkdirSync(checkpointDirectory);
    app = await start({
      config: { webhookAllow: ['127.0.0.0/8'], audit: { checkpointEvery: 1, checkpointDirectory } },
    });
    await app.customer('Before');
    await fillSealedColumns(app);
    await app.tick('store-checkpoints');
    using user = new User({ UMPIRE_TOKEN: ADMIN_TOKEN });
    const { vkey } = (await app.admin.get('/v1/audit/key')).body as { vkey: string };
    const kept = join(checkpointDirectory, readdirSync(checkpointDirectory)[0] ?? '');
    const [credential] = await listed('/v1/ssh-credentials');
    expect(await reset()).toEqual({ exitCode: 1, lines: [expect.stringMatching(/Stop/)] });
    await app.stop();
    expect(await reset()).toEqual({ exitCode: 1, lines: [expect.stringContaining('nothing is lost')] });

    rmSync(app.config.kekFile);
    await expect(restart()).rejects.toThrow('umpire lost-key');
    expect((await reset('--plan')).lines.join('\n')).toMatch(/SSH keys \(1\)[^]*CA keys \(1\)[^]*Webhooks \(1\)/);
    expect(existsSync(app.config.kekFile)).toBe(false);
    expect(await reset()).toMatchObject({
      exitCode: 0,
      lines: expect.arrayContaining([expect.stringContaining(vkey)]),
    });
    await restart();
    expect(await customers()).toEqual(['Before']);
    const [replaced] = await listed('/v1/ssh-credentials');
    expect([replaced?.['id'], replaced?.['rotation']]).toEqual([credential?.['id'], null]);
    expect(replaced?.['fingerprint']).not.toBe(credential?.['fingerprint']);
    expect(await listed('/v1/webhooks')).toMatchObject([
      { state: 'disabled', disabledBy: { code: 'webhook_url_lost' } },
    ]);
    const [lost] = await authoritiesOf(app);
    const next = await app.umpire.app.get(Authorities).ensure(lost?.instanceId ?? '', THE_SERVICE);
    expect(next).toMatchObject({ generation: 2, sealedPrivateKey: expect.any(String) as string });

    user.env['UMPIRE_URL'] = app.url;
    expect(await user.run('audit', 'verify', '--checkpoint', kept)).toMatchObject({ exitCode: 2 });
    expect(await user.run('audit', 'verify', '--checkpoint', kept, '--former-key', vkey)).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/The audit log is intact.\n$/) as string,
    });
  });

  it('a backup is restored without it, and then reset with the key file of a new installation', async () => {
    const file = await backedUp(start);
    await app.stop();
    writeFileSync(app.config.kekFile, randomBytes(32).toString('base64'));
    expect(await restore(file)).toEqual({ exitCode: 1, lines: [expect.stringContaining('add --without-key')] });
    expect(await restore('--without-key', file)).toMatchObject({ exitCode: 0 });
    expect(await reset()).toMatchObject({ exitCode: 0 });
    await restart();
    expect(await customers()).toEqual(['Before']);
    expect((await app.admin.get('/v1/freeze')).body).toMatchObject({ frozen: true });
  });
});

describe('A restore', () => {
  it('names what is wrong with a file or the key, and keeps the database', async () => {
    const file = await backedUp(startApp);
    await app.stop();
    const bytes = readFileSync(file);
    const other = join(directory, 'other');
    for (const [content, cause] of [
      ['', /not a backup/],
      ['PGDMP', /pg_restore/],
      [gzipSync(bytes), /Unpack it/],
      [bytes.subarray(0, bytes.length / 2), /damaged/],
    ] as const) {
      writeFileSync(other, content);
      expect(await restore(other)).toEqual({ exitCode: 1, lines: [expect.stringMatching(cause)] });
    }
    writeFileSync(other, randomBytes(32).toString('base64'));
    expect(await runRestore([file], { ...settings(), UMPIRE_KEK_FILE: other }, ENTITIES)).toEqual({
      exitCode: 1,
      lines: [expect.stringMatching(/does not open the secrets/)],
    });
    await restart();
    expect(await customers()).toHaveLength(2);
  });

  it.runIf(process.getuid?.() === 0)('by root gives the files to the owner of the data directory', async () => {
    const file = await backedUp(startApp);
    const { dataDirectory } = app.config;
    await app.stop();
    chownSync(dataDirectory, 4242, 4243);
    expect(await restore(file)).toMatchObject({ exitCode: 0 });
    const owners = readdirSync(dataDirectory).map((name) => statSync(join(dataDirectory, name)));
    expect(new Set(owners.map(({ uid, gid }) => `${uid}:${gid}`))).toEqual(new Set(['4242:4243']));
    await restart();
  });
});

it('never writes a backup next to the key', async () => {
  app = await startApp();
  expect(await runBackup([app.config.dataDirectory], settings())).toEqual({
    exitCode: 1,
    lines: [expect.stringMatching(/holds the key file/)],
  });
});

it('names the key file of a backup only if that file has its key', async () => {
  app = await startApp();
  const aboutKey = async (folder: string, more = {}) =>
    (await runBackup([join(directory, folder)], { ...settings(), ...more })).lines[1];
  expect(await aboutKey('first')).toContain(`It cannot be restored without ${app.config.kekFile}.`);
  expect(await aboutKey('second', { UMPIRE_KEK_FILE: join(directory, 'missing') })).toMatch(/^WARNING/);
});

it('starts frozen if a setting says so', async () => {
  app = await startApp({ config: { startFrozen: 'yes' } });
  expect((await app.admin.get('/v1/freeze')).body).toMatchObject({
    frozen: true,
    reason: 'UMPIRE_START_FROZEN is set',
  });
});

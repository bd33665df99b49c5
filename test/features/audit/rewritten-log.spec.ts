import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { leafOf } from '../../../src/audit/export-rows.ts';
import { KeepCheckpoints } from '../../../src/audit/keep-checkpoints.ts';
import { runVerify } from '../../../src/audit/verify-command.ts';
import { hashedOf } from '../../../src/audit/rules/leaf.ts';
import { sha256Base64 } from '../../../src/platform/crypto/digest.ts';
import { directoryForAllTests } from '../../runner/set-up.ts';
import type { TestApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { fillLog } from './filled-log.ts';
import { recomputed, storedEvents } from './recomputed.ts';

onEachDatabase('a completely rewritten audit log whose checkpoint rows were deleted', (start) => {
  const folder = directoryForAllTests();
  const outside = join(folder, 'outside');
  let app: TestApp;
  beforeAll(async () => {
    app = await start({ config: { audit: { checkpointEvery: 1_000, checkpointDirectory: outside } } });
    await fillLog(app, [null], [300]);
  });
  afterAll(() => app.close());

  /** All at once, because the service checks every second. */
  const sql = (...statements: readonly string[]) =>
    app.database.write(async (tx) => {
      for (const statement of statements) await tx.manager.query(statement);
    });
  /** Like an attacker who can only write the database: every hash matches the new content. */
  const rewrite = () =>
    app.database.write(async ({ manager }) => {
      await manager.query('DELETE FROM audit_checkpoints');
      await manager.query(`UPDATE audit_events SET data = '{"reason":"nothing happened"}' WHERE seq = 5`);
      const event = (await storedEvents(manager))[5];
      const hash = event ? sha256Base64(hashedOf(leafOf(event))) : '';
      await manager.query(`UPDATE audit_events SET leaf_hash = '${hash}' WHERE seq = 5`);
      const { tiers, wrong } = await recomputed(manager);
      expect(wrong).toEqual([]);
      const node = tiers.get('1 0') ?? '';
      await manager.query(`UPDATE audit_nodes SET hash = '${node}' WHERE tier = 1 AND position = 0`);
    });
  const restart = async (checkpointDirectory: string | null) => {
    await app.stop();
    const { dataDirectory, databaseUrl } = app.config;
    const audit = { checkpointEvery: 1_000, checkpointDirectory };
    app = await start({ dataDirectory, clock: app.clock, config: { databaseUrl, audit } });
  };
  const checkpoint = () => app.admin.get('/v1/audit/checkpoint');
  const refused = async (why: string) =>
    expect((await checkpoint().expect(409)).body).toMatchObject({
      code: 'audit_log_damaged',
      detail: expect.stringContaining(why) as string,
    });

  it('is reported, and not signed, by the running service', async () => {
    const files = readdirSync(outside);
    expect(files).toHaveLength(1);
    await rewrite();
    await refused(`its first 301 events do not match ${files[0]} in UMPIRE_AUDIT_CHECKPOINT_DIR`);
    await expect(app.umpire.app.get(KeepCheckpoints).run()).rejects.toThrow(/audit_log_damaged.*checkpoint-0+301\.txt/);
    expect(readdirSync(outside)).toEqual(files);
  });

  it('is reported, and not signed, by a service that starts on it', async () => {
    await restart(outside);
    const told: string[] = [];
    app.umpire.app.get(KeepCheckpoints).onDamaged((_, detail) => {
      told.push(detail);
      return Promise.resolve();
    });
    await app.tick('store-checkpoints');
    expect(told).toEqual([expect.stringContaining('checkpoint-000000000301.txt')]);
    expect(app.logged()).toContain('checkpoint-000000000301.txt in UMPIRE_AUDIT_CHECKPOINT_DIR');
    await refused('checkpoint-000000000301.txt');
    expect((await app.admin.get('/v1/audit/checkpoints').expect(200)).body).toMatchObject({ items: [] });
  });

  it('is not signed with a new key if the log’s key was deleted too', async () => {
    const [key] = await app.database.read.manager.query<Record<string, string>[]>('SELECT * FROM audit_log_key');
    await sql('DELETE FROM audit_log_key');
    await refused('checkpoint-000000000301.txt');
    const columns = Object.keys(key ?? {});
    await sql(
      'DELETE FROM audit_log_key',
      `INSERT INTO audit_log_key (${columns.join(', ')}) VALUES (${columns.map((column) => `'${key?.[column]}'`).join(', ')})`,
    );
  });

  it('is not signed while the directory is unreadable', async () => {
    const file = join(folder, 'a-file');
    writeFileSync(file, '');
    await restart(file);
    expect((await checkpoint().expect(503)).body).toMatchObject({ code: 'audit_checkpoints_unreadable' });
  });

  it('verifies with a warning without external checkpoints, and fails with them', async () => {
    await restart(null);
    const { vkey } = (await app.admin.get('/v1/audit/key').expect(200)).body as { vkey: string };
    const { databaseUrl, dataDirectory } = app.config;
    const where = databaseUrl === null ? ['--database', dataDirectory] : ['--postgres'];
    const verify = (...more: string[]) => runVerify([...where, '--key', vkey, ...more], databaseUrl ?? undefined);
    const good = expect.stringMatching(/^good: /) as string;
    const unproven = expect.stringMatching(/^NOT PROVEN without --checkpoint/) as string;
    expect(await verify()).toEqual({ exitCode: 0, lines: [good, unproven] });
    const kept = join(outside, readdirSync(outside)[0] ?? '');
    const bad = expect.stringMatching(/^TAMPERED: entries 0 to 300/) as string;
    expect(await verify('--checkpoint', kept)).toEqual({ exitCode: 1, lines: [bad] });
  });

  it('is not signed by a process that signed the original, even without a directory', async () => {
    const { text } = (await checkpoint().expect(200)).body as { text: string };
    expect(text).not.toBe(readFileSync(join(outside, readdirSync(outside)[0] ?? ''), 'utf8'));
    const last = (await storedEvents(app.database.read.manager)).at(-1);
    const hashed = (hash = '') => `UPDATE audit_events SET leaf_hash = '${hash}' WHERE seq = ${last?.seq}`;
    await sql('DELETE FROM audit_checkpoints', hashed(sha256Base64('another event')));
    await refused('the newest checkpoint that this process has signed');
    await sql(hashed(last?.leaf_hash));
    await checkpoint().expect(200);
  });
});

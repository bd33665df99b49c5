/** @module-tag thorough */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { verifyDatabase } from '../../../src/audit/verify-database.ts';
import { verifyExport } from '../../../src/audit/rules/check-export.ts';
import { runVerify } from '../../../src/audit/verify-command.ts';
import type { LogCheckOptions } from '../../../src/audit/rules/check-log.ts';
import { readCheckpoint, readVkey } from '../../../src/audit/rules/signed-note.ts';
import { sha256Base64, sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { verifyEd25519 } from '../../../src/platform/crypto/ed25519.ts';
import type { Snapshot } from '../../../src/platform/database/snapshot.ts';
import { startApp } from '../app.ts';
import { exported, fillLog } from './filled-log.ts';
import { tamperWithExport } from './tamper-export.ts';
import { tamperWithRows } from './tamper-rows.ts';
import { seeded } from './seeded.ts';

const SEED = 6_962;
const PYTHON = join(import.meta.dirname, '../../../docs/verify-audit.py');

const folder = mkdtempSync(join(tmpdir(), 'umpire-tampering-'));
let whole: string[];
let partly: string[];
let options: LogCheckOptions;
let vkey: string;
let newestNote: string;

beforeAll(async () => {
  const app = await startApp();
  const one = await app.customer('One');
  const other = await app.customer('Other');
  await fillLog(app, [null, one, other], [40, 120, 110, 30]);
  const lines = async (query: string) => (await exported(app.admin, query)).toString('utf8').split('\n').slice(0, -1);
  [whole, partly] = [await lines('format=ndjson'), await lines(`format=ndjson&customerId=${one}`)];
  vkey = ((await app.admin.get('/v1/audit/key').expect(200)).body as { vkey: string }).vkey;
  const { text } = (await app.admin.get('/v1/audit/checkpoint').expect(200)).body as { text: string };
  newestNote = text;
  const key = readVkey(sha256Bytes, vkey);
  const newest = readCheckpoint(text);
  if (!key || !newest) throw new Error('the service gave no key, or no checkpoint');
  // What an auditor keeps: the key and the newest checkpoint.
  options = { sha256: sha256Bytes, sha256Base64, verify: verifyEd25519, key, known: [newest] };
  await app.stop();
  await cp(app.config.dataDirectory, folder, { recursive: true });
  rmSync(app.config.dataDirectory, { recursive: true });
});
afterAll(() => rmSync(folder, { recursive: true }));

const verified = (bytes: Uint8Array) =>
  verifyExport(
    (async function* () {
      for (let at = 0; at < bytes.length; at += 10_000) yield await Promise.resolve(bytes.subarray(at, at + 10_000));
    })(),
    options,
  );
const bytesOf = (lines: readonly string[]) => Buffer.from(lines.map((line) => `${line}\n`).join(''));

describe('1,000 random tamperings: all are found, and the first bad entry is named', () => {
  it('untouched exports and tables verify', async () => {
    expect(await verified(bytesOf(whole))).toMatchObject({ ok: true });
    expect(await verified(bytesOf(partly))).toMatchObject({ ok: true });
    expect(await runVerify(['--database', folder, '--key', vkey])).toMatchObject({ exitCode: 0 });
    expect(partly.length).toBeLessThan(whole.length);
  });

  it('500 in exports', async () => {
    const chance = seeded(SEED);
    const kinds = new Map<string, number>();
    for (let round = 0; round < 500; round += 1) {
      const lines = round % 3 === 0 ? partly : whole;
      const { kind, bytes, line, entry } = tamperWithExport(lines, chance, options);
      const verdict = await verified(bytes);
      const what = `round ${round}: ${kind} at line ${line ?? 0}, entry ${entry ?? 0}: ${JSON.stringify(verdict)}`;
      expect(verdict.ok, what).toBe(false);
      if (verdict.ok) continue;
      if (line !== null) expect(verdict.line, what).toBe(line);
      if (entry !== null) {
        expect(verdict.bad.from, what).toBeLessThanOrEqual(entry);
        expect(verdict.bad.to, what).toBeGreaterThanOrEqual(entry);
      }
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
    }
    expect(kinds.size).toBe(10);
    expect(Math.min(...kinds.values())).toBeGreaterThan(20);
  });

  it('10 in exports, with the independent script', () => {
    const chance = seeded(SEED + 2);
    const home = join(folder, 'newest.txt');
    writeFileSync(home, newestNote);
    const python = (bytes: Uint8Array) => {
      const file = join(folder, 'export.ndjson');
      writeFileSync(file, bytes);
      return spawnSync('python3', [PYTHON, file, vkey, home], { encoding: 'utf8' });
    };
    for (const lines of [whole, partly]) expect(python(bytesOf(lines))).toMatchObject({ status: 0 });
    for (let round = 0; round < 10; round += 1) {
      const { kind, bytes, line } = tamperWithExport(round % 3 === 0 ? partly : whole, chance, options);
      const { status, stdout } = python(bytes);
      expect(status, `round ${round}: ${kind}: ${stdout}`).toBe(1);
      expect(stdout).toMatch(/^TAMPERED: /);
      if (line !== null) expect(stdout, `round ${round}: ${kind}`).toContain(`line ${line}: `);
    }
  });

  it('500 in the tables', async () => {
    const chance = seeded(SEED + 1);
    const database = new Sqlite(join(folder, 'umpire.sqlite'));
    const snapshot: Snapshot = {
      rows: <Row>(sql: string) => database.prepare(sql).iterate() as Iterable<Row>,
      [Symbol.asyncDispose]: () => Promise.resolve(),
    };
    const kinds = new Map<string, number>();
    for (let round = 0; round < 500; round += 1) {
      database.exec('BEGIN');
      const { kind, entry, isExact } = tamperWithRows(database, chance);
      const verdict = await verifyDatabase(snapshot, options);
      database.exec('ROLLBACK');
      const what = `round ${round}: ${kind}, entry ${entry}: ${JSON.stringify(verdict)}`;
      expect(verdict.ok, what).toBe(false);
      if (verdict.ok) continue;
      expect(verdict.bad.from, what).toBeLessThanOrEqual(entry);
      expect(verdict.bad.to, what).toBeGreaterThanOrEqual(entry);
      if (isExact) expect(verdict.bad, what).toMatchObject({ from: entry, to: entry });
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
    }
    database.close();
    expect(kinds.size).toBe(13);
    expect(Math.min(...kinds.values())).toBeGreaterThan(15);
  });

  it('a well-formed log signed by another key is rejected', async () => {
    const app = await startApp();
    await fillLog(app, [null], [50]);
    const bytes = await exported(app.admin, 'format=ndjson');
    await app.close();
    expect(await verified(bytes)).toMatchObject({ ok: false });
  });
});

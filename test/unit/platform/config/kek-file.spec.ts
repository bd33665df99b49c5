import { chmodSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { KekFileUnusable, makeKekFile, readKekFile } from '../../../../src/platform/config/kek-file.ts';
import { directoryForEachTest } from '../../../runner/set-up.ts';

describe('the key-encryption key file', () => {
  let path: string;

  const folder = directoryForEachTest();
  beforeEach(() => {
    path = join(folder, 'kek');
  });

  it('does not exist until it is created', () => {
    expect(readKekFile(path)).toBeNull();
  });

  it('is created in base64, readable only by its owner, with a warning', () => {
    const made = makeKekFile(path);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(Buffer.from(readFileSync(path, 'utf8').trim(), 'base64')).toHaveLength(32);
    expect(made.warning).toContain(path);
  });

  it('reads back as the generated key', () => {
    const made = makeKekFile(path);
    expect(readKekFile(path)).toEqual({ kek: made.kek, older: [], warning: null });
    expect(readKekFile(path)?.kek.id).toBe(made.kek.id);
  });

  it('never overwrites an existing key', () => {
    const { kek } = makeKekFile(path);
    const content = readFileSync(path, 'utf8');
    expect(makeKekFile(path)).toEqual({ kek, older: [], warning: null });
    expect(readFileSync(path, 'utf8')).toBe(content);
  });

  it('leaves no draft behind', () => {
    makeKekFile(path);
    makeKekFile(path);
    expect(readdirSync(folder)).toEqual(['kek']);
  });

  it('is a different key each time', () => {
    expect(makeKekFile(path).kek.id).not.toBe(makeKekFile(join(folder, 'other')).kek.id);
  });

  it.each([0o640, 0o604, 0o660, 0o644])('is read with a warning if its mode %o gives others access', (mode) => {
    makeKekFile(path);
    chmodSync(path, mode);
    expect(readKekFile(path)?.warning).toContain('chmod 600');
  });

  it('is created together with a missing directory', () => {
    const deep = join(folder, 'a', 'b', 'kek');
    makeKekFile(deep);
    expect(statSync(join(folder, 'a')).mode & 0o777).toBe(0o700);
  });

  it('is refused if invalid, without quoting its content', () => {
    writeFileSync(path, 'not-a-key-but-some-secret', { mode: 0o600 });
    expect(() => readKekFile(path)).toThrow(KekFileUnusable);
    expect(() => readKekFile(path)).toThrow(path);
    expect(() => readKekFile(path)).not.toThrow(/some-secret/);
  });

  it('is refused, not replaced, if unreadable', () => {
    expect(() => readKekFile(folder)).toThrow();
    expect(() => readKekFile(join(path, 'below-a-file', 'kek'))).not.toThrow(/undefined/);
  });
});

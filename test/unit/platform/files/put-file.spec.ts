import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { putFile } from '../../../../src/platform/files/put-file.ts';

describe('a file in a shared directory', () => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-put-file-'));
  const directory = join(folder, 'made', 'when-needed');
  afterAll(() => rmSync(folder, { recursive: true }));

  it('is written once, even by several writers, and never replaced', async () => {
    const put = await Promise.all(Array.from({ length: 8 }, () => putFile(directory, 'a.txt', 'first')));
    expect(new Set(put)).toEqual(new Set([true]));
    expect(await putFile(directory, 'a.txt', 'second')).toBe(false);
    expect(readFileSync(join(directory, 'a.txt'), 'utf8')).toBe('first');
    expect(readdirSync(directory)).toEqual(['a.txt']);
  });
});

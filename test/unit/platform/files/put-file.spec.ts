import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { putFile } from '../../../../src/platform/files/put-file.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';

describe('a file in a shared directory', () => {
  const folder = directoryForAllTests();
  const directory = join(folder, 'made', 'when-needed');

  it('is written once, even by several writers, and never replaced', async () => {
    const put = await Promise.all(Array.from({ length: 8 }, () => putFile(directory, 'a.txt', 'first')));
    expect(new Set(put)).toEqual(new Set([true]));
    expect(await putFile(directory, 'a.txt', 'second')).toBe(false);
    expect(readFileSync(join(directory, 'a.txt'), 'utf8')).toBe('first');
    expect(readdirSync(directory)).toEqual(['a.txt']);
  });
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lastFile } from '../../../../src/platform/files/last-file.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';

describe('the last file of a directory', () => {
  const directory = directoryForAllTests();

  it('is the matching file whose name sorts last, or null', async () => {
    expect(await lastFile(directory, /^a-\d\.txt$/)).toBeNull();
    expect(await lastFile(join(directory, 'missing'), /./)).toBeNull();
    for (const name of ['a-3.txt', 'a-1.txt', '.a-4.txt.unfinished', 'b-5.txt'])
      writeFileSync(join(directory, name), name);
    expect(await lastFile(directory, /^a-\d\.txt$/)).toEqual({ name: 'a-3.txt', text: 'a-3.txt' });
    await expect(lastFile(join(directory, 'a-1.txt'), /./)).rejects.toThrow(/ENOTDIR/);
  });
});

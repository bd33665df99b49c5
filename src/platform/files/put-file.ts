import { link, mkdir, open, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { randomNonceText } from '../crypto/random.ts';

/**
 * Writes a file into a directory that others read. The file is either complete and survives a power cut, or it does not exist. An existing
 * file is never replaced. Several processes may write the same file. A missing directory is created.
 * @returns whether the file now has this text
 */
export const putFile = async (directory: string, name: string, text: string): Promise<boolean> => {
  await mkdir(directory, { recursive: true });
  const unfinished = join(directory, `.${name}.${randomNonceText()}`);
  try {
    await writeFile(unfinished, text, { flag: 'wx', mode: 0o644, flush: true });
    // Unlike rename(2), link(2) does not replace an existing file.
    await link(unfinished, join(directory, name)).catch(unlessThere);
  } finally {
    await rm(unfinished, { force: true });
  }
  await syncDirectory(directory);
  return (await readFile(join(directory, name), 'utf8')) === text;
};

const unlessThere = (thrown: NodeJS.ErrnoException): void => {
  if (thrown.code !== 'EEXIST') throw thrown;
};

/** Makes the name durable (fsync(2): "an explicit fsync() on a file descriptor for the directory is also needed"). */
const syncDirectory = async (directory: string): Promise<void> => {
  await using opened = await open(directory, 'r');
  await opened.sync();
};

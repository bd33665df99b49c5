import { readdir, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { withinMs } from '../clock/within.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;
/** A network file system may hang. */
const TIMEOUT_MS = 3_000;

export interface DiskSpace {
  readonly freeBytes: number;
  readonly totalBytes: number;
}

/** @returns null if it is not known: some file systems report no size */
export const spaceAt = async (directory: string): Promise<DiskSpace | null> => {
  const disk = await withinMs(TIMEOUT_MS, statfs(directory)).catch(() => null);
  if (!disk || disk.blocks === 0) return null;
  const freeBlocks = process.getuid?.() === 0 ? disk.bfree : disk.bavail;
  return { freeBytes: freeBlocks * disk.bsize, totalBytes: disk.blocks * disk.bsize };
};

export const isFull = ({ freeBytes }: DiskSpace): boolean => freeBytes < MIB;

/** What a backup must leave free. */
export const reserveOf = ({ totalBytes }: DiskSpace): number => Math.min(totalBytes / 20, GIB);

/** Of the files directly in a directory. */
export const bytesIn = async (directory: string): Promise<number> => {
  const names = await readdir(directory).catch(() => []);
  const files = await Promise.all(names.map((name) => stat(join(directory, name)).catch(() => null)));
  return files.reduce((sum, file) => sum + (file?.isFile() ? file.size : 0), 0);
};

export const formatBytes = (bytes: number): string =>
  bytes < GIB ? `${Math.round(bytes / MIB)} MiB` : `${(bytes / GIB).toFixed(1)} GiB`;

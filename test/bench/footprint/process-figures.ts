import { readdirSync, readFileSync } from 'node:fs';

const figureOf = (pid: number, file: string, name: string): number =>
  Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(readFileSync(`/proc/${pid}/${file}`, 'utf8'))?.[1]);

/** What the process has sent towards the disk, in whole pages. The file system's own journal is not included. */
export const writtenBytesOf = (pid: number): number => figureOf(pid, 'io', 'write_bytes');

/** What this process has passed to `write` and its relatives. */
export const ownOutputBytes = (): number => figureOf(process.pid, 'io', 'wchar');

export const memoryBytesOf = (pid: number): number => figureOf(pid, 'status', 'VmRSS') * 1024;

export const openFilesOf = (pid: number): number => readdirSync(`/proc/${pid}/fd`).length;

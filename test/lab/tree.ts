import { createHash } from 'node:crypto';
import { join } from 'node:path';

import { command } from './command.ts';
import { layerDirectories } from './layers.ts';
import type { LabPaths } from './paths.ts';
import { SCRIPTS } from './paths.ts';
import type { Layer } from './plan.ts';
import { PVE_DATABASE, pveTreeLines } from './pve-database.ts';

/**
 * A host's file tree: what the host has at each path where it differs from the layers it was made of.
 * Two trees of one host are equal exactly when the host sees the same files (type, mode, owner, content; no times),
 * apart from the volatile places named in host/tree.py: logs, caches, /run, systemd's own state, corosync's ring counters.
 */
export interface FileTree {
  /** SHA-256 over all entries, in hex. */
  digest: string;
  /** Path → what is there, such as `file 644 0:0 <sha256>` or `absent`. */
  entries: Record<string, string>;
}

export const DEFAULT_TREE_PATHS = ['/etc', '/usr', '/var/lib', '/root', '/home', '/opt', '/srv'];

/** Reads the tree of a host, with or without power. */
export async function readTree(
  paths: LabPaths,
  host: string,
  layers: readonly Layer[],
  below: readonly string[],
): Promise<FileTree> {
  const directory = paths.host(host);
  const lines = await differences(join(directory, 'upper'), layerDirectories(paths, layers).join(':'), below);
  if (below.includes('/etc')) lines.push(...(await pveTreeLines(join(directory, 'upper', PVE_DATABASE))));
  const entries = Object.fromEntries(lines.map((line) => line.split('\t') as [string, string]));
  return { digest: createHash('sha256').update(lines.join('\n')).digest('hex'), entries };
}

async function differences(upper: string, lower: string, below: readonly string[]): Promise<string[]> {
  const script = join(SCRIPTS, 'tree.py');
  const { stdout } = await command(['/usr/bin/python3', '-I', script, upper, lower, ...below]);
  return stdout.split('\n').filter(Boolean);
}

/** The paths at which two trees of one host differ, one line each: `<path>: <before> → <after>`. */
export function treeDiff(before: FileTree, after: FileTree): string[] {
  const paths = [...new Set([...Object.keys(before.entries), ...Object.keys(after.entries)])].sort();
  const asMade = 'as it was made';
  return paths
    .filter((path) => before.entries[path] !== after.entries[path])
    .map((path) => `${path}: ${before.entries[path] ?? asMade} → ${after.entries[path] ?? asMade}`);
}

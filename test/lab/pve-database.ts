import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';

/** Where a Proxmox-shaped node keeps its copy of /etc/pve, in the format of host/pve/database.py. */
export const PVE_DATABASE = 'var/lib/pve-cluster/config.db';

/** By path below /etc/pve: the text of a file, or null for a directory. */
export type PveFiles = Readonly<Record<string, string | null>>;

interface Entry {
  /** In base64; null for a directory. */
  readonly data: string | null;
}

/** The HA managers write these as they work. */
const VOLATILE = /^(ha\/manager_status|nodes\/[^/]+\/lrm_status|priv\/lock\/ha_agent_)/;

/** A database with these files. Its version is above that of a node that joins without one. */
export function pveDatabase(files: PveFiles): string {
  const mtime = Math.floor(Date.now() / 1000);
  const entries = Object.entries(files).map(([path, text]) => [
    path,
    { data: text === null ? null : Buffer.from(text).toString('base64'), mtime, writer: 1 },
  ]);
  return JSON.stringify({ version: entries.length, mtime, entries: Object.fromEntries(entries) });
}

/** The entries of a database as lines of a file tree; none if there is no database. */
export async function pveTreeLines(file: string): Promise<string[]> {
  const text = await readFile(file, 'utf8').catch(() => '{"entries":{}}');
  const { entries } = JSON.parse(text) as { entries: Record<string, Entry> };
  return Object.entries(entries)
    .filter(([path]) => !VOLATILE.test(path))
    .map(([path, entry]) => `/etc/pve/${path}\t${describe(entry)}`)
    .sort();
}

function describe({ data }: Entry): string {
  return data === null ? 'dir' : `file ${createHash('sha256').update(data, 'base64').digest('hex')}`;
}

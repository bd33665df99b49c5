import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import type { LabHost } from '../../lab/host.ts';

const ABOUT_GUESTS = /^\/etc\/pve\/(nodes\/.+\/\d+\.conf|storage\.cfg|replication\.cfg|ha\/|mapping\/|priv\/storage\/)/;

/** A digest of each file that concerns guests, storage or HA. A guest's file has the same key on every node, because HA moves it. */
export async function guestFilesOn(node: LabHost): Promise<Record<string, string>> {
  const files = Object.entries((await node.tree(['/etc'])).entries).filter(([path]) => ABOUT_GUESTS.test(path));
  return Object.fromEntries(files.map(([path, digest]) => [path.replace(/nodes\/[^/]+/, 'nodes/*'), digest]));
}

/** All that the script prints, before the service has parsed any of it. */
export async function scriptOutputOn(node: LabHost): Promise<string> {
  const { stdout, stderr } = await node.run(['sh', '-s', '--', 'nonce'], { input: SCRIPTS.lookGuests.text });
  return stdout + stderr;
}

/** The bytes of all files, also of the database's log and of its free pages. */
export async function contentOf(directory: string): Promise<string> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return (await Promise.all(files.map((file) => readFile(file, 'latin1')))).join('\n');
}

import { existsSync } from 'node:fs';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { command } from './command.ts';
import type { LabPaths } from './paths.ts';
import { SCRIPTS } from './paths.ts';
import type { Layer } from './plan.ts';
import { makeRoot, rootOf } from './releases.ts';

/** Directories of Debian's root (Filesystem Hierarchy Standard 3.0) that hosts take from the machine. */
const KEPT = new Set(
  ['bin', 'boot', 'dev', 'etc', 'lib', 'lib32', 'lib64', 'libx32', 'media', 'mnt'].concat([
    'proc',
    'run',
    'sbin',
    'sys',
    'tmp',
    'usr',
    'var',
  ]),
);
/** Accumulated on the machine, of no use to a host, and too large to delete file by file. `root`'s .bashrc alone cost 0.3 s a call. */
const HIDDEN = ['/usr/local', '/var/lib/apt/lists', '/var/cache/apt', '/var/cache/man', '/var/log', '/var/tmp'];

/** The script that makes a layer, if it is not named after it. */
const SCRIPT_OF: Record<string, string> = { 'bare-pve': 'pve' };

/** The read-only directories a host's file system is stacked from, topmost first, as overlayfs wants them. */
export function layerDirectories(paths: LabPaths, layers: readonly Layer[]): string[] {
  return [...layers.map((layer) => join(paths.layer(layer), 'upper')), rootOf(layers[0]?.release ?? null)];
}

/**
 * Makes those layers that are not there yet, lowest first.
 * @param layers topmost first
 */
export async function makeLayers(paths: LabPaths, layers: readonly Layer[]): Promise<void> {
  for (const [depth, layer] of [...layers.entries()].reverse()) {
    if (!existsSync(join(paths.layer(layer), 'made'))) await makeLayer(paths, layers.slice(depth));
  }
}

/** @param layers the one to be made, and those below it */
async function makeLayer(paths: LabPaths, [layer, ...below]: readonly Layer[]): Promise<void> {
  if (layer === undefined) return;
  const { name, release } = layer;
  if (release !== null) await makeRoot(release);
  const directory = paths.layer(layer);
  await mkdir(directory, { recursive: true });
  const lower = below.length > 0 ? layerDirectories(paths, below) : [rootOf(release)];
  const script = join(SCRIPTS, 'layers', `${SCRIPT_OF[name] ?? name}.sh`);
  // A root file system that was made for labs has nothing to hide.
  const hidden = below.length === 0 && release === null ? await hiddenDirectories() : [];
  const build = ['sh', join(SCRIPTS, 'layer.sh'), directory, lower.join(':'), script, ...hidden];
  // A pid namespace of its own: a package that is removed has its daemons killed by the path of their program
  // (start-stop-daemon --exec), and those of running hosts look the same.
  await command(['unshare', '--mount', '--pid', '--fork', '--kill-child', '--', ...build]);
  await writeFile(join(directory, 'made'), '');
}

/** Everything that belongs to the machine and not to Debian: homes, projects, whatever was put into the root directory. */
async function hiddenDirectories(): Promise<string[]> {
  const entries = await readdir('/', { withFileTypes: true });
  const foreign = entries.filter((entry) => !KEPT.has(entry.name)).map((entry) => `/${entry.name}`);
  return [...foreign, ...HIDDEN];
}

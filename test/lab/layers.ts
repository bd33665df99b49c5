import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { command } from './command.ts';
import type { LabPaths } from './paths.ts';
import { SCRIPTS } from './paths.ts';
import type { Layer } from './plan.ts';
import { DEFAULT_RELEASE } from './plan.ts';
import type { Progress } from './progress.ts';
import { useRoot } from './roots.ts';

/** Installing Pacemaker takes about a minute on a busy machine. */
const LAYER_MS = 10 * 60_000;

/** The script that makes a layer, if it is not named after it. */
const SCRIPT_OF: Record<string, string> = { 'bare-pve': 'pve' };

/** The read-only directories a host's file system is stacked from, topmost first, as overlayfs wants them. */
export function layerDirectories(paths: LabPaths, layers: readonly Layer[]): string[] {
  const root = paths.root(layers[0]?.release ?? DEFAULT_RELEASE);
  return [...layers.map((layer) => join(paths.layer(layer), 'upper')), root];
}

/**
 * Makes the root tree and those layers that are not there yet, lowest first.
 * @param layers topmost first
 */
export async function makeLayers(paths: LabPaths, layers: readonly Layer[], say: Progress): Promise<void> {
  for (const [depth, layer] of [...layers.entries()].reverse()) {
    await useRoot(paths, layer.release, say);
    if (!existsSync(join(paths.layer(layer), 'made'))) await makeLayer(paths, layers.slice(depth));
  }
}

/** @param layers the one to be made, and those below it */
async function makeLayer(paths: LabPaths, [layer, ...below]: readonly Layer[]): Promise<void> {
  if (layer === undefined) return;
  const { name, release } = layer;
  const directory = paths.layer(layer);
  await mkdir(directory, { recursive: true });
  const lower = below.length > 0 ? layerDirectories(paths, below) : [paths.root(release)];
  const script = join(SCRIPTS, 'layers', `${SCRIPT_OF[name] ?? name}.sh`);
  const build = ['sh', join(SCRIPTS, 'layer.sh'), directory, lower.join(':'), script];
  // A pid namespace of its own: a package that is removed has its daemons killed by the path of their program
  // (start-stop-daemon --exec), and those of running hosts look the same.
  await command(['unshare', '--mount', '--pid', '--fork', '--kill-child', '--', ...build], { timeoutMs: LAYER_MS });
  await writeFile(join(directory, 'made'), '');
}

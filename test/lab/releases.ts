import { join } from 'node:path';

import { command } from './command.ts';
import { ROOTS_DIRECTORY, SCRIPTS } from './paths.ts';
import type { Release } from './plan.ts';

/** It takes about a minute; a second caller waits for the first. */
const MAX_MS = 15 * 60_000;

/** The root file system that hosts of a release are stacked on; null stands for the machine's own. */
export const rootOf = (release: Release | null): string => (release === null ? '/' : join(ROOTS_DIRECTORY, release));

/** Builds the root file system of a release from Debian's packages, if this machine does not have it yet. */
export async function makeRoot(release: Release): Promise<void> {
  await command(['sh', join(SCRIPTS, 'root.sh'), release, rootOf(release)], { timeoutMs: MAX_MS });
}

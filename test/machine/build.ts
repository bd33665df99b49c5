import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { runInPlace } from '../lab/passthrough.ts';

/** The project's own directory. */
export const PROJECT = join(import.meta.dirname, '../..');

/** For `NODE_COMPILE_CACHE`. Tests start the service dozens of times, and the cache saves a quarter of each start. */
export const COMPILE_CACHE = join(PROJECT, 'node_modules/.cache/compiled');

/**
 * Builds the service if its sources have changed.
 * @returns the exit code of the build, 0 if none was needed
 */
export const buildWhenStale = (): Promise<number> | number => {
  if (!isStale(PROJECT)) return 0;
  return runInPlace(['npm', '--prefix', PROJECT, 'run', '--silent', 'build']);
};

/** Whether anything that the service is built from was changed, added or removed since its last build. */
export const isStale = (project: string): boolean =>
  spawnSync('/bin/sh', [join(PROJECT, 'scripts/is-built.sh')], { cwd: project }).status !== 0;

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PROJECT } from '../machine/build.ts';
import { OUTSIDE_NPM } from './package.ts';

/**
 * Runs a shell script that fills the directory `$1`, unless that has been done for this version. Suites that run side by side wait for
 * each other.
 * @returns the directory
 */
export const builtOnce = async (name: string, version: string, script: string): Promise<string> => {
  const all = join(PROJECT, 'node_modules/.cache', name);
  const directory = join(all, version);
  if (existsSync(directory)) return directory;
  mkdirSync(all, { recursive: true });
  const build = `[ ! -e "$2" ] || exit 0; rm -rf "\${1%/*}"/*; mkdir "$1"; (${script}); mv "$1" "$2"`;
  const args = [all, 'sh', '-ec', build, 'sh', `${directory}.new`, directory];
  await promisify(execFile)('flock', args, { cwd: PROJECT, env: OUTSIDE_NPM });
  return directory;
};

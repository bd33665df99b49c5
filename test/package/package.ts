import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { PROJECT } from '../machine/build.ts';

/** Packs the project as it was last built. @returns the path of the tarball */
export const pack = (directory: string): string => {
  const args = ['pack', '--ignore-scripts', '--silent', '--pack-destination', directory];
  return join(directory, execFileSync('npm', args, { cwd: PROJECT, encoding: 'utf8' }).trim());
};

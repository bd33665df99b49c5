import { globSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../machine/build.ts';
import { builtOnce } from './built-once.ts';

/** Builds the Debian package of the present build with the README's command, under a strict umask. @returns the file */
export const debianPackage = async (): Promise<string> => {
  const inputs = ['dist/.built', ...globSync('debian-package/**', { cwd: PROJECT })];
  const changedAt = Math.max(...inputs.map((path) => Math.round(statSync(join(PROJECT, path)).mtimeMs)));
  // The default level takes two minutes of processor time, and only makes the file smaller.
  const build = 'umask 077; DPKG_DEB_COMPRESSOR_LEVEL=1 npm run --silent deb -- "$1"';
  const directory = await builtOnce('debian-package', String(changedAt), build);
  return join(directory, readdirSync(directory)[0] ?? '');
};

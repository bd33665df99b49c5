import { dirname, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { isStale, PROJECT } from '../machine/build.ts';
import { builtFileOf } from './built-files.ts';

/** For `server.deps.external`: Node loads these files itself. */
export const BUILT_FILES = /\/compiled\/(src|migrations)\//;

/**
 * Lets tests import the service from `compiled` if the build is up to date. Otherwise Vitest would compile every file again in every run,
 * and its calls between modules are slower than Node's.
 */
export const fromBuild = (): Plugin[] => {
  if (isStale(PROJECT)) return [];
  const resolveId = (source: string, importer?: string): string | null =>
    importer !== undefined && source.startsWith('.') ? builtFileOf(resolve(dirname(importer), source)) : null;
  return [{ name: 'from-build', enforce: 'pre', resolveId }];
};

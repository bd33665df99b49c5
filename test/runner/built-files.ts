import { existsSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { PROJECT } from '../machine/build.ts';

/** The file in `compiled` that a source file of the service has become. */
export const builtFileOf = (source: string): string | null => {
  const path = relative(PROJECT, source);
  const built = join(PROJECT, 'compiled', path.replace(/\.ts$/, '.js'));
  return /^(src|migrations)\/.*\.ts$/.test(path) && existsSync(source) && existsSync(built) ? built : null;
};

/** For a program that starts the service in its own process without Vitest, because Node cannot run decorators. */
export const importFromBuild = (): void => {
  registerHooks({
    resolve: (specifier, context, next) => {
      const found = next(specifier, context);
      const built = found.url.startsWith('file:') ? builtFileOf(fileURLToPath(found.url)) : null;
      return built ? next(pathToFileURL(built).href, context) : found;
    },
  });
};

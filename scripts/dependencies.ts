import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** Where Node finds a package when this directory asks for it. */
const findPackage = (root: string, name: string, directory: string): string | null => {
  const path = join(directory, 'node_modules', name);
  if (existsSync(join(root, path))) return path;
  return directory === '.' ? null : findPackage(root, name, dirname(directory));
};

/** The installed ones only: the build removes a few that nothing loads. */
const dependenciesOf = (root: string, directory: string): string[] => {
  const manifest = JSON.parse(readFileSync(join(root, directory, 'package.json'), 'utf8')) as Manifest;
  const names = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies });
  return names.flatMap((name) => findPackage(root, name, directory) ?? []);
};

/** The directories of the packages that the service is shipped with, relative to the root of a clone or a package. */
export const shippedPackages = (root: string): string[] => {
  const found = new Set(dependenciesOf(root, '.'));
  // The loop also visits what it adds.
  for (const directory of found) for (const dependency of dependenciesOf(root, directory)) found.add(dependency);
  return [...found];
};

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface CondaPackage {
  readonly name: string;
  readonly version: string;
  readonly build: string;
  readonly subdir: string;
  readonly license: string;
  readonly url: string;
  readonly files: readonly string[];
  readonly extracted_package_dir: string;
}

/** conda-forge's Node, and those of its libraries that a release has. None if Node is from nodejs.org, which has its libraries inside. */
export const bundledCondaPackages = (release: string, node: string): CondaPackage[] =>
  globSync(join(node, 'conda-meta/*.json'))
    .toSorted()
    .map((path) => JSON.parse(readFileSync(path, 'utf8')) as CondaPackage)
    .filter(({ files }) => files.some((file) => existsSync(join(release, 'node_modules/.node', file))));

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { builtOnce } from './built-once.ts';

/** `after-1.1.0` was published without a version of its own, and calls itself 1.1.0. */
export const COMMITS = {
  '1.0.0': '607f04f0',
  '1.1.0': '5db87614',
  'after-1.1.0': '22b5fcb4',
  '1.2.0': 'f0b7ad28',
} as const;
export type ReleasedVersion = keyof typeof COMMITS;
export type PackagedVersion = Exclude<ReleasedVersion, '1.0.0'>;

const inCloneOf = (commit: string, command: string): string => `
  clone=$(mktemp -d)
  trap 'rm -rf "$clone"' EXIT
  git archive ${commit} | tar -x -C "$clone"
  cd "$clone"
  npm ci --prefer-offline --no-audit --no-fund --loglevel=error
  ${command}`;

const COPY_RELEASE = 'sh scripts/node.sh dist/scripts/copy-release.js --with-node . "$1"';
const BUILD_PACKAGE = 'npm run --silent deb -- "$(dpkg --print-architecture)" "$1"';

/** Builds a released version from its commit. @returns the directory, which has its own Node and installer */
export const releasedTree = (version: ReleasedVersion): Promise<string> =>
  builtOnce(`released-${version}`, COMMITS[version], inCloneOf(COMMITS[version], COPY_RELEASE));

/** Builds the Debian package of a released version from its commit. @returns the file */
export const releasedPackage = async (version: PackagedVersion): Promise<string> => {
  const commit = COMMITS[version];
  const directory = await builtOnce(`released-package-${version}`, commit, inCloneOf(commit, BUILD_PACKAGE));
  return globSync(join(directory, '*.deb'))[0] ?? '';
};

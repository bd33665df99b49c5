import { builtOnce } from './built-once.ts';

const COMMITS = { '1.0.0': '607f04f0', '1.1.0': '5db87614' } as const;
export type ReleasedVersion = keyof typeof COMMITS;

const buildOf = (commit: string): string => `
  clone=$(mktemp -d)
  trap 'rm -rf "$clone"' EXIT
  git archive ${commit} | tar -x -C "$clone"
  cd "$clone"
  npm ci --prefer-offline --no-audit --no-fund --loglevel=error
  sh scripts/node.sh dist/scripts/copy-release.js --with-node . "$1"`;

/** Builds a released version from its commit. @returns the directory, which has its own Node and installer */
export const releasedTree = (version: ReleasedVersion): Promise<string> =>
  builtOnce(`released-${version}`, COMMITS[version], buildOf(COMMITS[version]));

import { builtOnce } from './built-once.ts';

const VERSION_1_0_0 = '607f04f0';

const BUILD = `
  clone=$(mktemp -d)
  trap 'rm -rf "$clone"' EXIT
  git archive ${VERSION_1_0_0} | tar -x -C "$clone"
  cd "$clone"
  npm ci --prefer-offline --no-audit --no-fund --loglevel=error
  sh scripts/node.sh dist/scripts/copy-release.js --with-node . "$1"`;

/** Builds version 1.0.0 from its commit. @returns the directory, which has its own Node and installer */
export const releasedTree = (): Promise<string> => builtOnce('released', VERSION_1_0_0, BUILD);

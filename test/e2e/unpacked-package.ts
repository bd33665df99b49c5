import { execFileSync } from 'node:child_process';
import { cpSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import { pack } from '../package/package.ts';

export const PACKAGE = '/run/umpire-lab/package';
export const INSTALL = `${PACKAGE}/node_modules/.bin/node ${PACKAGE}/dist/umpire.cjs install`;

/** Puts the package on a host, as a download would. */
export const unpackPackage = async (host: LabHost): Promise<void> => {
  execFileSync('tar', ['-xzf', pack(host.shared), '-C', host.shared]);
  // The host has no network, so it gets the Node that it would otherwise download.
  const node = realpathSync(process.execPath);
  const modules = join(host.shared, 'package/node_modules');
  cpSync(node, join(modules, '.node/bin/node'));
  if (node.includes('/.node/'))
    cpSync(join(dirname(node), '../lib'), join(modules, '.node/lib'), { recursive: true, verbatimSymlinks: true });
  await host.run(`mkdir -p ${PACKAGE}/node_modules/.bin; ln -s ../.node/bin/node ${PACKAGE}/node_modules/.bin/node`);
};

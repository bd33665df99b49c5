import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import { PROJECT } from '../machine/build.ts';
import { debianPackage } from '../package/debian-package.ts';
import { copyRelease } from '../package/package.ts';

export const PACKAGE = '/run/umpire-lab/package';
export const INSTALL = `${PACKAGE}/node_modules/.bin/node ${PACKAGE}/dist/umpire.cjs install`;

/** Puts the package on a host. The host has no network, so it also gets the Node that it would otherwise download. */
export const unpackPackage = (host: LabHost): Promise<void> => copyRelease(PROJECT, join(host.shared, 'package'));

/** The suite's world must prepare `debianPackage`. @returns its path on the host */
export const copyDebianPackageTo = async (host: LabHost): Promise<string> => {
  copyFileSync(await debianPackage(), join(host.shared, 'umpire.deb'));
  return '/run/umpire-lab/umpire.deb';
};

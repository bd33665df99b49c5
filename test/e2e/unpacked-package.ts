import { copyFileSync, cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import { PROJECT } from '../machine/build.ts';
import { debianPackage } from '../package/debian-package.ts';
import { copyRelease } from '../package/package.ts';
import { releasedTree, type ReleasedVersion } from '../package/released-tree.ts';

export const PACKAGE = '/run/umpire-lab/package';
export const INSTALL = `${PACKAGE}/node ${PACKAGE}/dist/umpire.cjs install`;

/** Every host of the lab has a login account named `umpire`, which the installer refuses. */
export const deleteLoginAccount = async (host: LabHost): Promise<void> => {
  await host.run('[ ! -e /etc/sudoers.d/umpire ] || { userdel umpire && rm /etc/sudoers.d/umpire; }');
};

/** Makes a host ready for `INSTALL`. It has no Node, so the package brings one. */
export const unpackPackage = async (host: LabHost): Promise<void> => {
  await deleteLoginAccount(host);
  await copyRelease(PROJECT, join(host.shared, 'package'));
};

/** Makes `INSTALL` install an earlier release. The suite's world must prepare its `releasedTree`. */
export const copyReleasedTreeTo = async (host: LabHost, version: ReleasedVersion): Promise<void> => {
  const target = join(host.shared, 'package');
  rmSync(target, { recursive: true, force: true });
  cpSync(await releasedTree(version), target, { recursive: true, verbatimSymlinks: true });
};

/** The suite's world must prepare `debianPackage`. @returns its path on the host */
export const copyDebianPackageTo = async (host: LabHost, file = debianPackage()): Promise<string> => {
  copyFileSync(await file, join(host.shared, 'umpire.deb'));
  return '/run/umpire-lab/umpire.deb';
};

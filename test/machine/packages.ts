import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labObstacle, machineObstacle, missingLabPackages } from '../lab/machine.ts';
import { runInPlace } from '../lab/passthrough.ts';
import { DEFAULT_RELEASE } from '../lab/plan.ts';
import { spokenProgress, type Progress } from '../lab/progress.ts';
import { buildRoot, rootOf } from '../lab/roots.ts';
import { isInstalled, isRoot, missingTools } from './tools.ts';

const INSTALL = join(import.meta.dirname, 'install.sh');

const canInstall = (): boolean => {
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  return isRoot && /^ID=debian$/m.test(release);
};

const missingPackages = (): string[] => missingTools().flatMap(({ packages }) => packages);

/** Which tools are missing and how to get them, or null. */
export const toolsObstacle = (): string | null => {
  const programs = missingTools().flatMap((tool) => tool.programs.filter((program) => !isInstalled(program)));
  if (programs.length === 0) return null;
  return `These programs are missing: ${programs.join(', ')}. As root on Debian, "npm run test:tools" installs them.`;
};

/**
 * Installs the missing tools, as root on Debian.
 * @returns which are still missing and how to get them, or null
 */
export const installTools = async (): Promise<string | null> => {
  if (missingPackages().length > 0 && canInstall()) await runInPlace(['sh', INSTALL, ...missingPackages()]);
  return toolsObstacle();
};

/**
 * Installs the tools that a lab needs on the machine, and builds the root tree of the default release.
 * @returns why this machine still cannot run a lab, or null
 */
export const installLab = async (say: Progress = spokenProgress()): Promise<string | null> => {
  const missing = missingLabPackages();
  if (missing.length > 0 && machineObstacle() === null) await runInPlace(['sh', INSTALL, ...missing]);
  const obstacle = labObstacle();
  if (obstacle !== null) return obstacle;
  try {
    await buildRoot(DEFAULT_RELEASE, say);
  } catch (failure) {
    return failure instanceof Error ? failure.message : String(failure);
  }
  say(`the hosts boot from ${rootOf(DEFAULT_RELEASE)}; "npm run lab -- uninstall" removes it`);
  return null;
};

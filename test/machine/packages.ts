import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labObstacle, machineObstacle } from '../lab/machine.ts';
import { runInPlace } from '../lab/passthrough.ts';
import { LABS_DIRECTORY, PACKAGE_CACHE } from '../lab/paths.ts';
import { isInstalled, isRoot, missingTools } from './tools.ts';

const INSTALL = join(import.meta.dirname, 'install.sh');
const LAB = join(import.meta.dirname, '../lab/cli.ts');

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
 * Installs what the lab needs.
 * @returns why this machine still cannot run a lab, in one sentence, or null
 */
export const installLab = async (): Promise<string | null> => {
  const obstacle = machineObstacle();
  if (obstacle !== null) return obstacle;
  const complete = labObstacle() === null && existsSync(join(PACKAGE_CACHE, 'complete'));
  // Running hosts share the machine's files, so nothing may be installed under them.
  if (complete && labsThatAreUp().length > 0) return null;
  if ((await runInPlace([process.execPath, LAB, 'install'])) === 0) return labObstacle();
  return labObstacle() ?? "The lab's packages could not be installed.";
};

/** The names of all labs on this machine, complete or not. */
export const labsThatAreUp = (): string[] => {
  if (!existsSync(LABS_DIRECTORY)) return [];
  const entries = readdirSync(LABS_DIRECTORY, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
};

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labObstacle, machineObstacle } from '../lab/machine.ts';
import { runInPlace } from '../lab/passthrough.ts';
import { LABS_DIRECTORY, PACKAGE_CACHE } from '../lab/paths.ts';

/** The servers and tools that the suites run. The lab installs its own packages. */
export const SUITE_PACKAGES = [
  ...['libnss3-tools', 'openssh-server', 'pgbouncer', 'postgresql', 'redis-server', 'shellcheck'],
  // A PKCS#11 token in software, and its client.
  ...['opensc', 'softhsm2'],
  // For opening reports: a spreadsheet program and PDF tools.
  ...['gnumeric', 'poppler-utils'],
  // The shells for which the command has completion, and `script`, which gives it a terminal.
  ...['bsdutils', 'fish', 'zsh'],
  // Further login shells of hosts.
  ...['csh', 'tcsh'],
  // For the dashboard.
  'chromium',
  // Its promtool checks the alert rules.
  'prometheus',
  // A real receiver of alerts and of the heartbeat.
  'prometheus-alertmanager',
] as const;

const INSTALL = join(import.meta.dirname, 'install.sh');
const LAB = join(import.meta.dirname, '../lab/cli.ts');

/** Why packages cannot be installed here, in one sentence; null if they can. */
export const packagesObstacle = (): string | null => {
  if (process.getuid?.() !== 0) return 'Packages are installed by root only.';
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  return /^ID=debian$/m.test(release) ? null : 'Packages are installed on Debian only.';
};

/** The packages that are not fully installed; all of them if there is no dpkg. */
export const missingPackages = (packages: readonly string[]): string[] =>
  packages.filter((name) => {
    const { stdout } = spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Abbrev}', name], {
      encoding: 'utf8',
    });
    return !(stdout ?? '').startsWith('ii');
  });

/**
 * Installs the missing packages. Prints nothing if there are none.
 * @returns why some are still missing, in one sentence, or null
 */
export const installMissing = async (packages: readonly string[] = SUITE_PACKAGES): Promise<string | null> => {
  const missing = missingPackages(packages);
  if (missing.length === 0) return null;
  const obstacle = packagesObstacle();
  if (obstacle === null && (await runInPlace(['sh', INSTALL, ...missing])) === 0) return null;
  return `Debian's ${missing.join(', ')} could not be installed. ${obstacle ?? ''}`.trimEnd();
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

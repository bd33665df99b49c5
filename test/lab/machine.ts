import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { command, CommandFailed } from './command.ts';
import type { LabPaths } from './paths.ts';
import { SCRIPTS } from './paths.ts';

/** What a lab runs on the machine itself, with the Debian package of each. Everything else is in the hosts' root trees. */
const PROGRAMS = {
  debootstrap: 'debootstrap',
  ip: 'iproute2',
  mount: 'mount',
  nft: 'nftables',
  python3: 'python3',
  ssh: 'openssh-client',
  sysctl: 'procps',
  unshare: 'util-linux',
};

/** The packages that a lab needs on this machine, and that it lacks. */
export function missingLabPackages(): string[] {
  return Object.entries(PROGRAMS).flatMap(([program, name]) => (isInstalled(program) ? [] : [name]));
}

/**
 * Why this machine cannot run a lab, in one sentence; null if it can.
 * Requires root, Debian, the kernel's overlay, cgroup2 and namespaces, and the tools that `install` installs.
 */
export function labObstacle(): string | null {
  const missing = missingLabPackages().join(', ');
  return machineObstacle() ?? (missing === '' ? null : `The lab needs ${missing}: run "npm run lab -- install" first.`);
}

/** The same, ignoring packages: an obstacle that no package can fix. */
export function machineObstacle(): string | null {
  if (process.getuid?.() !== 0) return 'The lab needs root: it creates namespaces and mounts.';
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  if (!/^ID=debian$/m.test(release)) return 'The lab needs Debian: it uses apt and debootstrap.';
  if (!mayAdminister()) return 'The lab needs more rights than root has in an ordinary container.';
  const missing = missingKernelFeature();
  return missing === null ? null : `The lab needs a kernel with ${missing}.`;
}

function mayAdminister(): boolean {
  const [CAP_NET_ADMIN, CAP_SYS_ADMIN] = [12n, 21n];
  const effective = BigInt(`0x${/^CapEff:\s+(\w+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? 0}`);
  return [CAP_NET_ADMIN, CAP_SYS_ADMIN].every((bit) => (effective >> bit) & 1n);
}

function missingKernelFeature(): string | null {
  const absent = ['overlay', 'cgroup2', 'tmpfs', 'mqueue', 'fuse'].find((name) => !hasFileSystem(name));
  if (absent !== undefined) return absent;
  const namespaces = ['net', 'mnt', 'uts', 'ipc', 'pid', 'cgroup'];
  const closed = namespaces.find((name) => !existsSync(`/proc/self/ns/${name}`));
  return closed === undefined ? null : `${closed} namespaces`;
}

function hasFileSystem(name: string): boolean {
  const known = (): boolean => readFileSync('/proc/filesystems', 'utf8').split(/\s+/).includes(name);
  if (known()) return true;
  spawnSync('modprobe', ['-q', name]); // Debian's kernel has overlay as a module that nothing may have asked for yet
  return known();
}

function isInstalled(program: string): boolean {
  return ['/usr/sbin', '/usr/bin', '/sbin', '/bin'].some((directory) => existsSync(join(directory, program)));
}

export function nameTaken({ lab }: LabPaths): string {
  return `A lab named ${lab} already exists: use it, or take it "down" first.`;
}

/**
 * Makes the lab's run directory, and what the machine needs while any lab is up (see host/footprint.sh).
 * @throws Error if a lab of this name already exists
 */
export async function claimMachine(paths: LabPaths): Promise<void> {
  try {
    await command(['sh', join(SCRIPTS, 'footprint.sh'), 'claim', paths.lab]);
  } catch (failure) {
    if (!(failure instanceof CommandFailed) || failure.output.exitCode !== 3) throw failure;
    throw new Error(nameTaken(paths), { cause: failure });
  }
}

/** Removes the lab's empty run directory and, after the last lab, puts the machine back as it was found. */
export async function releaseMachine(paths: LabPaths): Promise<void> {
  await command(['sh', join(SCRIPTS, 'footprint.sh'), 'release', paths.lab]);
}

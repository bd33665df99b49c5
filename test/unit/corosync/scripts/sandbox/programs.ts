import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

const words = (text: string): string[] => text.trim().split(/\s+/);

/** These work only on the files that they are given, so the machine's own are used. */
const REAL = words(`
  awk base64 basename cat certutil chmod cksum cmp comm cp crlutil cut date dd dirname env find flock grep gzip head install ln ls mkdir mkfifo mktemp
  mv od paste perl readlink rm rmdir sed seq sh sha256sum shuf sort stat sync tail timeout touch tr truncate uniq`);

/** See programs.sh. */
const REPLACED = words(`
  apt-cache apt-get chown chrt cibadmin corosync-cfgtool corosync-cmapctl corosync-qdevice-tool corosync-qnetd-tool corosync-quorumtool crm_attribute
  crmadmin curl date dpkg-query getent ha-manager hostname id ip journalctl logger nft nsenter perl sleep ss ssh sshd sudo
  systemctl systemd-run uname`);

/** All the programs that a script in a sandbox can find. */
export interface Programs {
  /** A copy of programs.sh, which any user can run. */
  readonly standIn: string;
  /** A directory with links to the machine's programs. */
  readonly real: string;
  /** A directory with a link for each program, to one or the other. */
  readonly all: string;
}

const locate = (name: string): string | undefined =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((directory) => join(directory, name))
    .find((path) => existsSync(path));

const createPrograms = (without: readonly string[]): Programs => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-programs-'));
  const [standIn, real, all] = [join(directory, 'programs.sh'), join(directory, 'real'), join(directory, 'all')];
  copyFileSync(new URL('./programs.sh', import.meta.url), standIn);
  for (const path of [real, all]) mkdirSync(path);
  for (const path of [directory, standIn, real, all]) chmodSync(path, 0o755);
  for (const name of new Set([...REAL, ...REPLACED].filter((name) => !without.includes(name)))) {
    const path = REAL.includes(name) ? locate(name) : undefined;
    if (path) symlinkSync(path, join(real, name));
    const target = REPLACED.includes(name) ? standIn : path;
    if (target) symlinkSync(target, join(all, name));
  }
  return { standIn, real, all };
};

const created = new Map<string, Programs>();

/** Sandboxes share them. They go with Vitest's scratch directory. */
export const programsWithout = (names: readonly string[]): Programs => {
  const programs = created.get(names.join()) ?? createPrograms(names);
  created.set(names.join(), programs);
  return programs;
};

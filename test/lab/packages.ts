import type { LabHost } from './host.ts';

const UNPACK = `set -e
  files=$(/usr/lib/umpire-lab-package-files "$1")
  for file in $files; do dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink -C /; done`;

/** Unpacks a package of `host/extra-packages` on running hosts, with the dependencies that they lack. No service starts. */
export async function unpackOn(hosts: readonly LabHost[], name: string): Promise<void> {
  for (const host of hosts) await host.run(['sh', '-c', UNPACK, 'sh', name]);
}

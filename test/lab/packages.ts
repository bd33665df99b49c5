import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { command } from './command.ts';
import type { LabHost } from './host.ts';

/** Downloads a Debian package that no layer has, and unpacks it on running hosts. Needs the machine's network. */
export async function unpackOn(hosts: readonly LabHost[], name: string): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'umpire-package-'));
  try {
    await command(['env', '-C', directory, 'apt-get', 'download', '-qq', '-o', 'APT::Sandbox::User=root', name]);
    const [file = ''] = await readdir(directory);
    const input = await readFile(join(directory, file));
    for (const host of hosts)
      await host.run('dpkg-deb --fsys-tarfile - | tar -x --keep-directory-symlink -C /', { input });
  } finally {
    await rm(directory, { recursive: true });
  }
}

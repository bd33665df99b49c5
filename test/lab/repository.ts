import { spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { command } from './command.ts';
import type { Network } from './network.ts';
import type { LabPaths } from './paths.ts';
import { REPOSITORY_ADDRESS } from './plan.ts';
import { until } from './waiting.ts';

/**
 * Starts the HTTP server from which hosts install Debian's packages: the controller's 10.77.0.3, port 80.
 * It runs in a cgroup of the lab, so that `down` can stop it.
 */
export async function startRepository(paths: LabPaths, network: Network): Promise<void> {
  const cgroup = join(paths.cgroup, 'repository');
  await mkdir(cgroup, { recursive: true });
  const server = [
    '/usr/bin/python3',
    '-I',
    '-m',
    'http.server',
    '--bind',
    REPOSITORY_ADDRESS,
    '--directory',
    paths.repository,
    '80',
  ];
  const [program = '', ...args] = network.inController(server);
  const child = spawn(program, args, { detached: true, stdio: 'ignore', cwd: '/' });
  child.unref();
  await writeFile(join(cgroup, 'cgroup.procs'), String(child.pid));
  await until('the package repository answers', async () => {
    const look = network.inController(['bash', '-c', `exec 3<>/dev/tcp/${REPOSITORY_ADDRESS}/80`]);
    return (await command(look, { allowFailure: true })).exitCode === 0;
  });
}

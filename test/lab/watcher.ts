import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { join } from 'node:path';

const DOWN = [process.execPath, join(import.meta.dirname, 'cli.ts'), 'down'];

/**
 * Starts a shell that takes a lab down when this process ends, even by SIGKILL: its standard input ends then.
 * @returns a function that calls this off
 */
export function watchOver(lab: string): () => void {
  const watcher = spawn('sh', ['-c', 'read -r _ || exec "$@"', 'umpire-lab-watcher', ...DOWN], {
    cwd: '/',
    detached: true,
    env: { ...process.env, UMPIRE_LAB: lab },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  watcher.unref();
  (watcher.stdin as Socket).unref();
  return () => void watcher.kill('SIGKILL');
}

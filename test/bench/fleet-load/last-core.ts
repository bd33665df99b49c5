import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * Confines this process, and all that it starts, to one core. The fleet and the browsers stand for other machines, but Linux runs a process
 * on the core of the one that woke it: every answer would take the service off its own core.
 */
export const stayOnLastCore = (): void => {
  const core = /^Cpus_allowed_list:.*?(\d+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
  execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', core, String(process.pid)]);
};

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The cores that this process was allowed to use when it started, such as `0-3,8`. */
const ALLOWED = /^Cpus_allowed_list:\s*(\S+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
const BOUNDS = ALLOWED.split(/[-,]/);

const confine = (pid: number, core = '0'): void =>
  void execFileSync('taskset', ['--all-tasks', '--cpu-list', '--pid', core, String(pid)]);

/**
 * Confines this process, and all that it starts, to one core. The fleet stands for other machines, but Linux runs a process
 * on the core of the one that woke it: every answer would take the service off its own core.
 */
export const stayOnLastCore = (): void => confine(process.pid, BOUNDS.at(-1));

/** Confines another process, with all its threads. */
export const confineToFirstCore = (pid: number): void => confine(pid, BOUNDS[0]);

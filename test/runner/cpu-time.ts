import { existsSync, readFileSync } from 'node:fs';

/** Milliseconds of processor time that this thread has used. Unlike the clock, they do not depend on what else the machine does. */
export const cpuMs = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
};

/** How long a thread was ready to run but had no processor: the second field, in nanoseconds (the kernel's sched-stats.rst). */
const waitedMs = (thread: number | 'thread-self'): number => {
  const path = `/proc/${thread}/schedstat`;
  return existsSync(path) ? Number(readFileSync(path, 'utf8').split(' ')[1]) / 1e6 : 0;
};

/**
 * A clock in milliseconds that stands still while this thread waits for a processor. For upper bounds on deadlines, which must also
 * hold on a busy machine.
 * @param others the ids of other processes that do the work, whose waiting does not count either
 */
export const unhinderedMs = (...others: readonly number[]): number =>
  others.reduce((ms, pid) => ms - waitedMs(pid), performance.now() - waitedMs('thread-self'));

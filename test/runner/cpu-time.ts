import { existsSync, readFileSync } from 'node:fs';

const SCHEDULER = '/proc/thread-self/schedstat';

/** Milliseconds of processor time that this thread has used. Unlike the clock, they do not depend on what else the machine does. */
export const cpuMs = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
};

/**
 * A clock in milliseconds that stands still while this thread is ready to run but has to wait for a processor. For upper bounds on
 * deadlines, which must also hold on a busy machine. The wait is the second field, in nanoseconds (the kernel's sched-stats.rst).
 */
export const unhinderedMs = (): number => {
  const waitedNs = existsSync(SCHEDULER) ? Number(readFileSync(SCHEDULER, 'utf8').split(' ')[1]) : 0;
  return performance.now() - waitedNs / 1e6;
};

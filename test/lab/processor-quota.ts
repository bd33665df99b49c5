import { glob, mkdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { LabHost } from './host.ts';
import type { LabPaths } from './paths.ts';
import { slowedMarkOf } from './processor-wait.ts';
import { until } from './waiting.ts';

const PERIOD_US = 100_000;
/** The process has ended, or is a real-time one, for which a new cgroup of version 1 has no time (sched-rt-group.rst). */
const NOT_MOVABLE = ['ESRCH', 'EINVAL'];

/** The cgroup that limits a host. */
interface Limit {
  readonly directory: string;
  readonly lift: () => Promise<void>;
}

/**
 * Runs `work` while each of these hosts gets at most this share of one core (sched-bwc.rst). Real-time processes, such as the sampler,
 * are not limited. The hosts must not reboot meanwhile.
 * @returns its result, and for each host the number of periods of 100 ms in which it was throttled
 */
export async function withProcessorQuota<Result>(
  paths: LabPaths,
  hosts: readonly LabHost[],
  percent: number,
  work: () => Promise<Result>,
): Promise<{ result: Result; throttled: Record<string, number> }> {
  const quotaUs = (PERIOD_US * percent) / 100;
  const mount = await version1Mount();
  const limits = new Map<string, Limit & { readonly before: number }>();
  try {
    for (const { name } of hosts) {
      await writeFile(slowedMarkOf(paths, name), '');
      const limit = await (mount === null ? limitV2(paths, name, quotaUs) : limitV1(paths, name, quotaUs, mount));
      limits.set(name, { ...limit, before: await throttledPeriods(limit) });
    }
    const result = await work();
    const throttled: Record<string, number> = {};
    for (const [name, limit] of limits) throttled[name] = (await throttledPeriods(limit)) - limit.before;
    return { result, throttled };
  } finally {
    for (const { lift } of limits.values()) await lift();
    for (const { name } of hosts) await rm(slowedMarkOf(paths, name), { force: true });
  }
}

async function limitV2(paths: LabPaths, host: string, quotaUs: number): Promise<Limit> {
  const directory = join(paths.cgroup, host);
  await writeFile(join(paths.cgroup, 'cgroup.subtree_control'), '+cpu').catch((cause: unknown) => {
    throw new Error('a processor quota needs "cpu" in /sys/fs/cgroup/cgroup.subtree_control', { cause });
  });
  await writeFile(join(directory, 'cpu.max'), `${quotaUs} ${PERIOD_US}`);
  return { directory, lift: () => writeFile(join(directory, 'cpu.max'), 'max') };
}

/** The lab's own cgroups cannot have a controller that the machine has mounted as version 1, so the host also joins one there. */
async function limitV1(paths: LabPaths, host: string, quotaUs: number, mount: string): Promise<Limit> {
  const directory = join(mount, `umpire-lab-${paths.lab}-${host}`);
  await mkdir(directory);
  await writeFile(join(directory, 'cpu.cfs_period_us'), String(PERIOD_US));
  await writeFile(join(directory, 'cpu.cfs_quota_us'), String(quotaUs));
  await moveProcesses(join(paths.cgroup, host), directory);
  const isRemoved = async (): Promise<boolean> => {
    await moveProcesses(directory, mount);
    // It is busy if a process has forked meanwhile.
    return rmdir(directory).then(
      () => true,
      () => false,
    );
  };
  return { directory, lift: () => until(`the quota of ${host} is lifted`, isRemoved) };
}

async function moveProcesses(from: string, to: string): Promise<void> {
  for await (const list of glob(join(from, '**/cgroup.procs'))) {
    // The cgroup of a unit goes when the unit ends.
    const pids = (await readFile(list, 'utf8').catch(() => '')).split('\n').filter(Boolean);
    for (const pid of pids)
      await writeFile(join(to, 'cgroup.procs'), pid).catch((failure: NodeJS.ErrnoException) => {
        if (!NOT_MOVABLE.includes(failure.code ?? '')) throw failure;
      });
  }
}

async function version1Mount(): Promise<string | null> {
  const mounts = await readFile('/proc/self/mounts', 'utf8');
  return /^\S+ (\S+) cgroup \S*\bcpu\b/m.exec(mounts)?.[1] ?? null;
}

async function throttledPeriods({ directory }: Limit): Promise<number> {
  return Number(/^nr_throttled (\d+)$/m.exec(await readFile(join(directory, 'cpu.stat'), 'utf8'))?.[1]);
}

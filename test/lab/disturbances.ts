import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { LabHost } from './host.ts';

/* When a test has done something to a node that can cost its cluster the quorum. The product's commands come by SSH, and never count. */

/** Stopping a device or a qnetd is not among them: a whole cluster has quorum without either. */
const DISTURBING: readonly RegExp[] = [
  /(\b(stop|restart|p?kill)|--now)\b[^;&|\n]* (corosync|pacemaker|sbd)(\.service)?(?![\w/.-])/,
  /\bcorosync-(cfgtool -R|cmapctl -s|quorumtool -[ev])|\bpvecm (?!status)|\bumpire-alone\b/,
  // On Proxmox VE, writing this file reloads corosync.
  /(\b(mv|cp|sed)\b|>)[^]*\/etc\/pve\/corosync\.conf/,
  /\bapt-get\b.* install\b[^]*\bcorosync(?![\w-])/,
  /\bnft (?!list|delete)|\bip\b.* (addr|link) (del|flush|set)\b/,
  /\b(poweroff|reboot)(?![\w-])/,
];

const fileOf = (host: LabHost): string => join(host.shared, 'disturbances');

export const isDisturbing = (command: string): boolean => DISTURBING.some((pattern) => pattern.test(command));

/** The lab calls this for its own faults. A test calls it before it disturbs a node in a way that the lab cannot see. */
export const noteDisturbance = (host: LabHost): Promise<void> => appendFile(fileOf(host), `${Date.now()}\n`);

/** The nodes of one side that have a node of their cluster on the other. */
export const separatedFromPeers = (one: readonly LabHost[], other: readonly LabHost[]): LabHost[] =>
  one.filter(({ cluster }) => cluster !== undefined && other.some((host) => host.cluster === cluster));

/** Epoch milliseconds. */
export async function disturbancesOf(nodes: readonly LabHost[]): Promise<number[]> {
  const texts = await Promise.all(nodes.map((node) => readFile(fileOf(node), { encoding: 'ascii', flag: 'a+' })));
  return texts.flatMap((text) => text.split('\n').filter(Boolean).map(Number));
}

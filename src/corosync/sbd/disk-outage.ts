import type { ConfDevice } from '../conf/read-device.ts';
import { sbdTimeouts } from './outlasts-device.ts';
import type { SbdDisk } from './sbd-facts.ts';

/**
 * While its disk is away, sbd keeps a node running only if it trusts the quorum (sbd-inquisitor.c). With a watchdog timeout below that
 * of the device it never does, so one short outage of the disk resets all nodes together.
 * @param device as corosync.conf has it; null if it is not added yet
 * @returns what is wrong and how to fix it; null if the node would survive that outage
 */
export const diskOutageRisk = (
  address: string,
  { watchdogSeconds, isReopened }: SbdDisk,
  device: Pick<ConfDevice, 'syncTimeoutMs'> | null,
): string | null => {
  if (watchdogSeconds === null) {
    return `sbd on ${address} watches no disk, so its watchdog timeout is not known, and a quorum device could make it reset the node at once. "journalctl -u sbd" says why.`;
  }
  const { sync, outlasts, sufficient } = sbdTimeouts({ watchdogSeconds }, device);
  if (outlasts) {
    return isReopened && device === null
      ? `sbd on ${address} has opened its disk again since it started, so it may still use the shorter timeout of an earlier header. Restart the cluster.`
      : null;
  }
  const msgwait = 2 * sufficient;
  return [
    `The watchdog timeout on the disk of sbd on ${address} is ${watchdogSeconds} s, shorter than the device's sync_timeout of ${sync} s.`,
    `With a device, sbd resets every node when the disk is away for ${watchdogSeconds} s.`,
    `Raise Pacemaker's stonith-timeout to at least ${Math.ceil(1.2 * msgwait)} s, stop the cluster,`,
    `run "sbd -d DISK -1 ${sufficient} -4 ${msgwait} create" for each disk, and start the cluster.`,
  ].join(' ');
};

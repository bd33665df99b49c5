import type { QdeviceNet } from '../../corosync/tools/qdevice-tool-net.ts';
import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import type { FormerQnetd, Inventory, OtherQnetd } from './views.ts';

/** A qnetd of this service that a cluster uses instead of the one on its record. */
export type UnrecordedQnetd =
  | ({ readonly kind: 'former-host' } & FormerQnetd)
  | ({ readonly kind: 'move' } & OtherQnetd);

/**
 * @param devices those that run
 * @param listed the clusters at the recorded qnetd
 * @returns null unless all of these devices ask the same one
 */
export const unrecordedQnetdOf = (
  { clusterName, formerQnetds = [], otherQnetds = [] }: Inventory,
  devices: readonly Pick<QdeviceNet, 'host' | 'port'>[],
  listed: readonly QnetdCluster[],
): UnrecordedQnetd | null => {
  if (devices.length === 0) return null;
  const former = formerQnetds.find(({ address }) => devices.every(({ host }) => host === address));
  if (former) return { kind: 'former-host', ...former };
  const other = otherQnetds.find((one) => devices.every(({ host, port }) => host === one.address && port === one.port));
  // A client at the recorded qnetd may be a silent node, and then two qnetds vote.
  return other && !listed.some(({ name }) => name === clusterName) ? { kind: 'move', ...other } : null;
};

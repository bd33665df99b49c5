import type { SeenNode } from '../../../rules/gates/situation.ts';
import type { Side } from './protocol.ts';
import type { DeviceNet } from '../../../../corosync/conf/read-device.ts';
import type { DeviceStatus } from '../../../../corosync/tools/umpire-device.ts';
import { DEVICE_UNIT, startFindings } from '../../../../corosync/facts/start-needs.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';

/** Where a device connects, and how. */
export type QnetdAddress = Pick<DeviceNet, 'host' | 'port' | 'tls'>;

/** The two sides of a hand-over. */
export interface Sides {
  /** null if the devices are not all on one side, so that there is nothing to go back to. */
  readonly previous: QnetdAddress | null;
  readonly next: QnetdAddress;
}

export const isSameQnetd = (one: QnetdAddress, other: QnetdAddress): boolean =>
  one.host === other.host && one.port === other.port;

export const changesQnetd = ({ previous, next }: Sides): boolean => previous === null || !isSameQnetd(previous, next);

export const isHeld = ({ facts }: SeenNode): boolean => facts.files.includes('/etc/corosync/qdevice/umpire-hold');

/** Whether an unfinished hand-over tells the device where to connect, instead of corosync.conf. */
export const hasStoredSide = ({ facts }: SeenNode): boolean =>
  facts.files.includes('/etc/corosync/qdevice/umpire-side');

export const isInHandOver = (node: SeenNode): boolean => isHeld(node) || hasStoredSide(node);

/** @returns the qnetd that all devices use or would start with; null if they differ, or if that is not known */
export const commonQnetd = (nodes: readonly SeenNode[], configured: QnetdAddress): QnetdAddress | null => {
  const [first = null, ...others] = nodes.map((node) => qnetdOf(node, configured));
  return first && others.every((other) => other && isSameQnetd(other, first)) ? first : null;
};

const TLS_AS_WRITTEN = { unsupported: 'off', supported: 'on', required: 'required' } as const;

const qnetdOf = (node: SeenNode, { host, port, tls }: QnetdAddress): QnetdAddress | null => {
  const { device } = node.facts;
  if (isHeld(node)) return null;
  if (device.kind !== 'known') return hasStoredSide(node) ? null : { host, port, tls };
  const { net } = device.value;
  return { host: net.host, port: net.port, tls: TLS_AS_WRITTEN[net.tls] };
};

/** @param stage the name of the new database of this node; null if it keeps the one it has */
export const sideOf = (
  status: DeviceStatus,
  sides: Readonly<Record<Side, QnetdAddress | null>>,
  stage: string | null,
): Side | null => {
  if (status.isHeld) return null;
  const side = stage !== null && status.database === stage ? 'next' : 'previous';
  const expected = sides[side];
  if (expected === null) return null;
  return status.address === null || isSameQnetd({ ...expected, ...status.address }, expected) ? side : null;
};

/** The vote of a killed device lasts for half of quorum.device.timeout, and a hand-over counts on five seconds. */
const MIN_TIMEOUT_MS = 10_000;

export const handOverObstacles = (nodes: readonly SeenNode[]): Finding[] =>
  nodes.flatMap(({ address, facts: { device, startObstacles } }) => {
    // A device that is down has no vote to lose, and the job may be what installs it again.
    if (device.kind === 'down') return [];
    if (device.kind !== 'known' || device.value.heartbeatMs >= MIN_TIMEOUT_MS)
      return startFindings(address, DEVICE_UNIT, startObstacles);
    return error('device_timeout_too_short', address, { timeoutMs: device.value.heartbeatMs });
  });

import type { ConfView } from '../../corosync/conf/read.ts';

/** An address and a port as one key. */
export const qnetdAt = (address: string, port: number): string => `${address.toLowerCase()}:${port}`;

/** The qnetd in a node's corosync.conf; null if it has no device. */
export const configuredQnetd = ({ quorum: { device } }: ConfView): string | null =>
  device?.net ? qnetdAt(device.net.host, device.net.port) : null;

interface NamingNode {
  readonly view: ConfView;
  readonly runningQnetd: string | null;
}

/** The qnetds that these nodes use now, or would use after a reboot. The two differ in the middle of a hand-over. */
export const namedQnetds = (nodes: readonly NamingNode[]): ReadonlySet<string> =>
  new Set(
    nodes.flatMap(({ view, runningQnetd }) => [configuredQnetd(view), runningQnetd].filter((one) => one !== null)),
  );

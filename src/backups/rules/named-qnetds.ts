import type { ConfView } from '../../corosync/conf/read.ts';
import { portsOf } from '../../inventory/arbiters/rules/vote-address.ts';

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

type Ported = Parameters<typeof portsOf>[0];

/** Whether one of these qnetds is the instance, on the host with this address. */
export const namesInstance = (named: ReadonlySet<string>, address: string, instance: Ported): boolean =>
  portsOf(instance).some((port) => named.has(qnetdAt(address, port)));

/** Customers share a redirected port, so it names a qnetd only together with the customer. */
export const qnetdFor = (customerId: string | null, qnetd: string | null): string => `${customerId} ${qnetd}`;

/** The keys under which an instance is found on the host with this address. */
export const keysOf = (address: string, instance: Ported & { readonly customerId: string | null }): string[] => [
  qnetdAt(address, instance.port),
  ...(instance.redirect ? [qnetdFor(instance.customerId, qnetdAt(address, instance.redirect.port))] : []),
];

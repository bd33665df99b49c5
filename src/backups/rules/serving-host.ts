import { isUnrecognised } from '../../diagnosis/rules/access.ts';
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

interface ReadCluster {
  readonly cluster: { readonly name: string; readonly arbiterId: string };
  readonly nodes: readonly { readonly connectedTo: string | null }[];
}

interface ReadHost {
  readonly instances: readonly { readonly clients: readonly { readonly name: string }[] }[];
}

/** The names of an arbiter's clusters that have a node connected to this address. */
export const clustersConnectedTo = (address: string, arbiterId: string, clusters: readonly ReadCluster[]): string[] =>
  clusters
    .filter(
      ({ cluster, nodes }) => cluster.arbiterId === arbiterId && nodes.some((node) => node.connectedTo === address),
    )
    .map(({ cluster }) => cluster.name);

/** Whether a qnetd of the host has one of these clusters as its client. That shows where their address leads, even if SSH does not. */
export const servesAny = ({ instances }: ReadHost, clusterNames: readonly string[]): boolean =>
  instances.some(({ clients }) => clients.some(({ name }) => clusterNames.includes(name)));

/** What a host runs, compared with the records of an arbiter's instances. */
export interface HostEvidence {
  /** Whether one of the instances starts at boot there. A parked copy does not. */
  readonly serves: boolean;
  /** Whether it does so with a certificate that no host has served with, as far as the records know. */
  readonly hasNewCertificate: boolean;
  /** How many clusters name its address, apart from those that are on record as left behind there. */
  readonly clusters: number;
}

/**
 * Whether the standby on record has taken over since the backup. That it serves proves nothing: it may be the former host of an earlier
 * promotion. If both hosts have been prepared since, the one with more clusters is taken for the arbiter. That is safe either way,
 * because the clusters of the other one are recorded as depending on it.
 */
export const wasPromoted = (arbiter: HostEvidence, standby: HostEvidence): boolean => {
  if (!standby.serves || (!standby.hasNewCertificate && standby.clusters === 0)) return false;
  return !arbiter.hasNewCertificate || standby.clusters >= arbiter.clusters;
};

/** What a comparison has found out about an arbiter's host. */
interface LossEvidence {
  /** The code of the finding why it could not be read, if it could not. */
  readonly failure: string | undefined;
  /** Whether it is on record as the server that Umpire runs on. */
  readonly isLocal: boolean;
  /** Whether a node of its clusters is connected to a qnetd; null if no node could be read. */
  readonly hasClients: boolean | null;
}

/** Whether an empty machine has taken its place. A host that was rebuilt since the backup has another key too, but also has clients. */
export const isHostLost = ({ failure, isLocal, hasClients }: LossEvidence): boolean => {
  // Nodes with a tunnel cannot be read before the name of the server leads to the new one.
  if (failure === 'host_key_mismatch' && isLocal) return hasClients !== true;
  return isUnrecognised(failure ?? '') && hasClients === false;
};

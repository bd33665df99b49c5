import { isUnrecognised } from '../../diagnosis/rules/access.ts';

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

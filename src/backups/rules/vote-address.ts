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

/** A client in the list of a qnetd, and the node that it claims to be. Findings about one cluster have other parameters. */
export interface ListedClient {
  readonly cluster: string;
  readonly nodeId: number;
  readonly address: string;
  readonly detail: { readonly port: number };
}

type Identity = Pick<ListedClient, 'cluster' | 'nodeId'>;

interface Addresses {
  readonly addresses: readonly string[];
}

/** Rotation must come before revocation, because the cluster may depend on the vote. */
const UNLESS_TRANSLATED =
  'Unless there is an address translation between them, another machine has the certificate of this node. Rotate the certificate when all nodes of the cluster are up, and then revoke the old one.';

const RECONCILE_OR_DISCONNECT =
  'If it is a node of the cluster, run "umpire reconcile". Otherwise disconnect the client.';

const identityOf = ({ nodeId, cluster }: Identity): string => `node ${nodeId} of "${cluster}"`;

const theClient = ({ address, detail }: ListedClient): string => `The client at ${address}:${detail.port}`;

const isConnectedAs = (client: ListedClient): string => `${theClient(client)} is connected as ${identityOf(client)}`;

export const clientNotVerified = (subject: string, params: ListedClient | Partial<Addresses> = {}): string => {
  if ('cluster' in params)
    return `${isConnectedAs(params)} without a certificate. Run qnetd with "-s req", and find out which machine it is.`;
  return params.addresses
    ? 'Clients without a certificate are connected to the arbiter as this cluster, so they could be any machine that reaches the port. Run qnetd with "-s req".'
    : `The arbiter has a client connected as ${subject} without a certificate, so it could be any machine that reaches the port. Set quorum.device.net.tls to required, and run qnetd with "-s req".`;
};

export const clientOfUnknownCluster = (_subject: string, client: ListedClient): string =>
  `${isConnectedAs(client)}, a cluster that is not registered on this qnetd. Register the cluster, or find out whose it is and revoke its certificate.`;

export const unexpectedClient = (
  _subject: string,
  params: ListedClient | (Addresses & { nodeIds: readonly number[] }),
): string =>
  'cluster' in params
    ? `${isConnectedAs(params)}, but no such node is registered. It was added by hand, or the client is not authorised. ${RECONCILE_OR_DISCONNECT}`
    : `Clients that are not registered nodes are connected to the arbiter as this cluster: a cluster of the same name, a node added by hand, or an unauthorised client. As long as they are connected, qnetd may give its vote to the wrong side. ${RECONCILE_OR_DISCONNECT}`;

export const clientFromElsewhere = (subject: string, params: ListedClient | Addresses): string =>
  'cluster' in params
    ? `${isConnectedAs(params)}, but this is not an address of that node. ${UNLESS_TRANSLATED}`
    : `The client connected to the arbiter as ${subject} comes from ${params.addresses.join(' and ')}, which is not an address of that node. ${UNLESS_TRANSLATED}`;

/** Either another client has the same address, or several clients claim to be the same node. */
type Twice = { readonly otherCluster: string; readonly otherNodeId: number } | { readonly clients: number };

export const clientAppearsTwice = (_subject: string, params: ListedClient & Twice): string =>
  'clients' in params
    ? `${theClient(params)} is one of ${params.clients} that are connected as ${identityOf(params)}. Either several machines use the same cluster name and node id, or another machine has the certificate of this node. Find out which client is the right one.`
    : `${isConnectedAs(params)}, but another client from the same address is connected as ${identityOf({ cluster: params.otherCluster, nodeId: params.otherNodeId })}. Find out what runs on that machine.`;

import type { QnetdClient, QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { isStandIn } from '../../corosync/qnetd/voting.ts';
import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import { comesFrom, isVerified, plainAddress, shareOneAddress } from './addresses.ts';

/** A registered cluster that may connect to an instance. */
export interface RegisteredCluster {
  readonly name: string;
  /** See `foreignAddressesIn`. A caller that cannot wait for the vote to ask the nodes leaves it out, so that every new address counts. */
  readonly foreignAddresses?: readonly string[];
  readonly nodes: readonly {
    /** null until the node has first been read. Until then no client of this cluster can be called unexpected. */
    readonly nodeId: number | null;
    readonly addresses: readonly string[];
    /** The address from which its device last connected. */
    readonly wayIn?: string | null;
    /** Whether it is reached through a jump host or a tunnel. */
    readonly isRouted?: boolean;
  }[];
}

/** A client with the cluster to which it claims to belong. */
interface Claim {
  readonly client: QnetdClient;
  readonly listed: QnetdCluster;
  readonly registered: RegisteredCluster | undefined;
  /** Whether it comes from an address of the node that it claims to be; null if that cannot be compared. */
  readonly isAtHome: boolean | null;
  /** Whether it may come from another address. */
  readonly isTolerated: boolean;
  /** How many clients of its cluster claim to be this node, including itself. */
  readonly sameNode: number;
}

/** @param owner the client to which the address of this one rightly belongs */
const findingsOf = (claim: Claim, owner: Claim | undefined): Finding[] => {
  const { client, listed, registered, isAtHome, isTolerated, sameNode } = claim;
  const { name } = listed;
  const params = { cluster: name, nodeId: client.nodeId, address: client.address, detail: { port: client.port } };
  const findings: Finding[] = [];
  if (!isVerified(client)) findings.push(error('client_not_verified', name, params));
  if (!registered) findings.push(error('client_of_unknown_cluster', name, params));
  else if (!registered.nodes.some(({ nodeId }) => nodeId === null || nodeId === client.nodeId))
    findings.push(error('unexpected_client', name, params));
  // Only the node can tell whether the client is its own, which `clientComesFromItsNode` asks it.
  if (isAtHome === false) findings.push((isTolerated ? info : warning)('client_from_elsewhere', name, params));
  if (owner && !isAtHome) {
    const other = { otherCluster: owner.listed.name, otherNodeId: owner.client.nodeId };
    findings.push(error('client_appears_twice', name, { ...params, ...other }));
  }
  // qnetd refuses a second client for a node, so if there are two, one of them or the list is forged.
  if (sameNode > 1) findings.push(error('client_appears_twice', name, { ...params, clients: sameNode }));
  return findings;
};

/** Compares each client with its node only once, because thousands of clients may come from one address. */
const claimsIn = (listed: QnetdCluster, registered: RegisteredCluster | undefined): Claim[] => {
  const haveOneAddress = shareOneAddress(listed.clients);
  const areVerified = listed.clients.every(isVerified);
  const byNode = Map.groupBy(listed.clients, ({ nodeId }) => nodeId);
  return listed.clients.map((client) => {
    const node = registered?.nodes.find(({ nodeId }) => nodeId === client.nodeId);
    const isAtHome = node ? comesFrom(client, node.addresses) : null;
    const address = plainAddress(client.address);
    const isForeign = registered?.foreignAddresses?.includes(address) ?? !(haveOneAddress || address === node?.wayIn);
    const isTolerated = areVerified && !isForeign;
    return { client, listed, registered, isAtHome, isTolerated, sameNode: byNode.get(client.nodeId)?.length ?? 0 };
  });
};

/**
 * Finds clients that should not be connected to an instance. Only this service issues certificates for stand-ins.
 * @param listed the clusters that qnetd lists
 * @param registered all clusters of this instance: one that is just being onboarded is already connected
 */
export const unauthorisedClients = (
  listed: readonly QnetdCluster[],
  registered: readonly RegisteredCluster[],
): readonly Finding[] => {
  const byName = new Map(registered.map((cluster) => [cluster.name, cluster]));
  const isProof = ({ name, clients }: QnetdCluster): boolean =>
    isStandIn(name) && !byName.has(name) && clients.every(isVerified);
  const claims = listed
    .filter((cluster) => !isProof(cluster))
    .flatMap((cluster) => claimsIn(cluster, byName.get(cluster.name)));
  const atHome = claims.filter(({ isAtHome }) => isAtHome).toReversed();
  const owners = new Map(atHome.map((claim) => [plainAddress(claim.client.address), claim]));
  return claims.flatMap((claim) => findingsOf(claim, owners.get(plainAddress(claim.client.address))));
};

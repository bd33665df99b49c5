import type { QnetdClient, QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { isStandIn } from '../../corosync/qnetd/voting.ts';
import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { comesFrom, isVerified, plainAddress, shareOneAddress, UNLESS_TRANSLATED } from './addresses.ts';

/** A registered cluster that may connect to an instance. */
export interface RegisteredCluster {
  readonly name: string;
  readonly nodes: readonly {
    /** null until the node has first been read. Until then no client of this cluster can be called unexpected. */
    readonly nodeId: number | null;
    readonly addresses: readonly string[];
  }[];
}

/** A client with the cluster to which it claims to belong. */
interface Claim {
  readonly client: QnetdClient;
  readonly listed: QnetdCluster;
  readonly registered: RegisteredCluster | undefined;
  /** Whether it comes from an address of the node that it claims to be; null if that cannot be compared. */
  readonly isAtHome: boolean | null;
  /** Its cluster seems to connect through an address translation. */
  readonly isTranslated: boolean;
  /** How many clients of its cluster claim to be this node, including itself. */
  readonly sameNode: number;
}

const identityOf = ({ client, listed }: Claim): string => `node ${client.nodeId} of "${listed.name}"`;

const found = (code: FindingCode, finding: typeof error, { client, listed }: Claim, text: string): Finding =>
  finding(code, listed.name, `The client at ${client.address}:${client.port} ${text}`, {
    cluster: listed.name,
    nodeId: client.nodeId,
    address: client.address,
  });

/** @param owner the client to which the address of this one rightly belongs */
const findingsOf = (claim: Claim, owner: Claim | undefined): Finding[] => {
  const { client, registered, isAtHome, isTranslated, sameNode } = claim;
  const findings: Finding[] = [];
  if (!isVerified(client)) {
    const text = `is connected as ${identityOf(claim)} without a certificate. Run qnetd with "-s req", and find out which machine it is.`;
    findings.push(found('client_not_verified', error, claim, text));
  }
  if (!registered) {
    const text = `is connected as ${identityOf(claim)}, a cluster that is not registered on this instance. Register the cluster, or find out whose it is and revoke its certificate.`;
    findings.push(found('client_of_unknown_cluster', error, claim, text));
  } else if (!registered.nodes.some(({ nodeId }) => nodeId === null || nodeId === client.nodeId)) {
    const text = `is connected as ${identityOf(claim)}, but no such node is registered. It was added by hand, or the client is not authorised. If it is a node of the cluster, run "umpire reconcile". Otherwise disconnect the client.`;
    findings.push(found('unexpected_client', error, claim, text));
  }
  // See `clientComesFromItsNode` for the exception for address translation.
  if (isAtHome === false) {
    const text = `is connected as ${identityOf(claim)}, but this is not an address of that node. ${UNLESS_TRANSLATED}`;
    findings.push(found('client_from_elsewhere', isTranslated ? info : warning, claim, text));
  }
  if (owner && !isAtHome) {
    const text = `is connected as ${identityOf(claim)}, but another client from the same address is connected as ${identityOf(owner)}. Find out what runs on that machine.`;
    findings.push(found('client_appears_twice', error, claim, text));
  }
  // qnetd refuses a second client for a node, so if there are two, one of them or the list is forged.
  if (sameNode > 1) {
    const text = `is one of ${sameNode} that are connected as ${identityOf(claim)}. Either several machines use the same cluster name and node id, or another machine has the certificate of this node. Find out which client is the right one.`;
    findings.push(found('client_appears_twice', error, claim, text));
  }
  return findings;
};

/** Compares each client with its node only once, because thousands of clients may come from one address. */
const claimsIn = (listed: QnetdCluster, registered: RegisteredCluster | undefined): Claim[] => {
  const isTranslated = shareOneAddress(listed.clients);
  const byNode = Map.groupBy(listed.clients, ({ nodeId }) => nodeId);
  return listed.clients.map((client) => {
    const node = registered?.nodes.find(({ nodeId }) => nodeId === client.nodeId);
    const isAtHome = node ? comesFrom(client, node.addresses) : null;
    return { client, listed, registered, isAtHome, isTranslated, sameNode: byNode.get(client.nodeId)?.length ?? 0 };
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

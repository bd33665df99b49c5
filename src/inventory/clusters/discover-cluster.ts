import { Injectable } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { refused } from '../../kernel/refusal.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { HostSession } from '../hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../hosts/reach-hosts.ts';
import { ClusterReferences } from './cluster-references.ts';
import type { NewDiscovery } from './clusters.schema.ts';
import type { NodeDraft } from './nodes.ts';
import { proveOneCluster, type Claimant } from './prove-one-cluster.ts';
import { readCluster } from './read-cluster.ts';
import type { ListedCluster, ListedNode } from './rules/discovery.ts';
import { cloneAt, notVouched, standingOf, strangerAt } from './rules/vouching.ts';

/** A cluster that is not on record yet. It must not be registered if a finding is an error. */
export interface ClusterDraft extends Pick<ListedCluster, 'name' | 'kind'> {
  readonly nodes: readonly NodeDraft[];
  readonly findings: readonly Finding[];
}

/** A host whose key is confirmed, and the node that it is taken for. */
interface Candidate extends Claimant {
  readonly key: HostKey;
}

/** A node that the request does not name, with the keys at the addresses that its cluster has for it. */
interface Peer {
  readonly node: ListedNode;
  readonly keys: readonly HostKey[];
}

type Open = (key: HostKey) => HostSession;

/**
 * Finds a cluster from the address of one node, and stores nothing. It logs in only to hosts that the request names or that the first
 * node vouches for, and only if their keys are confirmed.
 */
@Injectable()
export class DiscoverCluster {
  constructor(
    private readonly references: ClusterReferences,
    private readonly hostKeys: HostKeys,
    private readonly reach: ReachHosts,
  ) {}

  /** @throws a refusal: 409 with findings if a named host's key is not confirmed, or it cannot be read, or it is not a node */
  async run(caller: Caller, asked: NewDiscovery): Promise<ClusterDraft> {
    const { customerId, address, sshPort = 22, otherNodes = [], hostKeys: compared = [] } = asked;
    await this.references.demandCustomer(caller, customerId);
    const credentialId = await this.references.credential(caller, customerId, asked.credentialId);
    const keyAt = async (at: string, port: number = sshPort): Promise<HostKey> => {
      const key = await this.hostKeys.prepare(caller.scope, customerId, { address: at, sshPort: port, credentialId });
      return compared.includes(key.fingerprint ?? '')
        ? this.hostKeys.requireTrust(caller.scope, key, credentialId)
        : key;
    };
    const [first, ...others] = await Promise.all([
      keyAt(address),
      ...otherNodes.map((node) => keyAt(node.address, node.sshPort)),
    ]);
    const unconfirmed = [first, ...others].filter((key) => !isConfirmed(key));
    if (unconfirmed.length > 0) throw refused(unconfirmed.map(notLoggedIn));

    const hosts: HostRef[] = [];
    await using connections = this.reach.connections(hosts);
    const open: Open = ({ id, address: at, port, fingerprint }) => {
      hosts.push({
        id,
        hostKeyId: id,
        address: at,
        sshPort: port,
        via: null,
        credentialId,
        confirmedKey: fingerprint ?? '',
      });
      return new HostSession(id, at, connections, null, new AbortController().signal);
    };
    const { cluster, named } = await readNamed(first, others, open);
    const peers = await Promise.all(
      cluster.nodes
        .filter((node) => !named.some(({ nodeId }) => nodeId === node.nodeId))
        .map(async (node) => ({ node, keys: await Promise.all(node.candidates.map((at) => keyAt(at))) })),
    );
    const setbacks = await tryHosts(peers, named, cluster, open);
    const located = cluster.nodes.map((node) => {
      const keys = peers.find((peer) => peer.node === node)?.keys ?? [];
      const own = named.find(({ nodeId }) => nodeId === node.nodeId);
      const { hostKey, findings } = own ? { hostKey: own.key, findings: [] } : locate({ node, keys }, setbacks, first);
      const { nodeId, name } = node;
      return {
        draft: { nodeId, name, address: hostKey.address, sshPort: hostKey.port, credentialId, hostKey },
        findings,
      };
    });
    const { name, kind } = cluster;
    return { name, kind, nodes: located.map(({ draft }) => draft), findings: located.flatMap((one) => one.findings) };
  }
}

const isConfirmed = ({ status, fingerprint }: HostKey): boolean => fingerprint !== null && status === 'confirmed';

/** Asks the first host about its cluster, and each of the others which node it is. */
const readNamed = async (
  first: HostKey,
  others: readonly HostKey[],
  open: Open,
): Promise<{ cluster: ListedCluster; named: Candidate[] }> => {
  const read = async (key: HostKey) => {
    const session = open(key);
    return { key, session, listed: await readCluster(session, key.address, key === first ? key.port : null) };
  };
  const all = await Promise.all([read(first), ...others.map(read)]);
  const [{ listed: cluster }] = all;
  if (!cluster.ok || all.some(({ listed }) => !listed.ok))
    throw refused(all.flatMap(({ listed }) => (listed.ok ? [] : listed.findings)));
  const named = all.map(({ key, session, listed }) => {
    const own = listed.ok && listed.value.name === cluster.value.name ? listed.value.self : null;
    if (!cluster.value.nodes.some(({ nodeId }) => nodeId === own))
      throw refused([notAMember(key, first, cluster.value)]);
    return { key, session, address: key.address, nodeId: own };
  });
  return { cluster: cluster.value, named };
};

/** What came of logging in with vouched keys: the host is a `clone` in another cluster, or `closed` to the service. */
type Setbacks = ReadonlyMap<HostKey, 'clone' | 'closed'>;

/** The keys that the first node vouches for, best first. */
const vouchedKeys = ({ node, keys }: Peer, setbacks: Setbacks): HostKey[] => {
  const rankOf = (key: HostKey): number => 2 * Number(isConfirmed(key)) + Number(!setbacks.has(key));
  return keys
    .filter((key) => standingOf(node, key.fingerprint) === 'vouched' && setbacks.get(key) !== 'clone')
    .toSorted((a, b) => rankOf(b) - rankOf(a));
};

/**
 * Hosts from one template may share their host keys, so those that let the service in also have to prove that they are one cluster. The
 * others do that before any job changes them.
 * @throws a refusal if a named host is in another cluster
 */
const tryHosts = async (
  peers: readonly Peer[],
  named: readonly Candidate[],
  cluster: ListedCluster,
  open: Open,
): Promise<Setbacks> => {
  const setbacks = new Map<HostKey, 'clone' | 'closed'>();
  const nextKeyOf = (peer: Peer) => vouchedKeys(peer, setbacks).find((key) => isConfirmed(key) && !setbacks.has(key));
  for (;;) {
    const vouched = peers.flatMap((peer): Candidate[] => {
      const key = nextKeyOf(peer);
      return key ? [{ key, session: open(key), address: key.address, nodeId: peer.node.nodeId }] : [];
    });
    const { conflicts, failures } = await proveOneCluster([...named, ...vouched], cluster.nodes.length);
    for (const { host } of failures) setbacks.set(host.key, 'closed');
    for (const { member, other } of conflicts) {
      const clone = [other, member].find((host) => vouched.includes(host));
      if (!clone) throw refused([notAMember(other.key, member.key, cluster)]);
      setbacks.set(clone.key, 'clone');
    }
    const hasUntried = peers.map(nextKeyOf).some((key) => key && !vouched.some((host) => host.key === key));
    if (conflicts.length === 0 && !hasUntried) return setbacks;
  }
};

/** Leaves out the key of a host that no member vouches for, so that the user is not asked to confirm it. */
const locate = (peer: Peer, setbacks: Setbacks, first: HostKey): { hostKey: HostKey; findings: Finding[] } => {
  const { node, keys } = peer;
  const member = labelOf(first);
  const strangers = keys.flatMap((key) => {
    if (setbacks.get(key) === 'clone') return [cloneAt(labelOf(key), node, member)];
    return standingOf(node, key.fingerprint) === 'stranger' ? [strangerAt(labelOf(key), node, member)] : [];
  });
  const [vouched] = vouchedKeys(peer, setbacks);
  if (vouched)
    return { hostKey: vouched, findings: isConfirmed(vouched) ? strangers : [...strangers, toConfirm(node, vouched)] };
  const [likeliest] = keys;
  if (!likeliest) throw refused([noAddress(node, member)]);
  if (keys.every(({ fingerprint }) => fingerprint === null))
    return { hostKey: likeliest, findings: [notReached(node, likeliest)] };
  return {
    hostKey: { ...likeliest, fingerprint: null, status: 'unconfirmed' },
    findings: [...strangers, notVouched(node, member, 'onboard')],
  };
};

const labelOf = ({ address, port }: HostKey): string => (port === 22 ? address : `[${address}]:${port}`);

const notLoggedIn = ({ address, port, fingerprint }: HostKey): Finding => {
  if (fingerprint === null) return error('ssh_unreachable', address, { port, reason: 'first-contact' });
  const message = `The SSH host key of ${address} is not confirmed. Compare ${fingerprint} on the host, then repeat this with it in the file of --host-keys.`;
  return error('host_key_unconfirmed', address, { fingerprint, detail: message });
};

const notAMember = (host: HostKey, member: HostKey, { name }: ListedCluster): Finding =>
  error('not_a_member', { subject: host.address, called: labelOf(host) }, { cluster: name, member: labelOf(member) });

const noAddress = ({ nodeId }: ListedNode, member: string): Finding =>
  error('cluster_not_discovered', member, { reason: 'no-address', nodeId });

const notReached = ({ nodeId }: ListedNode, { address }: HostKey): Finding =>
  warning('node_not_reached', address, { nodeId });

const toConfirm = ({ nodeId }: ListedNode, { address, fingerprint }: HostKey): Finding => {
  const message = `Compare ${fingerprint ?? ''} on node ${nodeId} (${address}). Then give it to --host-keys or, once the cluster is registered, to "umpire keys confirm".`;
  return warning('host_key_unconfirmed', address, { fingerprint: fingerprint ?? '', detail: message });
};

import { Injectable } from '@nestjs/common';
import type { Caller } from '../../kernel/caller.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { refused } from '../../kernel/refusal.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { HostSession } from '../hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../hosts/reach-hosts.ts';
import { Routes } from '../hosts/routes.ts';
import { chooserOf } from '../hosts/rules/chooser.ts';
import type { SshEndpoint } from '../hosts/rules/ssh-endpoint.ts';
import { ClusterReferences } from './cluster-references.ts';
import type { NewDiscovery } from './clusters.schema.ts';
import type { NodeDraft } from './nodes.ts';
import { proveOneCluster, type Claimant } from './prove-one-cluster.ts';
import { readCluster } from './read-cluster.ts';
import type { ListedCluster, ListedNode } from './rules/discovery.ts';
import { cloneAt, notCalledIn, notVouched, standingOf, strangerAt } from './rules/vouching.ts';

/** A cluster that is not on record yet. It must not be registered if a finding is an error. */
export interface ClusterDraft extends Pick<ListedCluster, 'name' | 'kind'> {
  readonly nodes: readonly NodeDraft[];
  readonly findings: readonly Finding[];
}

/** A host whose key is confirmed, and the node that it is taken for. */
interface Candidate extends Claimant {
  readonly key: HostKey;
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
    private readonly routes: Routes,
  ) {}

  /** @throws a refusal: 409 with findings if a named host's key is not confirmed, or it cannot be read, or it is not a node */
  async run(caller: Caller, asked: NewDiscovery): Promise<ClusterDraft> {
    const { customerId, address, sshPort = 22, via = null, otherNodes = [], hostKeys: compared = [] } = asked;
    await this.references.requireCustomer(caller, customerId);
    const credentialId = await this.references.credential(caller, customerId, asked.credentialId);
    for (const place of [asked, ...otherNodes]) await this.routes.require(place.via, customerId);
    const keyAt = async (
      place: Partial<SshEndpoint> & Pick<SshEndpoint, 'address'> & { reportedBy?: SshEndpoint },
    ): Promise<HostKey> => {
      const key = await this.hostKeys.prepare(caller.scope, customerId, { sshPort, via, ...place, credentialId });
      return compared.includes(key.fingerprint ?? '')
        ? this.hostKeys.requireTrust(caller.scope, key, credentialId)
        : key;
    };
    const [first, ...others] = await Promise.all([keyAt({ address }), ...otherNodes.map(keyAt)]);
    this.requireConfirmed([first, ...others]);

    const hosts: HostRef[] = [];
    await using connections = this.reach.connections(hosts);
    const open: Open = (key) => {
      const { id, fingerprint } = key;
      const trust = { confirmedKey: fingerprint ?? '', chosenBy: chooserOf(key) };
      hosts.push({ ...placeOf(key), id, customerId, hostKeyId: id, credentialId, ...trust });
      return new HostSession(id, key.address, connections, null, new AbortController().signal);
    };
    const { cluster, named } = await readNamed(first, others, open);
    const isTunnel = (await this.routes.onlyHostKey(via)) !== null;
    const keysOf = async ({ candidates, hostKeys }: ListedNode): Promise<HostKey[]> => {
      if (!isTunnel) return Promise.all(candidates.map((at) => keyAt({ address: at, reportedBy: placeOf(first) })));
      const tunnels = await this.routes.tunnelsTo(customerId, hostKeys);
      // Clones share their keys, and only one of them can have a tunnel.
      return Promise.all(tunnels.filter((place) => !named.some(({ key }) => key.via === place.via)).map(keyAt));
    };
    const peers = await Promise.all(
      cluster.nodes
        .filter((node) => !named.some(({ nodeId }) => nodeId === node.nodeId))
        .map(async (node) => ({ node, keys: await keysOf(node) })),
    );
    const setbacks = await tryHosts(peers, named, cluster, open);
    const find = (node: ListedNode): Located => {
      const own = named.find(({ nodeId }) => nodeId === node.nodeId);
      if (own) return { hostKey: own.key, findings: [] };
      const keys = peers.find((peer) => peer.node === node)?.keys ?? [];
      if (isTunnel && keys.length === 0) return withoutTunnel(node, first);
      const failures = keys.flatMap((key) => this.hostKeys.whyUnread(key) ?? []);
      return locate({ node, keys }, setbacks, first, failures);
    };
    const located = cluster.nodes.map((node) => {
      const { hostKey, findings } = find(node);
      return { draft: { ...placeOf(hostKey), nodeId: node.nodeId, name: node.name, credentialId, hostKey }, findings };
    });
    const { name, kind } = cluster;
    return { name, kind, nodes: located.map(({ draft }) => draft), findings: located.flatMap((one) => one.findings) };
  }

  private requireConfirmed(keys: readonly HostKey[]): void {
    const explain = (key: HostKey): Finding => this.hostKeys.whyUnread(key) ?? notLoggedIn(key);
    const findings = keys.filter((key) => !isConfirmed(key)).map(explain);
    if (findings.length > 0) throw refused(findings);
  }
}

const placeOf = ({ address, port, via }: HostKey): Required<SshEndpoint> => ({ address, sshPort: port, via });

/** Asks the first host about its cluster, and each of the others which node it is. */
const readNamed = async (
  first: HostKey,
  others: readonly HostKey[],
  open: Open,
): Promise<{ cluster: ListedCluster; named: Candidate[] }> => {
  const read = async (key: HostKey) => {
    const session = open(key);
    return { key, session, listed: await readCluster(session, key.address, key === first ? [key.port] : []) };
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

const notLoggedIn = ({ address, port, fingerprint }: HostKey): Finding => {
  if (fingerprint === null) return error('ssh_unreachable', address, { port, reason: 'first-contact' });
  const message = `The SSH host key of ${address} is not confirmed. Compare ${fingerprint} on the host, then repeat this with it in the file of --host-keys.`;
  return error('host_key_unconfirmed', address, { fingerprint, port, detail: message });
};

const notAMember = (host: HostKey, member: HostKey, { name }: ListedCluster): Finding =>
  error('not_a_member', { subject: host.address, called: labelOf(host) }, { cluster: name, member: labelOf(member) });

/** A node that the request does not name, with the keys at the addresses that its cluster has for it. */
interface Peer {
  readonly node: ListedNode;
  readonly keys: readonly HostKey[];
}

/** Where a node is taken to be. */
interface Located {
  readonly hostKey: HostKey;
  readonly findings: readonly Finding[];
}

const isConfirmed = ({ status, fingerprint }: HostKey): boolean => fingerprint !== null && status === 'confirmed';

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
 * Leaves out the key of a host that no member vouches for, so that the user is not asked to confirm it.
 * @param failures why keys could not be read
 */
const locate = (peer: Peer, setbacks: Setbacks, first: HostKey, failures: readonly Finding[]): Located => {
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
  if (keys.every(({ fingerprint }) => fingerprint === null)) {
    // A node that is down can be added later. One that answers in vain will not get better by waiting.
    const lasting = failures.find(({ params }) => 'setting' in params);
    const barred = failures.filter(({ code }) => code === 'address_not_allowed');
    const reasons = barred.map(({ subject }) => warning('address_not_allowed', subject));
    return { hostKey: likeliest, findings: [lasting ?? notReached(node, likeliest), ...reasons] };
  }
  return {
    hostKey: { ...likeliest, fingerprint: null, status: 'unconfirmed' },
    findings: [...strangers, notVouched(node, member, 'onboard')],
  };
};

/** The tunnel of the first node leads to no other. */
const withoutTunnel = (node: ListedNode, first: HostKey): Located => ({
  hostKey: { ...first, address: node.candidates[0] ?? '', via: null, fingerprint: null, status: 'unconfirmed' },
  findings: [notCalledIn(node)],
});

const labelOf = ({ address, port }: HostKey): string => (port === 22 ? address : `[${address}]:${port}`);

const noAddress = ({ nodeId }: ListedNode, member: string): Finding =>
  error('cluster_not_discovered', member, { reason: 'no-address', nodeId });

const notReached = ({ nodeId }: ListedNode, { address }: HostKey): Finding =>
  warning('node_not_reached', address, { nodeId });

const toConfirm = ({ nodeId }: ListedNode, { address, port, fingerprint }: HostKey): Finding => {
  const message = `Compare ${fingerprint ?? ''} on node ${nodeId} (${address}). Then give it to --host-keys or, once the cluster is registered, to "umpire keys confirm".`;
  return warning('host_key_unconfirmed', address, { fingerprint: fingerprint ?? '', port, detail: message });
};

import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { Caller } from '../../kernel/caller.ts';
import { error, fail, warning, type Finding } from '../../kernel/finding.ts';
import { refused } from '../../kernel/refusal.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { hostFailure, HostSession } from '../hosts/host-session.ts';
import { ReachHosts, type HostRef } from '../hosts/reach-hosts.ts';
import { ClusterReferences } from './cluster-references.ts';
import type { NewDiscovery } from './clusters.schema.ts';
import type { NodeDraft } from './nodes.ts';
import { listedCluster, type ListedCluster } from './rules/discovery.ts';

/** A cluster that is not on record yet. */
export interface ClusterDraft extends Omit<ListedCluster, 'nodes'> {
  readonly nodes: readonly NodeDraft[];
  readonly findings: readonly Finding[];
}

/** Finds a cluster from the address of one node. It logs in only to that node, and stores nothing. */
@Injectable()
export class DiscoverCluster {
  constructor(
    private readonly references: ClusterReferences,
    private readonly hostKeys: HostKeys,
    private readonly reach: ReachHosts,
  ) {}

  /** @throws a refusal: 409 with findings if the node's key is not confirmed, or it cannot be read */
  async run(caller: Caller, asked: NewDiscovery): Promise<ClusterDraft> {
    const { customerId, address, sshPort = 22, hostKeys: compared = [] } = asked;
    await this.references.demandCustomer(caller, customerId);
    const credentialId = await this.references.credential(caller, customerId, asked.credentialId);
    const keyAt = async (at: string): Promise<HostKey> => {
      const key = await this.hostKeys.prepare(caller.scope, customerId, { address: at, sshPort, credentialId });
      return compared.includes(key.fingerprint ?? '')
        ? this.hostKeys.requireTrust(caller.scope, key, credentialId)
        : key;
    };
    const first = await keyAt(address);
    if (first.fingerprint === null || first.status !== 'confirmed') throw refused([notLoggedIn(first)]);
    const { id, fingerprint: confirmedKey } = first;
    const listed = await this.read({ id, hostKeyId: id, address, sshPort, credentialId, confirmedKey });
    const nodes = await Promise.all(
      listed.nodes.map(async ({ nodeId, name, candidates }) => {
        const keys = candidates.includes(address) ? [first] : await Promise.all(candidates.map(keyAt));
        const hostKey = keys.reduce((best, key) => (rankOf(key) > rankOf(best) ? key : best));
        return { nodeId, name, address: hostKey.address, sshPort, credentialId, hostKey };
      }),
    );
    return { ...listed, nodes, findings: nodes.flatMap(leftToDo) };
  }

  private async read(host: HostRef): Promise<ListedCluster> {
    await using connections = this.reach.connections([host]);
    const session = new HostSession(host.id, host.address, connections, null, new AbortController().signal);
    const listed = await session.read(SCRIPTS.discoverCluster).then(
      (sections) => listedCluster(sections, host.address),
      (thrown: unknown) => fail(hostFailure(thrown)),
    );
    if (!listed.ok) throw refused(listed.findings);
    return listed.value;
  }
}

const rankOf = ({ status, fingerprint }: HostKey): number =>
  Number(fingerprint !== null) + Number(status === 'confirmed');

const notLoggedIn = ({ address, port, fingerprint }: HostKey): Finding => {
  if (fingerprint === null)
    return error(
      'ssh_unreachable',
      address,
      `No SSH server answers at ${address}, port ${port}. Check the address, the port and firewalls.`,
    );
  const message = `The SSH host key of ${address} is not confirmed. Compare ${fingerprint} on the host, then repeat the request with it in "hostKeys".`;
  return error('host_key_unconfirmed', address, message, { fingerprint });
};

const leftToDo = ({ address, nodeId, hostKey: { status, fingerprint } }: NodeDraft): Finding[] => {
  if (fingerprint === null) {
    const message = `Node ${nodeId ?? ''} answers at none of the addresses that its cluster knows. If ${address} is not its SSH address, correct it with PATCH /v1/clusters/{id}/nodes/{nodeId}.`;
    return [warning('node_not_reached', address, message)];
  }
  const message = `Compare ${fingerprint} on node ${nodeId ?? ''} (${address}). Then send it in "hostKeys" or, once the cluster is registered, POST /v1/host-keys/{id}/confirm.`;
  return status === 'confirmed' ? [] : [warning('host_key_unconfirmed', address, message, { fingerprint })];
};

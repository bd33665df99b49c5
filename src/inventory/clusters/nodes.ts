import { Injectable } from '@nestjs/common';
import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch, requireWritten } from '../../kernel/expected-version.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { Choosers } from '../hosts/choosers.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import type { HostChange } from '../hosts/hosts.schema.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { Routes } from '../hosts/routes.ts';
import { isSameEndpoint, type SshEndpoint } from '../hosts/rules/ssh-endpoint.ts';
import { ClusterReferences } from './cluster-references.ts';
import type { Cluster, Node } from './cluster.entity.ts';
import { nodeValues, type NewNode } from './clusters.schema.ts';
import { ClustersStore, type ClusterWithNodes } from './clusters.store.ts';
import { MAX_NODES } from './rules/discovery.ts';
import { isAmong, namedNode } from './rules/named-node.ts';

/** A node that is not on record yet. */
export interface NodeDraft extends Pick<Node, 'address' | 'sshPort' | 'via' | 'credentialId' | 'nodeId' | 'name'> {
  readonly hostKey: HostKey;
}

export interface NodePath {
  /** Of the cluster. */
  readonly id: string;
  /** Any name of the node. */
  readonly nodeId: string;
}

/** The entries of nodes. They share the version of their cluster. Nothing here logs in to a node. */
@Injectable()
export class Nodes {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly references: ClusterReferences,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly choosers: Choosers,
    private readonly routes: Routes,
    private readonly agents: RevokeAgentTokens,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async add(caller: Caller, id: string, asked: NewNode): Promise<ClusterWithNodes> {
    const cluster = await this.clusters.require(this.database.read, caller.scope, id);
    const { customerId, nodes } = cluster;
    if (nodes.some((node) => node.id === caller.newResourceId)) return cluster;
    if (nodes.length >= MAX_NODES) throw conflict('node_count_out_of_range', { reason: 'too-many', max: MAX_NODES });
    requireFreeAddress(nodes, asked);
    const [common, another] = new Set(nodes.map((node) => node.credentialId));
    const named = asked.credentialId ?? (another ? undefined : common);
    const credentialId = await this.references.credential(caller, customerId, named);
    const draft = await this.draft(caller, customerId, { ...asked, credentialId });
    const node = nodeRow(cluster, draft, (nodes.at(-1)?.position ?? 0) + 1, caller.newResourceId ?? undefined);
    return this.database.write(async (tx) => {
      await this.record(tx, caller.actor, 'added', cluster, node);
      await this.hostKeys.insert(tx, caller.actor, draft.hostKey);
      await this.clusters.insertNode(tx, node);
      return this.clusters.require(tx, caller.scope, id);
    });
  }

  async change(
    caller: Caller,
    path: NodePath,
    ifMatch: string | undefined,
    { hostKeyFingerprint, ...change }: HostChange,
  ): Promise<ClusterWithNodes> {
    const { cluster, node: before } = await this.find(caller, path, ifMatch);
    const node = { ...before, ...change };
    requireFreeAddress(
      cluster.nodes.filter((other) => other !== before),
      node,
    );
    await this.references.credential(caller, cluster.customerId, node.credentialId);
    await this.routes.require(change.via, cluster.customerId);
    const hostKey = await this.hostKeys.prepareChange(caller.scope, node.hostKeyId, { ...node, hostKeyFingerprint });
    return this.database.write(async (tx) => {
      await this.record(tx, caller.actor, 'changed', cluster, node, before);
      if (hostKey) await this.hostKeys.update(tx, caller.actor, hostKey);
      await this.clusters.updateNodeAccess(tx, node);
      return this.clusters.require(tx, caller.scope, cluster.id);
    });
  }

  /** For two credentials with the same key, so that the confirmations of the host keys stay valid. */
  async replaceCredential(tx: Transaction, actor: Actor, cluster: ClusterWithNodes, from: string, to: string) {
    for (const [at, before] of cluster.nodes.filter(({ credentialId }) => credentialId === from).entries()) {
      const node = { ...before, credentialId: to };
      await this.record(tx, actor, 'changed', { ...cluster, version: cluster.version + at }, node, before);
      await this.clusters.updateNodeAccess(tx, node);
    }
  }

  async remove(tx: Transaction, actor: Actor, cluster: ClusterWithNodes, node: Node): Promise<void> {
    if (cluster.nodes.length === 1) throw conflict('node_count_out_of_range', { reason: 'last-node' });
    await this.record(tx, actor, 'deleted', cluster, node);
    await this.agents.ofNode(tx, actor, node.id);
    await this.clusters.deleteNode(tx, node.id);
    await this.hosts.deleteHostKey(tx, node.hostKeyId);
  }

  async draft({ scope }: Caller, customerId: string, asked: NewNode & Pick<Node, 'credentialId'>): Promise<NodeDraft> {
    const { address, sshPort, via = null, credentialId } = asked;
    await this.routes.require(via, customerId);
    const chosenBy = await this.choosers.ofRegistration(scope, customerId, asked);
    const hostKey = await this.hostKeys.prepare(scope, customerId, { ...asked, chosenBy });
    return { address, sshPort, via, credentialId, nodeId: null, name: null, hostKey };
  }

  async find(caller: Caller, { id, nodeId }: NodePath, ifMatch: string | undefined) {
    const cluster = await this.clusters.require(this.database.read, caller.scope, id);
    if (!cluster.nodes.some((one) => isAmong([nodeId], one))) throw notFound('node');
    const node = namedNode(cluster, nodeId, 'nodeId');
    requireMatch(ifMatch, cluster.version);
    return { cluster, node };
  }

  private async record(
    tx: Transaction,
    actor: Actor,
    what: 'added' | 'changed' | 'deleted',
    cluster: Cluster,
    node: Node,
    before: Node | null = null,
  ): Promise<void> {
    // A job may be frozen just because a node's address has changed.
    if (what !== 'changed') requireNoJob(cluster);
    requireWritten(await this.clusters.touch(tx, cluster, this.clock.now()));
    const { id: nodeId, clusterId, address, sshPort, via, credentialId } = node;
    const data = { clusterId, nodeId, address, sshPort, ...(via && { via }), credentialId };
    const values = what === 'deleted' ? nodeValues(node, null) : nodeValues(before, node);
    await this.audit.record(tx, actor, cluster.customerId, { kind: `node.${what}`, data, values });
  }
}

export const requireNoJob = ({ jobId }: Cluster): void => {
  if (jobId !== null) throw conflict('cluster_busy', { jobId });
};

const requireFreeAddress = (others: readonly Node[], place: SshEndpoint): void => {
  if (others.some((other) => isSameEndpoint(other, place)))
    throw conflict('address_taken', { address: place.address, sshPort: place.sshPort });
};

export const nodeRow = (
  { id: clusterId, customerId }: Cluster,
  { hostKey, ...draft }: NodeDraft,
  position: number,
  id: string = randomUUIDv7(),
): Node => ({
  id,
  clusterId,
  customerId,
  position,
  ...draft,
  hostKeyId: hostKey.id,
  machineId: null,
  brought: null,
  leftovers: null,
  wayIn: null,
  firewallTrace: null,
});

import { Injectable } from '@nestjs/common';
import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { foldClusterName, type ClusterName } from '../../kernel/names.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/session.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import type { Node } from './cluster.entity.ts';
import { ClustersStore, type ClusterWithNodes } from './clusters.store.ts';
import { recordChanges, type FoundCluster, type FoundNode } from './rules/found-cluster.ts';

/** Makes the records of a cluster say what the cluster itself says. */
@Injectable()
export class FollowCluster {
  constructor(
    private readonly clusters: ClustersStore,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly agents: RevokeAgentTokens,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** The caller's job must hold the cluster. @returns the nodes that have left */
  async run(tx: Transaction, actor: Actor, clusterId: string, found: FoundCluster): Promise<Node[]> {
    const recorded = await this.clusters.find(tx, EVERYTHING, clusterId);
    if (!recorded || recordChanges(recorded, found).length === 0) return [];
    const { nodes: before, ...cluster } = recorded;
    const { name, kind, nodes } = found;
    const left = before.filter(({ id }) => !nodes.some((node) => node.id === id));
    for (const { id } of left) await this.agents.ofNode(tx, actor, id);
    for (const node of nodes) await this.keepHostKey(tx, actor, cluster.customerId, node);
    const foldedName = foldClusterName(name as ClusterName);
    const after = { ...cluster, name, foldedName, kind, version: cluster.version + 1, updatedAt: this.clock.now() };
    await this.clusters.rewrite(
      tx,
      after,
      nodes.map((node, position) => rowOf(recorded, node, position)),
    );
    for (const { hostKeyId } of before)
      if (!nodes.some((node) => node.hostKeyId === hostKeyId)) await this.hosts.deleteHostKey(tx, hostKeyId);
    await this.audit.record(tx, actor, cluster.customerId, {
      kind: 'cluster.followed',
      data: { clusterId, name, nodes: addressesOf(nodes), nodesBefore: addressesOf(before) },
    });
    return left;
  }

  private async keepHostKey(tx: Transaction, actor: Actor, customerId: string, node: FoundNode): Promise<void> {
    if (node.confirmedKey === undefined) return;
    // The plan has checked the key. It does not say who confirmed it, so assume the customer wherever that was possible.
    const scope = (await this.hostKeys.needsProvider(node.credentialId)) ? EVERYTHING : onlyCustomer(customerId);
    const hostKey = await this.hostKeys.prepare(scope, customerId, { ...node, hostKeyFingerprint: node.confirmedKey });
    await this.hostKeys.insert(tx, actor, { ...hostKey, id: node.hostKeyId });
  }
}

const addressesOf = (nodes: readonly FoundNode[]): string[] => nodes.map(({ address }) => address);

const rowOf = (
  { id: clusterId, customerId, nodes }: ClusterWithNodes,
  { confirmedKey: _key, chosenBy: _chooser, ...node }: FoundNode,
  position: number,
): Node => {
  const same = nodes.find(({ id, machineId }) => id === node.id && machineId === node.machineId);
  const { wayIn = null, brought = null, leftovers = null } = same ?? {};
  return { ...node, clusterId, customerId, position, wayIn, firewallTrace: null, brought, leftovers };
};

import { Injectable } from '@nestjs/common';
import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { findFromEarlierAttempt, type Caller } from '../../kernel/caller.ts';
import { requireMatch, requireWritten } from '../../kernel/expected-version.ts';
import { error, hasError, type Finding } from '../../kernel/finding.ts';
import { foldClusterName, type ClusterName } from '../../kernel/names.ts';
import { conflict, refused } from '../../kernel/refusal.ts';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { isUniqueViolation } from '../../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import type { Cluster } from './cluster.entity.ts';
import { ClusterReferences, type Owners } from './cluster-references.ts';
import { clusterValues, type ClusterChange, type NewCluster } from './clusters.schema.ts';
import { requireProviderForTags } from './rules/tags.ts';
import { ClustersStore, type ClusterWithNodes } from './clusters.store.ts';
import { DeleteUnusedInstance } from './delete-unused-instance.ts';
import { DiscoverCluster, type ClusterDraft } from './discover-cluster.ts';
import { requireNoJob, nodeRow, Nodes } from './nodes.ts';

/** The entries of clusters. Nothing here touches a node: jobs do that. */
@Injectable()
export class Clusters {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly references: ClusterReferences,
    private readonly nodes: Nodes,
    private readonly discovery: DiscoverCluster,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly agents: RevokeAgentTokens,
    private readonly instances: DeleteUnusedInstance,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @returns with the warnings of the discovery, if the request has only one node's address */
  async register(
    caller: Caller,
    asked: NewCluster,
  ): Promise<{ cluster: ClusterWithNodes; findings: readonly Finding[] }> {
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.clusters.find(this.database.read, scope, id),
    );
    if (before) return { cluster: before, findings: [] };
    requireProviderForTags(caller.scope, asked.tags);
    await this.references.check(caller, asked);
    const draft = await this.draft(caller, asked);
    const cluster = await this.store(caller, asked, draft, caller.newResourceId ?? undefined);
    return { cluster, findings: draft.findings };
  }

  /** Registers a cluster that has been discovered. */
  async store(
    caller: Caller,
    owners: Owners & Pick<NewCluster, 'tags'>,
    draft: ClusterDraft,
    id: string = randomUUIDv7(),
  ): Promise<ClusterWithNodes> {
    const { customerId, arbiterId, tags = [] } = owners;
    const { name, kind, nodes: hosts, findings } = draft;
    const arbiter = await this.references.check(caller, owners);
    if (hasError(findings)) throw refused(findings);
    const registering = this.database.write(async (tx) => {
      const instance = await this.references.instanceFor(tx, caller.actor, arbiter, customerId);
      const now = this.clock.now();
      const cluster: Cluster = {
        id,
        customerId,
        arbiterId,
        instanceId: instance.id,
        name,
        foldedName: foldClusterName(name as ClusterName),
        kind,
        tags,
        state: 'registered',
        device: null,
        setAside: null,
        dependencies: [],
        restriction: null,
        jobId: null,
        version: 1,
        createdAt: now,
        updatedAt: now,
      };
      const nodes = hosts.map((node, position) => nodeRow(cluster, node, position));
      for (const { hostKey } of hosts) await this.hostKeys.insert(tx, caller.actor, hostKey);
      await this.clusters.insert(tx, cluster, nodes);
      const data = { clusterId: cluster.id, arbiterId, name, nodes: nodes.map(({ address }) => address) };
      const values = clusterValues(null, { ...cluster, nodes });
      await this.audit.record(tx, caller.actor, customerId, { kind: 'cluster.registered', data, values });
      return { ...cluster, nodes };
    });
    return registering.catch(explainTakenName(name));
  }

  /** Renames or tags a cluster. Once it is onboarded, the name is part of its certificates and cannot change. */
  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    change: ClusterChange,
  ): Promise<ClusterWithNodes> {
    const changing = this.database.write(async (tx) => {
      const before = await this.clusters.require(tx, caller.scope, id);
      requireProviderForTags(caller.scope, change.tags);
      requireMatch(ifMatch, before.version);
      const { name = before.name, tags = before.tags } = change;
      if (name !== before.name) requireIdle(before, 'rename');
      else if (tags.join() === before.tags.join()) return before;
      const foldedName = foldClusterName(name as ClusterName);
      const after = { ...before, name, foldedName, tags, version: before.version + 1, updatedAt: this.clock.now() };
      requireWritten(await this.clusters.update(tx, after, before.version));
      const data = { clusterId: id, name };
      await this.audit.record(tx, caller.actor, before.customerId, {
        kind: 'cluster.changed',
        data,
        values: clusterValues(before, after),
      });
      return after;
    });
    return changing.catch(explainTakenName(change.name ?? ''));
  }

  /** Only a cluster without a quorum device can be deleted. With one, it would keep a vote that nobody watches. */
  async requireDeletable(session: Session, { scope }: Caller, id: string): Promise<ClusterWithNodes> {
    const cluster = await this.clusters.require(session, scope, id);
    requireIdle(cluster, 'delete');
    return cluster;
  }

  /** Deletes the entry, whatever its state. */
  async remove(tx: Transaction, actor: Actor, cluster: ClusterWithNodes): Promise<void> {
    const { id, name, customerId, instanceId, nodes } = cluster;
    await this.agents.ofCluster(tx, actor, id);
    await this.clusters.delete(tx, id);
    for (const node of nodes) await this.hosts.deleteHostKey(tx, node.hostKeyId);
    await this.instances.run(tx, actor, instanceId);
    await this.audit.record(tx, actor, customerId, {
      kind: 'cluster.deleted',
      data: { clusterId: id, name },
      values: clusterValues(cluster, null),
    });
  }

  private async draft(
    caller: Caller,
    { name, kind, nodes, address = '', ...asked }: NewCluster,
  ): Promise<ClusterDraft> {
    if (!name || !kind || !nodes) return this.discovery.run(caller, { ...asked, address });
    const { customerId } = asked;
    const checked = [];
    for (const [index, node] of nodes.entries()) {
      const field = `nodes.${index}.credentialId`;
      const credentialId = await this.references.credential(caller, customerId, node.credentialId, field);
      checked.push({ ...node, credentialId });
    }
    const drafts = checked.map((node) => this.nodes.draft(caller, customerId, node));
    return { name, kind, nodes: await Promise.all(drafts), findings: [] };
  }
}

const requireIdle = (cluster: Cluster, reason: 'rename' | 'delete'): void => {
  requireNoJob(cluster);
  if (cluster.state === 'onboarded') throw conflict('cluster_onboarded', { reason, id: cluster.id });
};

/** The other cluster may belong to another customer, so the message says nothing else about it. */
const explainTakenName =
  (name: string) =>
  (thrown: unknown): never => {
    if (!isUniqueViolation(thrown)) throw thrown;
    throw conflict(error('name_taken', 'name', { reason: 'registered', name }));
  };

import { Inject, Injectable } from '@nestjs/common';
import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { demandMatch, demandWritten } from '../../kernel/expected-version.ts';
import { error } from '../../kernel/finding.ts';
import { foldClusterName, type ClusterName } from '../../kernel/names.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { isUniqueViolation } from '../../platform/database/constraint.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import type { Cluster, Node } from './cluster.entity.ts';
import { ClusterReferences } from './cluster-references.ts';
import type { ClusterChange, NewCluster } from './clusters.schema.ts';
import { ClustersStore, type ClusterWithNodes } from './clusters.store.ts';
import { DeleteUnusedInstance } from './delete-unused-instance.ts';

/** The entries of clusters. Nothing here touches a node: jobs do that. */
@Injectable()
export class Clusters {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly references: ClusterReferences,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly agents: RevokeAgentTokens,
    private readonly instances: DeleteUnusedInstance,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async register(caller: Caller, asked: NewCluster): Promise<ClusterWithNodes> {
    const { customerId, name, kind } = asked;
    const arbiter = await this.references.check(caller, asked);
    const arbiterId = arbiter.id;
    const hosts = asked.nodes.map((node) => ({ ...node, address: node.address.toLowerCase() }));
    const hostKeys = await Promise.all(hosts.map((host) => this.hostKeys.prepare(customerId, host)));
    const registering = this.database.write(async (tx) => {
      const instance = await this.references.instanceFor(tx, caller.actor, arbiter, customerId);
      const now = this.clock.now();
      const cluster: Cluster = {
        id: randomUUIDv7(),
        customerId,
        arbiterId,
        instanceId: instance.id,
        name,
        foldedName: foldClusterName(name as ClusterName),
        kind,
        state: 'registered',
        device: null,
        setAside: null,
        jobId: null,
        version: 1,
        createdAt: now,
        updatedAt: now,
      };
      const nodes = hosts.map((node, position) => nodeRow(cluster, node, position, hostKeys[position]));
      for (const hostKey of hostKeys) await this.hostKeys.insert(tx, caller.actor, hostKey);
      await this.clusters.insert(tx, cluster, nodes);
      const data = { clusterId: cluster.id, arbiterId, name, nodes: nodes.map(({ address }) => address) };
      await this.audit.record(tx, caller.actor, customerId, { kind: 'cluster.registered', data });
      return { ...cluster, nodes };
    });
    return registering.catch(explainTakenName(name));
  }

  /** Renames a cluster. Once it is onboarded, the name is part of its certificates and cannot change. */
  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    { name }: ClusterChange,
  ): Promise<ClusterWithNodes> {
    const changing = this.database.write(async (tx) => {
      const before = await this.find(tx, caller, id, ifMatch);
      if (name === undefined || name === before.name) return before;
      demandIdle(before, 'Its name is part of its certificates. Off-board the cluster first.');
      const foldedName = foldClusterName(name as ClusterName);
      const after = { ...before, name, foldedName, version: before.version + 1, updatedAt: this.clock.now() };
      demandWritten(await this.clusters.update(tx, after, before.version));
      const data = { clusterId: id, name };
      await this.audit.record(tx, caller.actor, before.customerId, { kind: 'cluster.changed', data });
      return after;
    });
    return changing.catch(explainTakenName(name ?? ''));
  }

  /** Deletes a cluster without a quorum device. With one, the cluster would keep a vote that nobody watches. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const cluster = await this.find(tx, caller, id, ifMatch);
      demandIdle(cluster, 'Its nodes still have the quorum device. Off-board the cluster first.');
      await this.agents.ofCluster(tx, caller.actor, id);
      await this.clusters.delete(tx, id);
      for (const node of cluster.nodes) await this.hosts.deleteHostKey(tx, node.hostKeyId);
      await this.instances.run(tx, caller.actor, cluster.instanceId);
      const data = { clusterId: id, name: cluster.name };
      await this.audit.record(tx, caller.actor, cluster.customerId, { kind: 'cluster.deleted', data });
    });
  }

  private async find(
    tx: Transaction,
    { scope }: Caller,
    id: string,
    ifMatch: string | undefined,
  ): Promise<ClusterWithNodes> {
    const cluster = await this.clusters.find(tx, scope, id);
    if (!cluster) throw notFound('cluster');
    demandMatch(ifMatch, cluster.version);
    return cluster;
  }
}

const demandIdle = ({ jobId, state }: Cluster, whyNotOnboarded: string): void => {
  if (jobId !== null)
    throw conflict('cluster_busy', `Job ${jobId} is changing this cluster. Wait for it to end, or cancel it.`);
  if (state === 'onboarded') throw conflict('cluster_onboarded', whyNotOnboarded);
};

const nodeRow = (
  { id: clusterId, customerId }: Cluster,
  { address, sshPort, credentialId }: NewCluster['nodes'][number],
  position: number,
  hostKey: HostKey | undefined,
): Node => ({
  id: randomUUIDv7(),
  clusterId,
  customerId,
  position,
  address,
  sshPort,
  credentialId,
  hostKeyId: hostKey?.id ?? '',
  nodeId: null,
  name: null,
  machineId: null,
  brought: null,
  leftovers: null,
  wayIn: null,
});

/** The other cluster may belong to another customer, so the message says nothing else about it. */
const explainTakenName =
  (name: string) =>
  (thrown: unknown): never => {
    if (!isUniqueViolation(thrown)) throw thrown;
    const message = `A cluster named "${name}" (ignoring upper and lower case) already uses this arbiter, and qnetd would treat both as one cluster. Rename one, or use another arbiter.`;
    throw conflict('name_taken', message, [error('name_taken', 'name', message)]);
  };

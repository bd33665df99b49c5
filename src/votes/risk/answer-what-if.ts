import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { nodeId, type NodeId } from '../../kernel/names.ts';
import { effectiveVote } from '../rules/opinion.ts';
import { whatIf } from '../rules/what-if.ts';
import { Database } from '../../platform/database/database.ts';
import type { Caller } from '../../kernel/caller.ts';
import { invalid, conflict, notFound } from '../../kernel/refusal.ts';
import { InstanceViews } from './instance-views.ts';
import { downIn, partitionsIn, type AnsweredWhatIf, type WhatIfQuery } from './what-if.schema.ts';

@Injectable()
export class AnswerWhatIf {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly views: InstanceViews,
  ) {}

  /**
   * Calculates who would stay quorate, without contacting any host. It uses the tie-breaker that qnetd last reported, however old
   * that report is.
   * @throws `notFound`; `invalid` for nodes that the cluster does not have; `conflict` while its node ids are unknown
   */
  async run({ scope }: Caller, clusterId: string, query: WhatIfQuery): Promise<AnsweredWhatIf> {
    const cluster = await this.clusters.find(this.database.read, scope, clusterId);
    if (!cluster) throw notFound('cluster');
    const listed = await this.asListed(cluster);
    const nodes = idsOf(cluster);
    const assumed = {
      device: cluster.device,
      tieBreaker: listed?.tieBreaker ?? 'lowest',
      tieBreakerSeen: listed !== null,
      twoNode: cluster.device === null && (await this.views.isTwoNode(cluster)),
      activePartition: listed?.keepActivePartitionTieBreaker ? votersOf(listed) : null,
    };
    const failure = { down: downIn(query), arbiter: query.arbiter, partitions: partitionsIn(query) };
    const result = whatIf({ nodes, ...assumed, ...failure });
    if (!result.ok) {
      const [first] = result.findings;
      throw invalid(first?.code ?? 'invalid_request', first?.message ?? 'The request is invalid.', result.findings);
    }
    return { ...result.value, assumed };
  }

  private async asListed({ instanceId, name }: ClusterWithNodes): Promise<QnetdCluster | null> {
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    const view = instance && (await this.views.ofInstance(instance)).view;
    if (view?.reading.kind !== 'known') return null;
    return view.reading.value.find((cluster) => cluster.name === name) ?? null;
  }
}

const idsOf = ({ nodes }: ClusterWithNodes): NodeId[] => {
  const ids = nodes.flatMap((node) => (node.nodeId === null ? [] : (nodeId(node.nodeId) ?? [])));
  if (ids.length === nodes.length) return ids;
  throw conflict(
    'node_ids_unknown',
    'The node ids of this cluster are unknown until it is onboarded. A dry run of the onboarding shows the same figures.',
  );
};

const votersOf = ({ clients }: QnetdCluster): NodeId[] =>
  clients.filter((client) => effectiveVote(client) === 'ack').map((client) => client.nodeId);

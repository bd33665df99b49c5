import { Injectable } from '@nestjs/common';
import type { JobTarget } from '../../engine/job-kind.ts';
import { needsOf } from '../former-hosts/rules/needs.ts';
import { decideFirewall, type FirewallDecision, type FirewallSituation } from './rules/decide-firewall.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { NewestViews } from '../../../votes/store/newest-views.ts';
import type { RegisteredCluster } from '../../../votes/rules/imposters.ts';

/** Decides from the records whom the port of a qnetd admits. */
@Injectable()
export class DecideAdmitted {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly views: NewestViews,
  ) {}

  async run(
    { arbiter, instance, served: registered }: JobTarget,
    known: Pick<FirewallSituation, 'connected' | 'further'>,
  ): Promise<FirewallDecision> {
    const served = [...registered, ...(await this.halfMoved(instance))];
    const clusters = await Promise.all(served.map((cluster) => this.withAddresses(cluster)));
    const onboarded = served.filter(({ state }) => state === 'onboarded');
    const waysIn = onboarded.flatMap(({ nodes }) => nodes.map(({ wayIn }) => wayIn));
    return decideFirewall({ ...known, arbiter: arbiter.name, port: instance.port, clusters, waysIn });
  }

  /** The clusters that are on record elsewhere, but whose move was given up with nodes that may still use this qnetd. */
  private async halfMoved({ id }: JobTarget['instance']): Promise<ClusterWithNodes[]> {
    const needs = needsOf(await this.dependencies.needs(this.database.read), id);
    const ids = needs.filter(({ cluster }) => cluster.instanceId !== id).map(({ cluster }) => cluster.id);
    return this.clusters.findAll(this.database.read, EVERYTHING, ids);
  }

  /** A node may reach qnetd from any of its addresses. */
  private async withAddresses({ name, nodes }: ClusterWithNodes): Promise<RegisteredCluster> {
    const known = nodes.map(async (node) => ({
      nodeId: node.nodeId,
      addresses: [node.address, ...(await this.views.addressesOf(node))],
      wayIn: node.wayIn,
      isRouted: node.via !== null,
    }));
    return { name, nodes: await Promise.all(known) };
  }
}

import { Body, Controller, Get, Param, Patch, Post } from '@nestjs/common';
import type { Finding } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { hostChange, type HostChange } from '../hosts/hosts.schema.ts';
import {
  clusterChange,
  clusterSchema,
  discoverySchema,
  newCluster,
  newDiscovery,
  newNode,
  nodeParams,
  presentCluster,
  type ClusterChange,
  type NewCluster,
  type NewDiscovery,
  type NewNode,
} from './clusters.schema.ts';
import { ClustersStore, type ClusterWithNodes } from './clusters.store.ts';
import { Clusters } from './clusters.ts';
import { DiscoverCluster } from './discover-cluster.ts';
import { DuplicatesStore } from './duplicates.store.ts';
import { Nodes, type NodePath } from './nodes.ts';

@Controller('v1/clusters')
export class ClustersController {
  constructor(
    private readonly database: Database,
    private readonly store: ClustersStore,
    private readonly clusters: Clusters,
    private readonly nodes: Nodes,
    private readonly discovery: DiscoverCluster,
    private readonly duplicates: DuplicatesStore,
  ) {}

  @Post()
  @Operation(
    'clusters.create',
    'Register a cluster',
    'Give the address of one node, or list all nodes. Afterwards, an `onboard` job gives the cluster its vote.',
  )
  @Requires('operate')
  @Answers(201, 'The cluster. Its nodes were not changed.', clusterSchema)
  @LocatedIn('/v1/clusters')
  async create(@TheCaller() caller: Caller, @Body({ schema: newCluster }) body: NewCluster) {
    const { cluster, findings } = await this.clusters.register(caller, body);
    return this.present(caller, cluster, findings);
  }

  @Get(':id')
  @Operation('clusters.get', 'Get a cluster', 'Includes its nodes. For its vote, use `votes.get`.')
  @Requires('read')
  @Answers(200, 'The cluster.', clusterSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return this.present(caller, await this.store.require(this.database.read, caller.scope, id));
  }

  @Patch(':id')
  @Operation(
    'clusters.update',
    'Tag or rename a cluster',
    'The name can change only before onboarding. Afterwards, rename it on its nodes and run a `reconcile` job.',
  )
  @Requires('operate')
  @Answers(200, 'The cluster as it is now.', clusterSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: clusterChange }) change: ClusterChange,
  ) {
    return this.present(caller, await this.clusters.change(caller, id, ifMatch, change));
  }

  @Post('discovery')
  @Operation(
    'clusters.discover',
    'Discover a cluster from one node',
    'Logs in to that node and reads the name, the kind and the other nodes. A node has a host key here only if the first one vouches for it.',
  )
  @Requires('operate')
  @Answers(200, 'The cluster that this node belongs to. Nothing was changed or stored.', discoverySchema)
  async discover(@TheCaller() caller: Caller, @Body({ schema: newDiscovery }) body: NewDiscovery) {
    const found = await this.discovery.run(caller, body);
    const keys = found.nodes.map(({ hostKey }) => hostKey);
    const registered = await this.duplicates.ofHosts(this.database.read, caller.scope, keys, found.name);
    return { ...found, findings: [...found.findings, ...registered] };
  }

  @Post(':id/nodes')
  @Operation(
    'clusters.addNode',
    'Add a node to the record',
    'A `reconcile` job finds new nodes by itself. Use this if it cannot guess the address.',
  )
  @Requires('operate')
  @Answers(201, 'The cluster, with the new node last. No host was changed.', clusterSchema)
  async addNode(@TheCaller() caller: Caller, @Id() id: string, @Body({ schema: newNode }) body: NewNode) {
    return this.present(caller, await this.nodes.add(caller, id, body));
  }

  @Patch(':id/nodes/:nodeId')
  @Operation(
    'clusters.updateNode',
    'Change how a node is reached',
    'Sets its SSH address, port, credential or host key. Takes the ETag of the cluster.',
  )
  @Requires('operate')
  @Answers(200, 'The cluster as it is now. No host was changed.', clusterSchema)
  async changeNode(
    @TheCaller() caller: Caller,
    @Param({ schema: nodeParams }) path: NodePath,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: hostChange }) change: HostChange,
  ) {
    return this.present(caller, await this.nodes.change(caller, path, ifMatch, change));
  }

  private async present({ scope }: Caller, cluster: ClusterWithNodes, more: readonly Finding[] = []) {
    const findingsOf = await this.duplicates.ofClusters(this.database.read, scope, [cluster.id]);
    return presentCluster(scope, cluster, [...more, ...findingsOf(cluster.id)]);
  }
}

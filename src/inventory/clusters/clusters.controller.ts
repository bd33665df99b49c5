import { Body, Controller, Delete, Get, Headers, Param, Patch, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import type { z } from 'zod';
import type { Finding } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers } from '../../platform/http/answers.ts';
import { TheCaller } from '../../platform/http/caller.ts';
import { type Caller } from '../../kernel/caller.ts';
import { withEtag } from '../../platform/http/etag.ts';
import { pageRequest, presentPage } from '../../platform/http/paging.ts';
import { Requires } from '../../platform/http/requires.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { hostChange, type HostChange } from '../hosts/hosts.schema.ts';
import {
  clusterChange,
  clusterPageSchema,
  clusterQuery,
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

@ApiTags('clusters')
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
  @Requires('operate')
  @Answers(201, 'The cluster. Its nodes were not changed.', clusterSchema)
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newCluster }) body: NewCluster,
    @Res({ passthrough: true }) response: Response,
  ) {
    const { cluster, findings } = await this.clusters.register(caller, body);
    response.setHeader('Location', `/v1/clusters/${cluster.id}`);
    return this.present(caller, response, cluster, findings);
  }

  @Get()
  @Requires('read')
  @Answers(200, 'The clusters, newest first.', clusterPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: clusterQuery }) query: z.output<typeof clusterQuery>) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    const ids = page.items.map(({ id }) => id);
    const findingsOf = await this.duplicates.ofClusters(this.database.read, scope, ids);
    return presentPage(mapPage(page, (cluster) => presentCluster(cluster, findingsOf(cluster.id))));
  }

  @Get(':id')
  @Requires('read')
  @Answers(200, 'The cluster.', clusterSchema)
  async one(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.present(caller, response, await this.store.demand(this.database.read, caller.scope, id));
  }

  @Patch(':id')
  @Requires('operate')
  @Answers(200, 'The cluster as it is now.', clusterSchema)
  async change(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Headers('if-match') ifMatch: string | undefined,
    @Body({ schema: clusterChange }) change: ClusterChange,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.present(caller, response, await this.clusters.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Requires('operate')
  @Answers(204, 'The cluster was deleted here. Its nodes were not changed.')
  async remove(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Headers('if-match') ifMatch: string | undefined,
  ) {
    await this.clusters.delete(caller, id, ifMatch);
  }

  @Post('discovery')
  @Requires('operate')
  @Answers(200, 'The cluster that this node belongs to. Nothing was changed or stored.', discoverySchema)
  async discover(@TheCaller() caller: Caller, @Body({ schema: newDiscovery }) body: NewDiscovery) {
    const found = await this.discovery.run(caller, body);
    const keys = found.nodes.map(({ hostKey }) => hostKey);
    const registered = await this.duplicates.ofHosts(this.database.read, caller.scope, keys);
    return { ...found, findings: [...found.findings, ...registered] };
  }

  @Post(':id/nodes')
  @Requires('operate')
  @Answers(201, 'The cluster, with the new node last. No host was changed.', clusterSchema)
  async addNode(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Body({ schema: newNode }) body: NewNode,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.present(caller, response, await this.nodes.add(caller, id, body));
  }

  @Patch(':id/nodes/:nodeId')
  @Requires('operate')
  @Answers(200, 'The cluster as it is now. No host was changed.', clusterSchema)
  async changeNode(
    @TheCaller() caller: Caller,
    @Param({ schema: nodeParams }) path: NodePath,
    @Headers('if-match') ifMatch: string | undefined,
    @Body({ schema: hostChange }) change: HostChange,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.present(caller, response, await this.nodes.change(caller, path, ifMatch, change));
  }

  private async present(
    { scope }: Caller,
    response: Response,
    cluster: ClusterWithNodes,
    more: readonly Finding[] = [],
  ) {
    const findingsOf = await this.duplicates.ofClusters(this.database.read, scope, [cluster.id]);
    return withEtag(response, presentCluster(cluster, [...more, ...findingsOf(cluster.id)]));
  }
}

import { Module } from '@nestjs/common';
import { AccessModule } from '../../access/access.module.ts';
import { ArbitersModule } from '../arbiters/arbiters.module.ts';
import { CustomersModule } from '../../customers/customers.module.ts';
import { HostsModule } from '../hosts/hosts.module.ts';
import { ClusterReferences } from './cluster-references.ts';
import { ClustersController } from './clusters.controller.ts';
import { ClustersStore } from './clusters.store.ts';
import { Clusters } from './clusters.ts';
import { DeleteUnusedInstance } from './delete-unused-instance.ts';
import { DiscoverCluster } from './discover-cluster.ts';
import { DuplicatesStore } from './duplicates.store.ts';
import { Nodes } from './nodes.ts';
import { Restrictions } from './restrictions.ts';

const SERVICES = [
  ClustersStore,
  DuplicatesStore,
  ClusterReferences,
  Clusters,
  Nodes,
  DiscoverCluster,
  DeleteUnusedInstance,
  Restrictions,
];

@Module({
  imports: [AccessModule, HostsModule, CustomersModule, ArbitersModule],
  controllers: [ClustersController],
  providers: SERVICES,
  exports: SERVICES,
})
export class ClustersModule {}

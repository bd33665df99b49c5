import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { FreezeModule } from '../changes/freeze/freeze.module.ts';
import { JobsModule } from '../changes/jobs.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { CampaignsModule } from '../campaigns/campaigns.module.ts';
import { RenewalModule } from '../renewal/renewal.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { DeleteNode } from './delete-node.ts';
import { ForgetController } from './forget.controller.ts';
import { ForgetStore } from './forget.store.ts';
import { Forget } from './forget.ts';
import { RefuseCertificates } from './refuse-certificates.ts';
import { Removals } from './removals.ts';
import { RemoveCluster } from './remove-cluster.ts';
import { RemoveRecords } from './remove-records.ts';

@Module({
  imports: [
    ApprovalsModule,
    HostsModule,
    TunnelsModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    FreezeModule,
    JobsModule,
    CampaignsModule,
    RenewalModule,
    AlertsModule,
  ],
  controllers: [ForgetController],
  providers: [ForgetStore, RefuseCertificates, Removals, RemoveRecords, Forget, DeleteNode, RemoveCluster],
  exports: [RemoveCluster],
})
export class RemovalModule {}
